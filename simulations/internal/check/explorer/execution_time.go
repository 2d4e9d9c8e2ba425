package explorer

import (
	"math"
	"slices"
	"time"

	"redislocklab/simulations/internal/simulator/world"
)

// When time passes:
//
//	no process has an enabled step               time passes by itself, until one has
//	the lock is free, and a waiter sleeps        a tick is enabled
//	only paused processes, or a holder whose     a tick is enabled: nothing is delayed by it
//	watchdog renews the lease, have a step
//	any other step is enabled                    a tick is enabled, delays that step, and counts as an expiry
//	Redis has the next command of a pipeline     no time passes before it is executed
//
// A process that waits for its own command is paused meanwhile, and has not sent it. A process in the critical
// section is not paused: its client gives up a command of the watchdog after the read timeout.
//
// A late request delays nothing: time passes as if it were lost.
//
// Bounds says how many expiries there can be.

// mustWait tells whether only the passing of time enables a step.
func (x *execution) mustWait() bool {
	return x.Broken() == nil && x.any(blocked) && !x.any(canStep)
}

// timeMayPass tells whether a tick is enabled.
func (x *execution) timeMayPass() bool {
	mayExpire := x.expiriesUsed < x.bounds.Expiries
	switch owner := x.view.Owner; {
	case x.any(func(a world.ProcessView) bool { return a.Piped && canStep(a) }):
		return false
	case owner == nil && x.any(sleeps):
		return true // the lock is free, and a waiter will try again
	case owner == nil:
		return mayExpire && x.any(func(a world.ProcessView) bool { return a.Waits && !a.Stopped })
	case x.renews(owner) && !x.any(x.delayedByTime):
		return true
	}
	return mayExpire && x.view.LeaseEnd > 0
}

// passTime executes a tick.
func (x *execution) passTime() {
	slow, free := x.any(x.delayedByTime), x.view.Owner == nil
	renewed := free || x.renews(x.view.Owner)
	if expired := x.advance(slow && !free); expired && (slow || !renewed) {
		x.expiriesUsed++
	}
}

// orphanHasRenewed reports whether the step since the last view has extended the lease of an owner whose program has ended.
// That counts as an expiry. Otherwise, time could pass for ever, and the run would not come to the check of no-orphan.
func (x *execution) orphanHasRenewed() bool {
	owner := x.view.Owner
	if !x.bounds.UnlockOnce || owner == nil || owner.Calls || owner.Name != x.lastProcess {
		return false
	}
	return x.View().LeaseEnd > x.view.LeaseEnd
}

// advance lets time pass until a lease or the time limit of a wait ends, for a minute at most, or, unless all
// processes are slow, until another step is enabled or the wait for a reply ends. It returns false in these cases.
func (x *execution) advance(slow bool) (expired bool) {
	steps, owner, awaited := x.countSteps(), x.owner(), x.countAwaited()
	latest := min(x.view.Now+x.Stretched(time.Minute), x.nextWaitEnd())
	for {
		end := latest // a watchdog without a lease may send and give up commands for ever
		if x.view.LeaseEnd > 0 {
			end = min(end, x.view.LeaseEnd)
		}
		x.Sleep(end)
		x.view = x.View()
		if x.view.Now >= end || x.owner() != owner {
			return true
		}
		now := x.countSteps()
		if !slow && (now > steps || x.countAwaited() < awaited) {
			return false
		}
		steps = min(steps, now) // a client may have given up a command
	}
}

func (x *execution) owner() string {
	if x.view.Owner == nil {
		return ""
	}
	return x.view.Owner.Name
}

// nextWaitEnd is just after the time limit of the next wait, so that a late return can be seen.
func (x *execution) nextWaitEnd() time.Duration {
	var next time.Duration = math.MaxInt64
	for _, a := range x.view.Actors {
		if a.Waits && a.BudgetEnd >= x.view.Now {
			next = min(next, a.BudgetEnd+time.Second)
		}
	}
	return next
}

func (x *execution) countSteps() (n int) {
	for _, a := range x.view.Actors {
		n += len(a.Steps)
	}
	return n
}

func (x *execution) countAwaited() (n int) {
	for _, a := range x.view.Actors {
		n += a.Awaits
	}
	return n
}

func (x *execution) any(is func(world.ProcessView) bool) bool {
	return slices.ContainsFunc(x.view.Actors, is)
}

func canStep(a world.ProcessView) bool { return !a.Dead && (a.Stopped || len(a.Steps) > 0) }

// blocked tells whether the process continues only after some time, or when another process wakes it.
func blocked(a world.ProcessView) bool { return (a.Calls || a.Awaits > 0) && !a.Dead && !canStep(a) }

// sleeps is blocked, but not for a reply: that wait is no reason for the other processes to be slow.
func sleeps(a world.ProcessView) bool { return blocked(a) && a.Awaits == 0 }

// delayedByTime tells whether time that passes now delays a step of the process. The work of a holder with a
// watchdog may take some time while another program runs. If processes cannot wait for the lock, the
// other programs may also have ended, or not have started: their runs need a renewal too.
func (x *execution) delayedByTime(a world.ProcessView) bool {
	mayStartLater := notStarted(a) && !x.lock.Waits
	switch {
	case a.Stopped || !canStep(a) || mayStartLater:
		return false
	case a.Steps[0] != world.Write || !x.lock.Renews || worked(a, x.view.Now, x.lock):
		return true
	}
	return x.lock.Waits && x.alone(a)
}

// renews tells whether the watchdog of the process keeps the lease.
func (x *execution) renews(a *world.ProcessView) bool {
	return x.lock.Renews && a.Inside && !a.Stopped && !a.Dead
}

// alone tells whether the programs of all other processes have ended.
func (x *execution) alone(a world.ProcessView) bool {
	return !x.any(func(other world.ProcessView) bool { return other.Name != a.Name && !other.Dead && other.Calls })
}
