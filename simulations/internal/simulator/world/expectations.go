package world

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
)

// What a scenario can expect of a lock.

// MustOwn ends the scenario unless one of these processes owns the lock now. It returns the owner. If the lock is at
// fault, a promise is broken. Otherwise, a lock may decline after a fault; before one, the scenario has tested nothing.
func (w *World) MustOwn(actors ...*Actor) *Actor {
	var holders []*oracle.Holder
	for _, a := range actors {
		holders = append(holders, &a.holder)
	}
	for i := 0; i < 5 && !slices.Contains(holders, w.oracle.Owner()) && w.mayChangeOwner(actors); i++ {
		w.Advance(time.Second)
	}
	w.awaitOrphan()
	if owner := w.oracle.MustOwn(holders...); owner != nil {
		return actors[slices.Index(holders, owner)]
	}
	other, run := w.oracle.Owner(), w.Trace()
	ownerIsFar := other != nil && other.Far
	if !run.HasFault() && !run.Has(trace.Stopped) && !ownerIsFar {
		w.abandon(i18n.Text("a process does not hold the lock when the race needs it to"))
	}
	w.checkCallsInTime(actors)
	panic(endOfScenario{})
}

// mayChangeOwner reports whether a slow call may still release the lock, or acquire it for one of these processes.
func (w *World) mayChangeOwner(actors []*Actor) bool {
	if owner := w.oracle.Owner(); owner != nil {
		return slices.ContainsFunc(w.actors, func(a *Actor) bool { return &a.holder == owner && a.isSlow() })
	}
	return slices.ContainsFunc(actors, (*Actor).isSlow)
}

// isSlow reports whether a call that does not wait for the lock has not returned: the lock sleeps, or the machine is busy.
func (a *Actor) isSlow() bool {
	return a.InCall() && !a.holder.Waits && !a.holder.Stopped && !a.holder.Dead && !a.holder.Far
}

// MustKeep breaks a promise if the process does not hold its lock any more. All faults so far must be such that a lock
// can compensate for them.
func (w *World) MustKeep(a *Actor) { w.oracle.MustKeep(&a.holder) }

// MustKnowOfLostKey breaks a promise if the process still works after LoseKey. Call it once another process has entered.
func (w *World) MustKnowOfLostKey(a *Actor) { w.oracle.MustKnowOfLostKey(&a.holder) }

// MustExpire breaks a promise if the lock of a process that has crashed lasts much longer than TTL. It reads the end of
// the lease, so no time passes.
func (w *World) MustExpire(a *Actor) { w.oracle.MustExpire(&a.holder, w.clock.Scaled(TTL+time.Second)) }

// MustRest watches a process for two leases after its Unlock, while no other process acts. It breaks a promise if the key
// comes back, or if the process still sends commands for the lock during the second lease.
func (w *World) MustRest(a *Actor) {
	for range 10 {
		w.Advance(TTL / 10)
		if w.oracle.Owner() != nil {
			w.Advance(TTL + 2*time.Second) // to see whether the key stays
			w.oracle.CameBack(&a.holder)
			return
		}
	}
	w.Advance(time.Second)
	before := len(w.Trace())
	w.Advance(TTL)
	if faultsim.SendsForLock(w.Trace()[before:], w.lockName, w.labelToken(w.lockKey)) { // a trace takes a hashed key for a token
		w.oracle.StillSends(&a.holder)
	}
}

// MustBecomeFree breaks a promise unless the lock becomes free within three leases. No process may still use it.
func (w *World) MustBecomeFree() {
	for i := 0; i < 30 && w.oracle.Owner() != nil; i++ {
		w.Advance(TTL / 10)
	}
	w.oracle.NotReleased()
}

// Check lets a violation of another promise end the run, too.
func (w *World) Check(promise oracle.Invariant) { w.oracle.Require(promise) }

// ExcuseOrphans lets a key stay until its TTL if the excuse covers it.
func (w *World) ExcuseOrphans(excuse oracle.OrphanExcuse) { w.oracle.ExcuseOrphans(excuse) }

// ExcuseWakeUp allows the waiter to miss a wake-up, and to notice a free lock only one lease later.
func (w *World) ExcuseWakeUp(a *Actor) { w.oracle.WakeUpLost(&a.holder) }
