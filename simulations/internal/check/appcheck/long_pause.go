package appcheck

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/simulator/faultsim"
)

// This file has the two long pauses, apart from an expiry: a hold, and a pause of the whole length.
//
// An expiry also pauses the processes that wake up meanwhile, and without MaxPause, a delay is shorter than a second.
// So neither lets B act after two seconds while A is paused until its lease ends. A hold does: it pauses only the
// processes that have a step now. It counts as an expiry and as a preemption.

// hold is the last hold of a run.
type hold struct {
	held  [faultsim.MaxProcesses]bool
	until time.Duration
	after int // steps of the run
}

func (h *hold) isOn() bool { return slices.Contains(h.held[:], true) }

// holdTimes returns the possible ends of a hold, as a schedule numbers them: those of all TTLs, and then the deadlines.
func (ps *pauser) holdTimes() []time.Duration {
	expiries, _ := ps.x.time.expiryTimes()
	return append(expiries, ps.x.time.deadlineTimes()...)
}

// holdChoices returns the holds, given the ends of the TTLs that matter.
func (ps *pauser) holdChoices(expiries []time.Duration) (choices []search.Choice) {
	x := ps.x
	delaysAreShort := x.bounds.Delays > 0 && x.bounds.MaxPause == NoMaxPause
	wanted := delaysAreShort || x.replays()
	if !wanted || !x.anyProcess((*process).sleeps) {
		return nil
	}
	ends, thatMatter := ps.holdTimes(), slices.Concat(expiries, x.time.deadlineTimes())
	for nth, end := range ends {
		if end > ps.limit(shortPause) && slices.Contains(thatMatter, end) && slices.Index(ends, end) == nth {
			choices = append(choices, ps.offer(schedule.Step(schedule.Hold, nth), ps.preemptionsOfExpiry()+1)...)
		}
	}
	return choices
}

// holdUntil holds back the pending steps until a TTL or a deadline has ended.
func (ps *pauser) holdUntil(end time.Duration) {
	x := ps.x
	x.history.addPreemptions(1)
	ps.hold.until, ps.hold.after = ps.beginExpiry(end), len(x.history.steps)
	ps.pauseProcesses()
	for _, p := range x.processes {
		ps.hold.held[p.Index] = p.canStep()
	}
}

// sleepWhileHeld lets time pass until a process that is not held has a step, or until the hold ends.
func (ps *pauser) sleepWhileHeld() {
	x := ps.x
	for ps.hold.isOn() && !x.failed() && !x.lateCalls.due() && !x.hasStep() {
		if !x.polling.allowsWakeUpInHold() {
			x.polling.noteSkipped()
			ps.endHold()
			return
		}
		began := x.runtime.Now()
		ps.sleep(ps.hold.until)
		x.time.cancelOutdated(began)
		if x.runtime.Now() >= ps.hold.until {
			ps.endHold()
		} else if x.hasStep() {
			x.polling.noteWakeUpInHold()
		}
	}
}

// endHold pauses all processes for the rest of the time.
func (ps *pauser) endHold() {
	x := ps.x
	if len(x.history.steps) == ps.hold.after { // no other process has taken a step, so an expiry has the same run
		x.redundant = true
	}
	clear(ps.hold.held[:])
	x.polling.restartCount()
	ps.pauseAllUntil(ps.hold.until)
}

// wholePauseChoices returns the step that begins or prolongs a pause until it has the whole length of Bounds.MaxPause.
// Nothing need end in it, but the code may read the clock. It is possible at every step, so it counts as a preemption.
func (ps *pauser) wholePauseChoices() []search.Choice {
	x := ps.x
	if !x.bounds.WholePause || x.bounds.MaxPause > longestWait || ps.hold.isOn() {
		return nil
	}
	end, prolongs := ps.limit(x.bounds.MaxPause), ps.inPause()
	_, expiries := x.time.expiryTimes()
	endsTTL := len(expiries) > 0 && expiries[0] <= end
	mayEndTTL := x.replays() || (prolongs && ps.isExpiry)
	switch {
	case end <= x.runtime.Now():
	case endsTTL && !mayEndTTL: // such a pause begins as an expiry
	case prolongs && !ps.isWhole:
		return ps.offer(schedule.WholePause, 1)
	case !prolongs && x.history.delays < x.bounds.Delays:
		return ps.offer(schedule.WholePause, ps.preemptionsOfDelay()+1)
	}
	return nil
}

func (ps *pauser) pauseForWholeLength() {
	ps.beginDelayUnlessPaused()
	ps.x.history.addPreemptions(1)
	ps.isWhole = true
	ps.pauseAllUntil(ps.limit(ps.x.bounds.MaxPause))
}
