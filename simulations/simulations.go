// Package simulations defines the races. Each race has its own file, which also
// lists the locks that fail it. [Play] runs a race against a lock, using
// package world to execute the steps. Start with this file, then read
// misdelete.go or any other race, and then staircase.go, which lists them all.
package simulations

import (
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
	setnx "redislocklab/stage1_setnx"
	ownertoken "redislocklab/stage2_owner_token"
	lua "redislocklab/stage3_lua"
	blocking "redislocklab/stage4_blocking"
	renewal "redislocklab/stage5_renewal"
)

// ttl is the lease in every race.
const ttl = world.TTL

// Stages returns the locks of the five lessons, in order.
func Stages() []locks.Subject {
	return []locks.Subject{
		{Name: "stage1_setnx", New: func(c redis.UniversalClient, n string) locks.Locker { return setnx.New(c, n) }},
		{Name: "stage2_owner_token", New: func(c redis.UniversalClient, n string) locks.Locker { return ownertoken.New(c, n) }},
		{Name: "stage3_lua", New: func(c redis.UniversalClient, n string) locks.Locker { return lua.New(c, n) }},
		{Name: "stage4_blocking", New: func(c redis.UniversalClient, n string) locks.Locker { return blocking.New(c, n) }},
		{Name: "stage5_renewal", New: func(c redis.UniversalClient, n string) locks.Locker { return renewal.New(c, n) }},
	}
}

// Play runs a race against the subject's lock and returns the verdict. If the
// race injects a fault at an unspecified command within a call, Play tries each
// of the call's commands in turn until a run breaks the promise. The verdict
// covers the race's own promise and those listed in also. Other promises may
// break too, but they have their own races. Play never fails t because of a
// verdict.
//
// Unlike real processes, the simulated ones share the lock's package variables.
// In addition, holding a sync.Mutex during a command stops the simulated clock.
func Play(t *testing.T, s world.Scenario, subject locks.Subject, also ...oracle.Invariant) verdict.Report {
	t.Helper()
	return NewRunner(subject).Play(t, s, also...)
}

// A Runner runs many races against one lock. It runs the preflight checks only
// once, because they take longer than most races. It is not safe for concurrent
// use.
type Runner struct {
	subject   locks.Subject
	preflight *preflight.Result // nil before the first race
}

// NewRunner returns a Runner for subject. It does not run the lock yet.
func NewRunner(subject locks.Subject) *Runner { return &Runner{subject: subject} }

// Play is like the package-level [Play] but uses the Runner's lock.
func (r *Runner) Play(t *testing.T, s world.Scenario, also ...oracle.Invariant) verdict.Report {
	t.Helper()
	if r.preflight == nil {
		r.preflight = new(preflight.Check(t, r.subject))
	}
	if r.preflight.Said != nil {
		return *r.preflight.Said
	}
	subject := r.preflight.Adapt(r.subject)
	promises := append([]oracle.Invariant{s.About}, also...)
	var problem *bubble.Problem
	report := verdict.RunRace(s, func(run func(*world.World)) {
		problem = embedded.Run(t, subject, 3, promises, run)
	})
	if problem != nil {
		return verdict.OfProblem(problem)
	}
	return report
}

// FindScenario returns the race with the given name. If there is none, the
// error lists the valid names.
func FindScenario(name string, scenarios []world.Scenario) (world.Scenario, error) {
	var known []string
	for _, s := range scenarios {
		if s.Name == name {
			return s, nil
		}
		known = append(known, s.Name)
	}
	return world.Scenario{}, i18n.Errorf("there is no race %q; RACE is one of:\n  %s", name, strings.Join(known, "\n  "))
}

// FindSubject returns the lock with the given name. A stage can also be named
// by its number ("2" or "stage2"), and an article's lock without the article's
// prefix ("setnx-expire"). If there is no such lock, the error lists the valid
// names.
func FindSubject(name string, subjects []locks.Subject) (locks.Subject, error) {
	var known []string
	for _, s := range subjects {
		stage, _, _ := strings.Cut(s.Name, "_")
		if slices.Contains([]string{s.Name, path.Base(s.Name), stage, strings.TrimPrefix(stage, "stage")}, name) {
			return s, nil
		}
		known = append(known, s.Name)
	}
	return locks.Subject{}, i18n.Errorf("there is no lock %q; STAGE is a number from 1 to 5, or one of:\n  %s",
		name, strings.Join(known, "\n  "))
}
