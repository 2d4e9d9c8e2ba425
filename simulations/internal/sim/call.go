package sim

import (
	"context"

	"redislocklab/simulations/internal/faults"
)

// YieldCall is YieldStep before a call of another system than Redis. It returns the fault that the driver has chosen
// for the call, and whether the call is made: as with a command, a context that has ended can prevent that.
func (t *RunToken) YieldCall(ctx context.Context, point, detail string) (fault faults.ID, made bool) {
	defer exitAfterEnd()
	p := t.process
	p.exitIfDead()
	step := &Step{Point: point, SortKey: detail, Schedulable: true, IsCall: true, Context: ctx, Cancelled: ctx.Err() != nil}
	t.block(step)
	p.exitIfDead()
	if step.Cancelled {
		return faults.None, false
	}
	fault = p.call.fault
	p.call.fault = faults.None
	return fault, true
}

// FinishCall injects a crash or a pause after the effect of a call, and returns when the process continues.
func (t *RunToken) FinishCall(fault faults.ID) {
	defer exitAfterEnd()
	switch fault {
	case faults.CrashAfter:
		t.process.crash()
	case faults.PauseAfter:
		t.process.Stop()
	default:
		return
	}
	t.Yield("reply")
}
