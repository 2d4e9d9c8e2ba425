package appcheck

import (
	"strings"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/model/faults"
)

// history is what a run has done so far.
type history struct {
	steps       []string
	last        *process // took the last step; nil if time has passed since
	stepsAtOnce int      // since time has last passed
	inPauses    int      // the steps up to the last one at which a process was paused

	// These count against the bounds.
	preemptions int
	expiries    int // pauses until a TTL or a deadline ends
	delays      int // pauses until another process wakes up
	faults      []faults.ID

	faultAt int // how many steps the process had taken before the last fault
}

func (h *history) schedule() string { return strings.Join(h.steps, "") }

// shortSchedule omits the end of a long schedule, which a replay adds by itself. It keeps the planned steps, and
// those in pauses, where an idle poll may have replaced the first choice.
func (h *history) shortSchedule(planned int) string {
	const long = 40
	return strings.Join(h.steps[:min(len(h.steps), max(planned, h.inPauses, long))], "")
}

// disturbances counts the expiries and the faults.
func (h *history) disturbances() int { return h.expiries + len(h.faults) }

// beginTurn counts the nth step of a process, before it is taken.
func (h *history) beginTurn(p *process, nth int, fault faults.ID) {
	if p.preempts(nth) {
		h.preemptions++
	}
	if fault != faults.None {
		h.faults, h.faultAt = append(h.faults, fault), p.StepsTaken()
	}
	h.last = p
}

func (h *history) endTurn() { h.last = nil }

func (h *history) addStep(step string, inPause bool) {
	h.steps = append(h.steps, step)
	h.stepsAtOnce++
	if inPause {
		h.inPauses = len(h.steps)
	}
}

func (h *history) addPreemptions(n int) { h.preemptions += n }
func (h *history) addExpiry()           { h.expiries++ }
func (h *history) addDelay()            { h.delays++ }
func (h *history) addFailover()         { h.faults = append(h.faults, faults.Failover) }
func (h *history) timePassed()          { h.last, h.stepsAtOnce = nil, 0 }

// onlyBegun reports whether the last step has left a process before its first step, so that a pause can follow.
func (h *history) onlyBegun() bool {
	return len(h.steps) > 0 && strings.HasSuffix(h.steps[len(h.steps)-1], schedule.OnlyBegin)
}

// rareSteps counts the variants and the pauses until a deadline, which an example of a run should not need to explain.
func (h *history) rareSteps() (n int) {
	for _, step := range h.steps {
		if strings.ContainsAny(step, schedule.Unsent+schedule.BeforeSubscribe+schedule.OnlyBegin+schedule.Deadline+schedule.Hold+schedule.WholePause) {
			n++
		}
	}
	return n
}

func (h *history) hasOptionalPause() bool {
	return h.delays > 0 || strings.ContainsAny(h.schedule(), schedule.Deadline+schedule.Hold)
}
