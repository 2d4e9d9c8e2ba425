package world

import (
	"slices"
	"time"

	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/trace"
)

// Scenario is a race: what happens, from top to bottom, and what the lock and its servers need for it.
type Scenario struct {
	Name       string
	What       string          // what happens, in one line
	About      judge.Invariant // the promise that the lock may break
	Waits      bool            // only for locks with Lock(ctx, ttl)
	Renews     bool            // only for locks that renew the lease, and report its loss
	Nodes      int             // only for locks on at least so many servers
	OwnServers bool            // it stops or changes the servers, so no one else may use them
	Story      func(w *World)
}

// TTL is the lease in every race.
const TTL = 10 * time.Second

// RunScenario runs a scenario, if the lock has what it needs: offered. A fault at one command of a call, such as
// Actor.CrashSomewhere, is injected at its nth command, from 1. struck is false if the call had fewer.
func (w *World) RunScenario(s Scenario, nth int) (offered, struck bool) {
	w.A, w.B, w.C = w.actors[0], w.actors[1], w.actors[2]
	_, waits := w.A.lock.(locks.Waiter)
	_, renews := w.A.lock.(locks.LossNotifier)
	if s.Waits && !waits || s.Renews && !renews || s.Nodes > len(w.Redis) {
		return false, false
	}
	w.runtime.FaultStep = nth
	s.play(w)
	w.judge.End()
	return true, w.runtime.FaultInjected
}

// Advance lets d pass. Whatever becomes due meanwhile happens in order.
func (w *World) Advance(d time.Duration) { w.runtime.RunClock(w.clock.Scaled(d)) }

// AwaitHandoff lets as much time pass as a free lock may take to reach a waiter.
func (w *World) AwaitHandoff() { w.runtime.RunClock(judge.Promptly) }

// LetLeaseEnd lets time pass until the lock is free, and one second more.
func (w *World) LetLeaseEnd() {
	w.judge.Observe(nil)
	for range 10 {
		if w.judge.Owner() == nil {
			break
		}
		w.runtime.RunClock(w.judge.NextEnd() - w.now())
	}
	w.Advance(time.Second)
}

// MustOwn ends the scenario unless one of these processes owns the lock now. It returns the owner. If the lock is at
// fault, a promise is broken; otherwise the scenario does not concern this lock any further.
func (w *World) MustOwn(actors ...*Actor) *Actor {
	var holders []*judge.Holder
	for _, a := range actors {
		holders = append(holders, &a.holder)
	}
	owner := w.judge.MustOwn(holders...)
	if owner == nil {
		panic(endOfScenario{})
	}
	return actors[slices.Index(holders, owner)]
}

// MustKeep breaks a promise if the process does not hold its lock any more. All faults so far must be such that a lock
// can compensate for them.
func (w *World) MustKeep(a *Actor) { w.judge.MustKeep(&a.holder) }

// endOfScenario is the panic with which MustOwn leaves Scenario.Story.
type endOfScenario struct{}

// play runs the story up to its end, or to a MustOwn that ends it.
func (s Scenario) play(w *World) {
	defer func() {
		if reason := recover(); reason != nil && reason != (endOfScenario{}) {
			panic(reason)
		}
	}()
	s.Story(w)
}

// Unsound ends the run, because the lock does not work at all, and says why.
func (w *World) Unsound(why string) { w.judge.Unsound(why) }

// Owner is the name of the process that owns the lock; "" if it is free.
func (w *World) Owner() string {
	if owner := w.judge.Owner(); owner != nil {
		return owner.Name
	}
	return ""
}

// Trace is the record of the run. It ends with the event that broke the promise.
func (w *World) Trace() trace.Trace { return w.judge.Trace() }

// Broken is the violation that ended the run; nil: none.
func (w *World) Broken() *judge.Violation { return w.judge.Broken() }

// Violations are the first violation of each promise, including those that do not end the run.
func (w *World) Violations() []judge.Violation { return w.judge.Violations() }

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
