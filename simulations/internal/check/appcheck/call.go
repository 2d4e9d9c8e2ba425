package appcheck

import (
	"context"
	"fmt"
	"os"
	"runtime"
	"slices"
	"time"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
)

// errCallFailed is the same for all faults, because a caller cannot tell them apart.
var errCallFailed = fmt.Errorf("the call has no reply: %w", os.ErrDeadlineExceeded)

// call is one use of Call in a process.
type call struct {
	process     *process
	description string
	callers     *[32]uintptr
	effect      func() error
	abort       func()

	// A late effect happens at the latest when timekeeper.slept or the number of steps reaches these.
	dueTime  time.Duration
	dueSteps int
}

// Call is a Step with an effect, and can fail. Either effect or abort runs. Package locktest documents it.
func Call(ctx context.Context, description string, effect func() error, abort func()) error {
	p := steppingProcess(ctx)
	if p == nil {
		return effect()
	}
	if abort == nil {
		abort = func() {}
	}
	c := &call{process: p, description: description, callers: new([32]uintptr), effect: effect, abort: abort}
	runtime.Callers(2, c.callers[:])
	return p.takeStep(ctx, c.callers, func() error { return c.make(ctx) })
}

// make waits for the turn of the call, and returns what its caller sees.
func (c *call) make(ctx context.Context) error {
	p := c.process
	token := p.NewRunToken()
	defer token.Release()

	fault, made := c.awaitTurn(ctx, token)
	rolledBack := made && ctx.Err() != nil && p.returnsEarly(ctx, c.callers)
	switch {
	case !made || rolledBack:
		c.record(trace.Stepped, i18n.Text(callNotMade))
		c.abort()
		return ctx.Err()
	case fault == faults.CallWithoutEffect:
		c.record(trace.Lost, "")
		c.abort()
		return errCallFailed
	case fault == faults.CallWithLateEffect:
		c.record(trace.Delayed, "")
		p.x.lateCalls.add(c)
		return errCallFailed
	}
	began := time.Now()
	err := c.takeEffect()
	if fault == faults.CallWithEffect {
		if time.Since(began) > 0 { // the turn of this goroutine is over, so it must not write the trace
			p.x.refuse(i18n.Errorf(blockedEffect))
		}
		p.Record(trace.Event{Kind: trace.Stepped, Call: i18n.Text(failsAfterEffect)})
		return errCallFailed
	}
	token.FinishCall(fault)
	return err
}

// awaitTurn returns what YieldCall does. If the process crashes meanwhile, it does not return, and Ended aborts the call.
func (c *call) awaitTurn(ctx context.Context, token *faultsim.RunToken) (fault faults.ID, made bool) {
	p := c.process
	p.x.mu.Lock()
	p.waitingCalls = append(p.waitingCalls, c)
	p.x.mu.Unlock()

	fault, made = token.YieldCall(ctx, stepPoint, stepSortKey(c.description, c.callers))

	p.x.mu.Lock()
	defer p.x.mu.Unlock()
	p.waitingCalls = slices.DeleteFunc(p.waitingCalls, func(other *call) bool { return other == c })
	return fault, made
}

func (c *call) record(kind trace.Kind, result string) {
	event := trace.Event{Kind: kind, Call: c.description, Callers: c.callers}
	event.Command.Reply.Text = result
	c.process.Record(event)
}

func (c *call) takeEffect() error {
	c.record(trace.Stepped, "")
	err := c.effect()
	if err != nil {
		c.process.x.recorder.setResult(c.process.Name, err.Error())
	}
	return err
}

// Ended tells the fakes of a crash, at whichever step it happens.
func (r *recorder) Ended(ended *faultsim.Process) {
	x := r.x
	if x.phase.Load() != running {
		return
	}
	p := x.processes[ended.Index]
	x.mu.Lock()
	calls, onCrash := slices.Clone(p.waitingCalls), p.onCrash
	x.mu.Unlock()
	for _, c := range calls {
		p.inOtherSystem(c.abort)
	}
	for _, f := range onCrash {
		p.inOtherSystem(f)
	}
}

// inOtherSystem runs code of a fake that happens without the process, which may have ended. The code is atomic, so it
// takes no steps, and must not block.
func (p *process) inOtherSystem(code func()) {
	x, done := p.x, make(chan struct{})
	go func() {
		defer close(done)
		x.test.otherSystem.Store(new(stacktrace.CurrentGoroutine()))
		defer x.test.otherSystem.Store(nil)
		x.protect(p.Name, code)
	}()
	blocked := time.NewTimer(time.Nanosecond) // the clock moves only when all goroutines are blocked
	defer blocked.Stop()
	select {
	case <-done:
	case <-blocked.C:
		x.refuse(i18n.Errorf(blockedEffect))
	}
}

// isOtherSystem reports whether inOtherSystem has started the calling goroutine.
func (x *execution) isOtherSystem() bool {
	goroutine := x.test.otherSystem.Load()
	return goroutine != nil && *goroutine == stacktrace.CurrentGoroutine()
}

const (
	callNotMade      = "not sent: its context has ended"
	failsAfterEffect = "gets an error, but the call took effect"
	blockedEffect    = "a function that was passed to Call or OnCrash sleeps, waits or sends a command; do that before Call, or in a process"
)
