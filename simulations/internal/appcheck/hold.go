package appcheck

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/schedule"
	"redislocklab/simulations/internal/search"
	"redislocklab/simulations/internal/sim"
)

// "t" and "d" also pause the processes that wake up meanwhile, and without MaxPause, "w" waits for less than a second.
// So neither lets B act after two seconds while A is paused until its lease ends. "p" does: it holds only the processes
// that have a step now. It counts as an expiry and as a preemption.

// holding is what an execution knows about its last step "p".
type holding struct {
	held      [sim.MaxProcesses]bool
	heldUntil time.Duration
	heldAfter int // steps of the run
}

func (x *execution) holds() bool { return slices.Contains(x.held[:], true) }

// holdTimes returns the ends of "p", "p2" and so on: those of all TTLs, and then the deadlines.
func (x *execution) holdTimes() []time.Duration {
	expiries, _ := x.expiryTimes()
	return append(expiries, x.deadlineTimes()...)
}

// holdChoices returns the steps "p", given the ends of the TTLs that matter.
func (x *execution) holdChoices(expiries []time.Duration) (choices []search.Choice) {
	wanted := x.bounds.Delays > 0 && x.bounds.MaxPause == NoMaxPause || x.replays()
	if !wanted || !slices.ContainsFunc(x.processes, (*process).sleeps) {
		return nil
	}
	ends, thatMatter := x.holdTimes(), slices.Concat(expiries, x.deadlineTimes())
	for nth, end := range ends {
		if end > x.pauseLimit(shortPause) && slices.Contains(thatMatter, end) && slices.Index(ends, end) == nth {
			choices = append(choices, x.pauseChoice(schedule.Step(schedule.Hold, nth), x.preemptionsOfExpiry()+1)...)
		}
	}
	return choices
}

// holdUntil holds back the pending steps until a TTL or a deadline has ended.
func (x *execution) holdUntil(end time.Duration) {
	x.preemptions++
	x.heldUntil, x.heldAfter = x.beginExpiry(end), len(x.taken)
	x.beginPauses()
	for _, p := range x.processes {
		x.held[p.Index] = p.canStep()
	}
}

// sleepWhileHeld lets time pass until a process that is not held has a step, or until the pause ends.
func (x *execution) sleepWhileHeld() {
	for x.holds() && !x.failed() && !x.lateCallDue() && !x.hasStep() {
		if x.wakeUpsIn >= maxWakeUps || x.wakeUpsIn >= singleWakeUps && !x.progressed {
			x.skipsWakeUps = true
			x.endHold()
			return
		}
		began := x.runtime.Now()
		x.sleepInPause(x.heldUntil)
		x.cancelOutdated(began)
		if x.runtime.Now() >= x.heldUntil {
			x.endHold()
		} else if x.hasStep() {
			x.wakeUpsIn, x.progressed = x.wakeUpsIn+1, false
		}
	}
}

// endHold pauses all processes for the rest of the time.
func (x *execution) endHold() {
	x.redundant = x.redundant || len(x.taken) == x.heldAfter // "t" or "d" has the same run
	clear(x.held[:])
	x.wakeUpsIn = 0
	x.pauseAllUntil(x.heldUntil)
}
