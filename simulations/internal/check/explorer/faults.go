package explorer

import (
	"strings"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/world"
)

// faultsAt returns the letters of the faults that are enabled at a step of a process.
func (x *execution) faultsAt(a world.ProcessView, step string) (letters []string) {
	if x.faultsUsed >= x.bounds.Faults || a.Piped {
		return nil
	}
	for _, f := range faults.AtSteps {
		if x.bounds.allows(f) && applies(f.Where, a, step) && x.makesDifference(f.ID, a, step) {
			letters = append(letters, f.Letter)
		}
	}
	return letters
}

func (b Bounds) allows(f faults.Fault) bool {
	return (!b.OnlyPauses || f.ID == faults.PauseAfter) && (b.OnlyFaults == "" || strings.Contains(b.OnlyFaults, f.Letter))
}

// applies reports whether a fault can happen at a step. Like makesDifference, it may use only a part of the view.
func applies(where faults.Where, a world.ProcessView, step string) bool {
	switch where {
	case faults.LastingCommand:
		return faultsim.MayBeLate(step) && !a.Exposed
	case faults.FirstStep:
		return notStarted(a)
	}
	return true
}

// makesDifference tells whether a fault can lead to other runs than the simpler faults do. It may only use the parts
// of the view that state.worldView restores.
func (x *execution) makesDifference(fault faults.ID, a world.ProcessView, step string) bool {
	if step == world.Write { // see slowRenewal
		return fault == faults.SlowReply && x.renews(&a) && len(a.Steps) == 1 && !worked(a, x.view.Now, x.lock) && !x.hasRival(a)
	}
	switch fault {
	case faults.TimeOut: // for a lock without timers it is a lost reply and a pause, and so it is for a read
		return (x.lock.Waits || x.lock.Renews) && faultsim.MayBeLate(step)
	case faults.SlowReply: // outside the critical section, the process waits for the reply as if it were paused
		return a.Inside
	case faults.LateSubscription: // it matters only if the process has to wait
		return x.lock.Waits && x.hasRival(a)
	}
	return true
}

// hasRival tells whether the program of another process has started, and not ended.
func (x *execution) hasRival(a world.ProcessView) bool {
	return x.any(func(other world.ProcessView) bool {
		return other.Name != a.Name && other.Began && other.Calls && !other.Dead
	})
}

// take executes the nth step of a process, and counts its fault.
func (x *execution) take(process, nth int, fault faults.ID) {
	if fault == faults.SlowReply && x.view.Actors[process].Steps[nth] == world.Write {
		x.slowRenewal(process)
		x.faultsUsed++
	} else if x.Take(process, nth, fault) && fault != faults.None {
		x.faultsUsed++
	}
}

// slowRenewal lets a holder work until its next renewal, and delays the reply. Ticks alone may not lead there: if the
// waiters poll, the time for the work is over just before the first renewal.
func (x *execution) slowRenewal(process int) {
	x.lastProcess = ""
	x.advance(false)
	if a := x.view.Actors[process]; x.Broken() == nil && a.Inside && a.Steps[0] != world.Write {
		x.Take(process, 0, faults.SlowReply)
	}
}

// arrivals returns a step for each late request.
func (x *execution) arrivals() (steps []string) {
	for nth := range x.view.LateRequests {
		steps = append(steps, schedule.Step(schedule.Arrival, nth))
	}
	return steps
}

func isArrival(step string) bool { return strings.HasPrefix(step, schedule.Arrival) }

// ofProcess tells whether a step belongs to a process.
func ofProcess(step string) bool { return step != tick && !isArrival(step) }
