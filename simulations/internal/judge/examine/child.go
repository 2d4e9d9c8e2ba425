// Package examine tests a lock in the child process that package userlock starts. This file receives the Request, and
// all_steps.go lists what to do: examine the lock, and then try races, explorations, sequences and rules.
//
// go_lock.go and program.go have what differs between a lock in Go and a program. choose_ttl.go finds a TTL that suits a
// program's watchdog, renewal.go tells a watchdog from a heartbeat, and own_server.go provides a program's servers.
// clarify.go corrects findings that would hide their cause, and scripts.go notices a script that is never sent.
// handler_steps.go judges an exercise of the shop instead.
package examine

import (
	"context"
	"encoding/json"
	"os"
	"runtime/debug"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/intercept"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// Process is the lock's package as one process has it. Each process has its own copy of the package,
// because processes share no variables.
type Process struct {
	Begin   func() // gives the variables of the package their initial values
	Subject func() locks.Subject
	Errors  contract.Errors
}

// SubjectOf returns the lock of a constructor. C is *redis.Client, or an interface that it implements.
func SubjectOf[C any, L locks.Locker](newLock func(client C, name string) L) locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		typed, _ := client.(C) // nil for the invalid clients of package contract
		return newLock(typed, name)
	}}
}

// session judges the lock in the child process.
type session struct {
	Request
	t        *testing.T
	kind     kind
	subject  locks.Subject // the lock in the simulation
	errs     contract.Errors
	results  Results
	runner   *races.Simulation // nil before the first race, when subject may still change
	traits   races.Traits
	unusable string // why the lock does not work at all; "": it works

	releaseCause     cause.Cause // why Unlock does not release the lock; "": no step has found that
	unsentInFirstUse bool        // a script is never sent even if there is no time for a renewal: see scriptLog

	leaksFrom int               // the Number of the RuleGroup at whose end a leak is reported; 0: it is reported at once
	leak      *findings.Finding // the first one that was postponed until then
}

// kind has all that differs between a lock in Go (goLock), and a program that runs in processes of its own (program).
type kind interface {
	// inRealTime returns the lock for runs on a real server.
	inRealTime() locks.Subject
	// reactToLack is called when the lock uses a feature that the embedded Redis lacks.
	reactToLack(feature string)

	// These examine the lock.
	checkMethods(sample locks.Locker)
	runTrial(t trial) trial
	leaseTolerance() time.Duration
	keyShowsLease() bool
	findWatchdog()

	// These choose the steps.
	needsRealTime(race races.Race) bool
	whyNotOffered(race races.Race) string
	sequenceSteps() []step
	realTimeSteps() []step
	mustKeep(rule contract.Rule) bool

	// reconsiderReplay gets the result of a replayed race, and may have the parent start over.
	reconsiderReplay(f findings.Finding)

	// independently returns the result of run, which must not depend on earlier runs. If keepsState, run may stop early.
	independently(run func() findings.Finding) findings.Finding
	keepsState() bool
}

// useKind sets the kind of lock that the request names.
func (s *session) useKind() {
	s.kind = goLock{s}
	if s.Program != "" {
		s.kind = startProgram(s)
	}
	s.subject.Name = s.Name()
}

// Judge judges a lock in a child process, and ends it. The program that package gobuild builds calls it. One element
// in processes is enough if the lock's package has no state. Judge returns only if the request names another test.
func Judge(t *testing.T, processes []Process) {
	subject := processes[0].Subject()
	if len(processes) > 1 {
		subject.As = func(n int) locks.Subject {
			if n >= len(processes) { // the last process has several holders
				return countProgress(processes[len(processes)-1].Subject())
			}
			processes[n].Begin()
			return countProgress(processes[n].Subject())
		}
	}
	(&session{t: t, subject: countProgress(subject), errs: processes[0].Errors}).run()
}

// TestName is the name of the test in which Main judges a lock.
const TestName = "TestJudge"

// Main judges the lock of a program in another language, if this process was started for that, and ends it. The lab's
// program, and each test that judges such a lock, must call it first.
func Main() {
	if !IsChild() {
		return
	}
	all := func(string, string) (bool, error) { return true, nil }
	testing.Main(all, []testing.InternalTest{{Name: TestName, F: func(t *testing.T) { (&session{t: t}).run() }}}, nil, nil)
}

// begin reads the request and prepares the process. It returns false if the request names another test.
func (s *session) begin() bool {
	if err := json.Unmarshal([]byte(os.Getenv(RequestVariable)), &s.Request); err != nil {
		s.t.Fatal(err)
	}
	if s.Test != "" && s.Test != s.t.Name() { // a test runs together with its subtests
		return false
	}
	for _, name := range []string{RequestVariable, intercept.PatienceVariable} { // not for the programs that the lock starts
		os.Unsetenv(name)
	}
	runMarks.enabled = s.Checklist != nil
	redis.SetLogger(noLog{})
	debug.SetMaxStack(64 << 20) // ends an endless recursion early
	s.useKind()
	return true
}

// run executes the request, and ends the process. It returns only if the request names another test.
func (s *session) run() {
	if !s.begin() {
		return
	}
	embedded.ObserveLacks(s.kind.reactToLack)
	switch {
	case s.Play != "":
		s.results.Game = new(s.playGame())
		s.write()
	case s.Checklist != nil:
		s.judge(s.checklistSteps(), true)
	default:
		s.judgeEverything()
	}
	os.Exit(1) // a normal end would make the test runner print its summary
}

// judgeEverything takes all steps in a subtest, so that the servers have ended when it returns. If the lab calls t.Fatal
// there, the whole test ends and prints the message, because a silent exit would be blamed on the lock.
func (s *session) judgeEverything() {
	outer, finished := s.t, false // the result of Run doesn't tell, because a broken rule also fails the subtest
	outer.Run("", func(t *testing.T) {
		s.t = t
		s.judge(s.allSteps(), false)
		finished = true
	})
	if !finished {
		outer.FailNow()
	}
}

// countProgress counts every new lock as progress: each run needs some.
func countProgress(s locks.Subject) locks.Subject {
	if create := s.New; create != nil {
		s.New = func(client redis.UniversalClient, name string) locks.Locker {
			intercept.Heart.Add(1)
			markRun()
			return create(client, name)
		}
	}
	return s
}

// noLog discards the log of the client, which reports simulated faults.
type noLog struct{}

func (noLog) Printf(context.Context, string, ...any) {}

// judge takes the steps in order.
func (s *session) judge(steps []step, stopAtFirstBreak bool) {
	for i, step := range steps {
		s.results.Remaining = len(steps) - i
		s.report(step.Finding)
		found := s.clarify(s.take(step))
		if s.Race != "" {
			s.kind.reconsiderReplay(found)
		}
		s.report(found)
		if found.Verdict != verdict.Holds && stopAtFirstBreak {
			break
		}
	}
	s.results.Remaining = 0
	s.write()
}

// take returns the result of a step.
func (s *session) take(step step) findings.Finding {
	step.Lease = s.subject.LeaseOf(world.TTL)
	if step.Bounds != nil { // the step may consist of several explorations: see exploreWithin
		return step.run(step.Finding)
	}
	return s.kind.independently(func() findings.Finding { return step.run(step.Finding) })
}

// report adds a finding, or replaces the last one if that has no verdict yet.
func (s *session) report(f findings.Finding) {
	all := s.results.Findings
	if last := len(all) - 1; last >= 0 && all[last].Verdict == "" {
		all = all[:last]
	}
	s.results.Findings = append(all, f)
	s.write()
}

// write sends the results to the parent.
func (s *session) write() {
	intercept.Heart.Add(1)
	text, err := json.Marshal(s.results)
	if err == nil {
		err = childreport.Send(func(r *childreport.Report) { r.Results = text })
	}
	if err != nil {
		s.t.Fatal(err)
	}
}
