package faultsim

import "redislocklab/simulations/internal/model/faults"

// StartProgram makes a program the call of the process. It does not run before Begin or Take.
func (p *Process) StartProgram(program func(*RunToken)) {
	p.StartCall("its program", func(t *RunToken) {
		t.YieldStep("begin", "")
		program(t)
	})
}

// Began reports whether the program of the process has begun.
func (p *Process) Began() bool { return p.call.steps > 0 }

// Begin runs the program up to its first step, unless it has begun.
func (p *Process) Begin() {
	if !p.Began() {
		p.rt.resume(p.SchedulableSteps()[0])
		p.rt.RunUntilBlocked()
	}
}

// Prepare is for the faults that affect a program from its start. It does nothing if the program has begun.
func (p *Process) Prepare(fault faults.ID) {
	switch {
	case p.Began():
	case fault == faults.LateRequest:
		p.startsLate = true
	case fault == faults.LateSubscription:
		p.delaySubscriptions()
	}
}

// StartsLate reports whether the first request of the program has the fault LateRequest.
func (p *Process) StartsLate() bool { return p.startsLate }

// Take resumes the process at the nth of its SchedulableSteps, from 0, with a fault at this step. If the process has
// not begun, this starts its program as well. If it is paused, it only resumes. taken is false if there is no such step.
func (p *Process) Take(nth int, fault faults.ID) (taken bool) {
	if p.paused {
		p.Resume()
		return true
	}
	p.Prepare(fault)
	p.Begin()
	rt, steps := p.rt, p.SchedulableSteps()
	if len(steps) <= nth {
		return fault == faults.LateSubscription // the process may wait for the confirmation
	}
	rt.FaultStep = p.call.steps + 1
	switch fault {
	case faults.None, faults.LateSubscription:
	case faults.Crash:
		rt.Observer.CrashesAtStep(p, faults.Crash)
		p.Kill()
		return true
	case faults.LoseRequest:
		p.LoseRequest()
	default:
		p.PlanFault(fault)
	}
	rt.resume(steps[nth])
	rt.RunUntilBlocked()
	rt.recordWatchedWrites()
	p.PlanFault(faults.None)
	return true
}

// Interactions counts the interactions of processes that no key shows: messages, changes of a key that a
// transaction watches, and commands that Redis blocks or wakes. If it has not changed during a step, the step
// was local to its process and the keys.
func (rt *Runtime) Interactions() int {
	n := int(rt.interactions.Load())
	for _, r := range rt.servers {
		n += r.Told()
	}
	return n
}
