// Package preflight examines a lock before it is judged: Check. It finds out whether the lock can be
// acquired and judged at all, and what the explorer has to know about it. Each question has a function in
// checks.go, and calls.go makes the calls of the lock. hook_guard.go finds commands that bypass the simulation.
package preflight

import (
	"slices"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// Result is what Check found out about a lock.
type Result struct {
	Waits  bool // it has Lock(ctx, ttl)
	Odd    bool // it rounds its leases to seconds, and reports their loss: test it with fractional seconds
	Renews bool // it has a watchdog: it sends commands while its holder works

	Lease time.Duration // that it sets for world.TTL, by the field of the same name in locks.Subject

	Admission *locks.Admission // for the field of the same name in locks.Subject

	// Said is the verdict, if there is one already: the lock does not work at all, or cannot be judged.
	// nil: it can be judged.
	Said *verdict.Report
}

// Adapt returns the lock as it must be run after this result.
func (seen Result) Adapt(subject locks.Subject) locks.Subject {
	subject.Odd, subject.Admission = seen.Odd, seen.Admission
	return subject
}

// Check runs the lock without faults.
func Check(t *testing.T, subject locks.Subject) Result {
	t.Helper()
	seen := check(t, subject)
	if !seen.keyUnclear() || subject.Servers() > 1 {
		return seen
	}
	subject.Admission = new(locks.Admission)
	if !measureLease(t, subject) {
		return seen
	}
	again := check(t, subject)
	if again.keyUnclear() {
		return seen
	}
	return again
}

func check(t *testing.T, subject locks.Subject) (seen Result) {
	seen.Admission, seen.Lease = subject.Admission, subject.LeaseOf(world.TTL)
	sample, client := subject.SampleAndClient()
	if reason := bubble.OwnClient(sample, client); reason != "" {
		seen.notJudged(cause.OwnConnection, reason)
		return seen
	}
	_, seen.Waits = sample.(locks.Waiter)
	_, reportsLoss := sample.(locks.LossNotifier)
	var problem *bubble.Problem
	var guard hookGuard
	for _, story := range []func(*checks){(*checks).checkTryLock, (*checks).checkUse, (*checks).checkLease, (*checks).run} {
		if problem == nil && seen.Said == nil {
			problem = seen.play(t, guard.watch(subject), story)
		}
	}
	if line := guard.bypassedAt.Load(); line != nil {
		seen.notJudged(cause.BypassesHooks,
			i18n.Sprintf("the judge can't see the command at %s, because client.WithTimeout drops the client's hooks", *line))
		return seen
	}
	if seen.Said != nil && len(seen.Said.Trace) > 0 && seen.Said.Trace.Commands() > 0 &&
		seen.Said.Trace[len(seen.Said.Trace)-1].Conflict.Kind == trace.NeverAcquired && excludes(t, subject) {
		seen.unclearKey(i18n.Text("the lock has no key in Redis, so the judge cannot see which process holds it"))
	}
	if seen.Said != nil && seen.Said.Cause == cause.SendsAfterRelease {
		seen.play(t, subject, (*checks).checkRefusal)
	}
	seen.Odd = seen.Odd && reportsLoss
	switch {
	case problem == nil:
	case problem.Leaks > 0 && servesProcess(t, subject):
		seen.notJudged(cause.ServesProcess, i18n.Sprintf("%s; it seems to serve the whole process", problem.Text))
	default:
		seen.decide(verdict.OfProblem(problem))
	}
	return seen
}

// play makes some checks in a new world.
func (seen *Result) play(t *testing.T, subject locks.Subject, story func(*checks)) *bubble.Problem {
	return embedded.Run(t, subject, 3, []oracle.Invariant{oracle.Sound}, func(w *world.World) {
		w.RunScenario(world.Scenario{Story: func(w *world.World) { story(&checks{World: w, subject: subject, seen: seen}) }}, 1)
		if w.Lacks() != "" {
			seen.decide(verdict.Of(w))
		}
	})
}

// excludes reports whether the lock refuses a second process while a first one holds it.
func excludes(t *testing.T, subject locks.Subject) (refused bool) {
	_ = embedded.TryInBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		first := lockOf(subject, 0, connect())
		taken, _ := first.TryLock(t.Context(), world.TTL)
		alsoTaken, _ := lockOf(subject, 1, connect()).TryLock(t.Context(), world.TTL)
		refused = taken && !alsoTaken
		_ = first.Unlock(t.Context())
	})
	return refused
}

// lockOf returns the lock of a process that runs without a world.
func lockOf(subject locks.Subject, process int, client redis.UniversalClient) locks.Locker {
	if subject.As != nil {
		subject = subject.As(process)
	}
	return subject.Holder(slices.Repeat([]redis.UniversalClient{client}, subject.Servers()), "any")
}

func (seen *Result) decide(report verdict.Report) {
	report.Preflight = true
	seen.Said = &report
}

// notJudged says why the lock cannot be judged.
func (seen *Result) notJudged(why cause.Cause, reason string) {
	seen.decide(verdict.Report{Verdict: verdict.NotJudged, Cause: why, Reason: reason})
}

// unclearKey says why the lock cannot be judged by its key.
func (seen *Result) unclearKey(reason string) { seen.notJudged(cause.UnclearKey, reason) }

func (seen Result) keyUnclear() bool { return seen.Said != nil && seen.Said.Cause == cause.UnclearKey }

// possibleLeases are when measureLease looks whether a lease has ended: every second, and after the TTL with a tolerance
// for the clock, or rounded up.
var possibleLeases = func() (leases []time.Duration) {
	for lease := time.Second; lease < world.TTL; lease += time.Second {
		leases = append(leases, lease)
	}
	return append(leases, world.TTL+10*time.Millisecond, world.TTL+time.Second, world.TTL+2*time.Second)
}()

// measureLease finds out how much later than its TTL the lease of a lock ends, if its key does not show that. It returns
// false if the admission of a new process does not show either whether the lock is free. That includes a TryLock that sleeps,
// because no time passes during a test of admission.
func measureLease(t *testing.T, subject locks.Subject) (clear bool) {
	var extra time.Duration // 0: the lease does not end
	story := func(w *world.World) {
		owned := func() bool { w.Advance(0); return w.Owner() != "" }
		w.A.TryLock(world.TTL)
		clear = owned()
		if !clear {
			return
		}
		w.A.Kill() // it may have a watchdog
		passed := time.Duration(0)
		for _, lease := range possibleLeases {
			w.Advance(lease - passed)
			passed = lease
			if !owned() {
				extra = lease - world.TTL
				return
			}
		}
	}
	_ = embedded.Run(t, subject, 3, []oracle.Invariant{oracle.Sound}, func(w *world.World) { w.RunScenario(world.Scenario{Story: story}, 1) })
	subject.Admission.ExtraLease = extra
	return clear
}

// servesProcess reports whether the goroutines and subscriptions that a lock leaves behind serve the whole process: there
// are as many after three uses as after one.
func servesProcess(t *testing.T, subject locks.Subject) bool {
	once := leftBehind(t, subject, 1)
	return once > 0 && once == leftBehind(t, subject, 3)
}

// leftBehind returns how many of them remain after so many uses. In each use, another process waits if the lock can.
func leftBehind(t *testing.T, subject locks.Subject, uses int) int {
	err := embedded.TryInBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		holder, other := lockOf(subject, 0, connect()), lockOf(subject, 1, connect())
		for range uses {
			_, _ = holder.TryLock(t.Context(), world.TTL)
			time.AfterFunc(time.Second, func() {
				defer bubble.Catch()
				_ = holder.Unlock(t.Context())
			})
			if waiter, waits := other.(locks.Waiter); waits && waiter.Lock(t.Context(), world.TTL) == nil {
				_ = other.Unlock(t.Context())
			}
			time.Sleep(2 * time.Second)
		}
	})
	if problem, ok := err.(*bubble.Problem); ok {
		return problem.Leaks
	}
	return 0
}
