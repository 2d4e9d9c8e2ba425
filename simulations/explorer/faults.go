package explorer

import (
	"strings"

	"redislocklab/simulations/internal/schedule"
	"redislocklab/simulations/internal/sim"
	"redislocklab/simulations/world"
)

// faultsAt returns the letters of the faults that are enabled at a step of a process.
func (x *execution) faultsAt(a world.ProcessView, step string) (letters []string) {
	if x.faultsUsed >= x.bounds.Faults || step == world.Write || a.Piped {
		return nil
	}
	for _, f := range schedule.Faults {
		if x.bounds.allows(f) && x.makesDifference(f.Fault, a, step) {
			letters = append(letters, f.Letter)
		}
	}
	return letters
}

func (b Bounds) allows(f FaultStep) bool {
	return (!b.OnlyPauses || f.Fault == sim.PauseAfter) && (b.OnlyFaults == "" || strings.Contains(b.OnlyFaults, f.Letter))
}

// makesDifference tells whether a fault can lead to other runs than the simpler faults do. It may only use the parts
// of the view that state.worldView restores.
func (x *execution) makesDifference(fault sim.Fault, a world.ProcessView, step string) bool {
	switch fault {
	case sim.LateRequest:
		return sim.MayBeLate(step) && !a.Exposed
	case sim.TimeOut: // for a lock without timers it is a lost reply and a pause, and so it is for a read
		return (x.lock.Waits || x.lock.Renews) && sim.MayBeLate(step)
	case sim.SlowReply: // outside the critical section, the process waits for the reply as if it were paused
		return a.Inside
	case sim.LateSubscription: // it lasts for the whole program, and matters only if the process has to wait
		return x.lock.Waits && notStarted(a) && x.any(func(other world.ProcessView) bool { return other.Began && other.Calls && !other.Dead })
	}
	return true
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
