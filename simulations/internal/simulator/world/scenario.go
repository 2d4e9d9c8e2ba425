package world

import (
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// A Scenario describes a race: its steps, and the features that a lock and its
// servers must have to take part.
type Scenario struct {
	Name       string
	What       string           // what happens, in one line
	About      oracle.Invariant // the promise that the lock may break
	Waits      bool             // only for locks with Lock(ctx, ttl)
	Renews     bool             // only for locks that renew the lease, and report its loss
	Nodes      int              // the minimum number of servers that the lock must use
	OwnServers bool             // it stops or changes the servers, so no one else may use them
	Story      func(w *World)
}

// TTL is the lease in every race.
const TTL = 10 * time.Second

// RunScenario runs s and reports whether the lock offers the features that s
// needs. If s plans a fault, for example with [Actor.CrashSomewhere], the fault
// is injected at the call's nth command, counting from 1. struck is false if
// the call sent fewer than nth commands.
func (w *World) RunScenario(s Scenario, nth int) (offered, struck bool) {
	w.A, w.B, w.C = w.actors[0], w.actors[1], w.actors[2]
	_, waits := w.A.lock.(locks.Waiter)
	_, renews := w.A.lock.(locks.LossNotifier)
	lacksWait, lacksRenewal := s.Waits && !waits, s.Renews && !renews
	if lacksWait || lacksRenewal || s.Nodes > len(w.Redis) {
		return false, false
	}
	w.runtime.FaultStep = nth
	s.play(w)
	w.oracle.End()
	if w.faultPlanned && !w.runtime.FaultInjected && nth == 1 && w.untested == "" {
		w.untested = i18n.Text("the race's fault was never injected")
	}
	return true, w.runtime.FaultInjected
}

// Skip ends the scenario, because it does not apply to the lock.
func (w *World) Skip(reason string) {
	w.skipped = true
	w.abandon(reason)
}

// abandon ends the scenario before it has tested the lock.
func (w *World) abandon(reason string) {
	w.untested = reason
	panic(endOfScenario{})
}

// Untested returns the reason why the scenario did not test the lock, or "" if
// it did. skipped reports whether the scenario does not apply to the lock.
func (w *World) Untested() (reason string, skipped bool) { return w.untested, w.skipped }

// PointMade says that the scenario has shown what it is about. The rest is still judged, but it is drawn only if the
// lock breaks.
func (w *World) PointMade() { w.point = len(w.Trace()) }

// Point is the number of events before PointMade; 0 if the scenario has not called it.
func (w *World) Point() int { return w.point }

// Advance moves the clock forward by d. Timers fire and leases expire in order.
func (w *World) Advance(d time.Duration) { w.runtime.RunClock(w.clock.Scaled(d)) }

// AwaitHandoff lets as much time pass as a free lock may take to reach a waiter.
func (w *World) AwaitHandoff() { w.runtime.RunClock(oracle.Promptly) }

// longestLease is how long LetLeaseEnd waits for one lease. In real time, a wrong unit would take a quarter of an hour.
const longestLease = 4 * TTL

// LetLeaseEnd lets time pass until the lock is free, and one second more. A key without a TTL remains.
func (w *World) LetLeaseEnd() {
	w.oracle.Observe(nil)
	for i := 0; i < 10 && w.oracle.Owner() != nil && w.oracle.NextEnd() > 0; i++ {
		left := w.oracle.NextEnd() - w.now()
		if left > w.clock.Scaled(longestLease) {
			w.abandon(i18n.Text("the lease is much longer than the TTL, so the race does not wait for it to expire"))
		}
		w.runtime.RunClock(left)
	}
	w.Advance(time.Second)
	neverEnds := w.oracle.Owner() != nil && w.oracle.NextEnd() == 0
	w.leaseAwaited = !neverEnds
}

// endOfScenario is the panic that ends Scenario.Story early.
type endOfScenario struct{}

// play runs the story up to its end, or to a call that ends it.
func (s Scenario) play(w *World) {
	defer func() {
		if reason := recover(); reason != nil && reason != (endOfScenario{}) {
			panic(reason)
		}
	}()
	s.Story(w)
}

// Unsound ends the run, because the lock does not work at all, and says why.
func (w *World) Unsound(why string) { w.oracle.Unsound(why) }

// Owner is the name of the process that owns the lock; "" if it is free.
func (w *World) Owner() string {
	if owner := w.oracle.Owner(); owner != nil {
		return owner.Name
	}
	return ""
}

// Trace is the record of the run. It ends with the event that broke the promise.
func (w *World) Trace() trace.Trace { return w.oracle.Trace() }

// Broken is the violation that ended the run; nil: none.
func (w *World) Broken() *oracle.Violation { return w.oracle.Broken() }

// Violations are the first violation of each promise, including those that do not end the run.
func (w *World) Violations() []oracle.Violation { return w.oracle.Violations() }

// Lacks is a command that a server of this world cannot execute as others do; "": none. If there is one, the
// run says nothing about the lock.
func (w *World) Lacks() string {
	for _, n := range w.Redis {
		if lacks := n.Lacks(); lacks != "" {
			return lacks
		}
	}
	return ""
}
