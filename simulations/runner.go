package simulations

import (
	"testing"

	"redislocklab/simulations/bubble"
	"redislocklab/simulations/embedded"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/preflight"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// Runner runs many races on one lock. It runs the preflight checks only once, because they take longer than most races.
// It is not safe for concurrent use.
type Runner struct {
	subject   locks.Subject
	preflight *preflight.Result // nil before the first race
}

// NewRunner returns a Runner. It does not run the lock yet.
func NewRunner(subject locks.Subject) *Runner { return &Runner{subject: subject} }

// Play is like the function Play.
func (r *Runner) Play(t *testing.T, s world.Scenario, also ...judge.Invariant) verdict.Report {
	t.Helper()
	if r.preflight == nil {
		r.preflight = new(preflight.Check(t, r.subject))
	}
	if r.preflight.Said != nil {
		return *r.preflight.Said
	}
	subject := r.preflight.Adapt(r.subject)
	if s.OneProcess {
		subject = inOneProcess(subject)
	}
	promises := append([]judge.Invariant{s.About}, also...)
	var problem *bubble.Problem
	report := verdict.RunRace(s, func(run func(*world.World)) {
		problem = embedded.Run(t, subject, 3, promises, run)
	})
	if problem != nil {
		return verdict.OfProblem(problem)
	}
	return report
}

// inOneProcess returns the lock for a run in which A and B use the same copy of its package.
func inOneProcess(subject locks.Subject) locks.Subject {
	as := subject.As
	if as == nil {
		return subject
	}
	var first locks.Subject
	subject.As = func(process int) locks.Subject {
		switch process {
		case 0:
			first = as(0)
			return first
		case 1:
			return first
		}
		return as(process)
	}
	return subject
}
