package appcheck

import (
	"slices"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/simulator/faultsim"
)

// The simplest run has no fault, and if possible no expiry: a bug that needs neither happens far more often.
const (
	expiryCost = 1
	faultCost  = 2
)

func choice(step string, cost int) search.Choice {
	return search.Choice{Step: step, Multiplicity: 1, Faults: cost}
}

// choices returns the steps that the bounds allow now. The first one needs no preemption, expiry or fault.
func (x *execution) choices() (choices []search.Choice) {
	if x.lateCalls.due() && !x.anyProcess((*process).inPipeline) {
		return []search.Choice{choice(schedule.Arrival, 0)}
	}
	if x.history.onlyBegun() {
		return x.pauses.expiryChoices()
	}
	if x.history.last != nil {
		choices = x.choicesOf(x.history.last)
	}
	for _, p := range x.processes {
		if p != x.history.last {
			choices = append(choices, x.choicesOf(p)...)
		}
	}
	canStep := len(choices) > 0
	for nth := range len(x.lateCalls.pending) + x.runtime.LateRequests() {
		choices = append(choices, choice(schedule.Step(schedule.Arrival, nth), 0))
	}
	if !canStep || x.anyProcess((*process).inPipeline) {
		return choices
	}
	choices = slices.Concat(choices, x.pauses.expiryChoices(), x.pauses.waitChoices(), x.pauses.wholePauseChoices())
	if x.mayInject(faults.KindFailover) {
		for nth := range x.replicas.lagging {
			choices = append(choices, choice(schedule.Step(schedule.Failover, nth), faultCost))
		}
	}
	return choices
}

// choicesOf returns the steps of one process, each followed by its faults.
func (x *execution) choicesOf(p *process) (choices []search.Choice) {
	allowed := func(nth int) bool { return x.history.preemptions < x.bounds.Preemptions || !p.preempts(nth) }
	switch {
	case !p.canStep() || !allowed(0):
		return nil
	case p.Paused():
		return []search.Choice{choice(p.Name, 0)}
	}
	for nth, step := range p.SchedulableSteps() {
		if !allowed(nth) {
			break
		}
		name := schedule.Step(p.Name, nth)
		choices = append(choices, choice(name, 0))
		choices = append(choices, p.variants(step, name)...)
		for _, f := range faults.InApplications {
			if x.mayInject(f.Kind.Bit) && !p.Pipelining() && (!p.Began() || applies(f.Where, step)) {
				choices = append(choices, choice(name+f.Letter, faultCost))
			}
		}
	}
	return choices
}

func (x *execution) mayInject(kind faults.Kinds) bool {
	return len(x.history.faults) < x.bounds.Faults && x.bounds.Kinds&kind != 0
}

// applies reports whether a fault can happen at a step of a program that has begun.
func applies(where faults.Where, step *faultsim.Step) bool {
	switch where {
	case faults.AnyStep:
		return true
	case faults.CommandOrCall:
		return step.IsCommand || applies(faults.OnlyCall, step)
	case faults.OnlyCall:
		return step.IsCall && step.Context.Err() == nil
	case faults.ResendableCommand:
		return step.Resendable
	case faults.LastingCommand:
		return step.IsCommand && faultsim.MayBeLate(step.Point) && !step.Process.Exposed()
	case faults.FirstStep:
		return false
	}
	return step.IsCommand
}

func (p *process) canStep() bool {
	return !p.Dead() && !p.x.pauses.hold.held[p.Index] && (p.Paused() || len(p.SchedulableSteps()) > 0)
}

// inPipeline reports whether Redis has already received the next command of the process.
func (p *process) inPipeline() bool { return p.Pipelining() && p.canStep() }

// preempts reports whether the nth step of a process overtakes a step whose turn it is: one of the process that ran
// last, an earlier one of the same process, or the poll of an earlier process. Without the last rule, two processes
// that poll at the same instants would double the number of runs in each round, whatever the limit.
func (p *process) preempts(nth int) bool {
	last := p.x.history.last
	switch {
	case nth > 0:
		return true
	case last != nil && last.canStep():
		return p != last
	}
	pollsFirst := func(earlier *process) bool { return earlier.canStep() && earlier.isPolling() }
	return p.isPolling() && slices.ContainsFunc(p.x.processes[:p.Index], pollsFirst)
}

// deferPreemptions marks the choices that are preemptions.
func (x *execution) deferPreemptions(choices []search.Choice) {
	for i, c := range choices {
		if p, nth := x.processOfStep(c.Step); p != nil && p.preempts(nth) {
			choices[i].Deferred = 1
		}
	}
}
