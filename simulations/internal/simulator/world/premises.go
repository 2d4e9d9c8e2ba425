package world

import (
	"slices"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// A race relies on premises about time, such as that B acquires the lock while A is paused. The simulated clock
// guarantees them. In real time they are checked here, because a run that misses one would hold for any lock.

// realClock is a clock that does not wait for the processes.
type realClock interface {
	// MissPremise reports that the run has not tested the lock, and why.
	MissPremise(reason string)
}

// missPremise reports a run in real time as untested. The run continues, because it may still break a promise.
func (w *World) missPremise() {
	w.realClock.MissPremise(i18n.Text("a process does not hold the lock when the race needs it to"))
}

// mustTakeOver reports whether a race in real time relies on the success of the attempt that this process begins now.
// That is so if the race has waited for the end of a lease, or if the lock is free although its holder is working.
func (a *Actor) mustTakeOver() bool {
	w := a.world
	if w.realClock == nil || a.acquired || a.hasPlannedFault {
		return false
	}
	isWorking := func(other *Actor) bool { return other.holder.Inside && !other.holder.Stopped }
	freeDuringWork := w.oracle.Owner() == nil && slices.ContainsFunc(w.actors, isWorking)
	return w.leaseAwaited || freeDuringWork
}

// awaitTakeover lets a slow attempt return, and checks that it has acquired the lock.
func (a *Actor) awaitTakeover() {
	w := a.world
	for i := 0; i < 50 && a.isSlow(); i++ {
		w.Advance(TTL / 100)
	}
	owner := w.oracle.Owner()
	holderIsBack := !w.leaseAwaited && owner != nil && owner != &a.holder // its watchdog may set the key again
	if !a.acquired && !holderIsBack {
		w.missPremise()
	}
}

// checkLeaseAtCall checks the premise of a race with a planned fault, before a command of the process: each of its
// calls begins before its lease has ended, unless the race has paused it.
func (a *Actor) checkLeaseAtCall() {
	w := a.world
	if w.realClock == nil || !a.hasPlannedFault || a.pausedUntil > 0 {
		return
	}
	isFirstCommand := a.InCall() && a.process.StepsTaken() == 1
	if isFirstCommand && w.oracle.Owner() == nil && w.Trace().Has(trace.LeaseEnded) {
		w.missPremise()
	}
}

// awaitOrphan restores the premise that a whole TTL has passed since the owner's crash. A real clock makes up for a late
// crash by shortening the wait that follows it, and then a lease of any length would pass.
func (w *World) awaitOrphan() {
	for w.oracle.OrphanIsAlmostDue() {
		w.runtime.RunClock(w.clock.Slack())
	}
}

// checkCallsInTime is for a race that ends early, because none of these processes owns the lock. The lock has not
// declined if one of their calls is still running, or if a slow call has made the race omit the next one.
func (w *World) checkCallsInTime(actors []*Actor) {
	if w.realClock != nil && (slices.ContainsFunc(actors, (*Actor).isSlow) || w.Trace().Has(trace.Busy)) {
		w.missPremise()
	}
}
