package faultsim

import (
	"context"
	"runtime"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/faults"
)

// RunToken belongs to one goroutine of a process, and Runtime.running is that of the goroutine that runs. It
// gets to run when the runtime resumes it at a yield point, and holds the token until it yields again or
// returns to the code under test.
type RunToken struct {
	Context context.Context // of the code that calls YieldStep; optional

	rt      *Runtime
	process *Process
	server  string // name of the server that its command goes to
}

// NewRunToken returns a token for a goroutine of the process.
func (p *Process) NewRunToken() *RunToken { return &RunToken{rt: p.rt, process: p} }

// Release lets the runtime resume another goroutine. It does nothing if this one does not hold the token.
func (t *RunToken) Release() {
	rt := t.rt
	rt.mu.Lock()
	defer rt.mu.Unlock()
	if rt.running == t {
		rt.running = nil
		rt.Clock.Touch()
	}
}

// Yield blocks the calling goroutine until the runtime resumes it. If the process has crashed, it does
// not return.
func (t *RunToken) Yield(point string) {
	t.process.exitIfDead()
	t.block(&Step{Point: point})
	t.process.exitIfDead()
}

// YieldReturn is Yield at the point Return.
func (t *RunToken) YieldReturn() {
	if t.rt.FreezeCrashed {
		defer exitAfterEnd()
	}
	t.Yield(Return)
}

// YieldStep is Yield before a step that is no command: other processes can see its effect, and the driver chooses when
// it happens. point and detail order the steps that arrive at the same time.
func (t *RunToken) YieldStep(point, detail string) {
	if t.rt.FreezeCrashed {
		defer exitAfterEnd()
	}
	t.process.exitIfDead()
	t.block(&Step{Point: point, SortKey: detail, Schedulable: true})
	t.process.exitIfDead()
}

// yieldCommand is YieldStep before a command. The result says whether the client has given it up.
func (t *RunToken) yieldCommand(ctx context.Context, cmd redis.Cmder, resendable, reserved bool) *Step {
	t.process.exitIfDead()
	s := &Step{
		Point: cmd.Name(), FirstArg: firstArg(cmd), SortKey: t.rt.Labels.SortKey(cmd), Schedulable: true,
		IsCommand: true, Context: ctx, ReadTimeout: ReadTimeoutOf(cmd), Resendable: resendable, Reserved: reserved, cmd: cmd,
		FollowsWait: t.rt.Now() > time.Duration(t.process.lastReturn.Load()),
	}
	t.block(s)
	t.process.exitIfDead()
	return s
}

// yieldPipelined is YieldStep for a command that has left its process.
func (t *RunToken) yieldPipelined(point, firstArg string) {
	t.block(&Step{Point: point, FirstArg: firstArg, SortKey: firstArg, Schedulable: true, IsCommand: true, pipelined: true})
}

// yieldInFlight is yield for a command that has left its process. A crash does not end it.
func (t *RunToken) yieldInFlight() { t.block(&Step{inFlight: true}) }

// sleepInFlight is the time that a request or a reply takes on the network. Neither a pause nor a crash of
// the process changes it.
func (t *RunToken) sleepInFlight(d time.Duration) {
	if d == 0 {
		return
	}
	t.Release()
	time.Sleep(d)
	t.yieldInFlight()
}

func (t *RunToken) block(s *Step) {
	rt := t.rt
	s.Process, s.token, s.Since, s.resumed = t.process, t, rt.Now(), make(chan struct{})
	if rt.Rank != nil {
		s.rank = rt.Rank(s)
	}
	rt.mu.Lock()
	s.wokenByOther = rt.running != t
	if !s.wokenByOther {
		rt.running = nil
	}
	rt.addStep(s)
	rt.Clock.Touch()
	rt.mu.Unlock()
	select {
	case rt.arrived <- struct{}{}:
	default: // the signal is already set
	}
	select {
	case <-s.resumed:
	case <-rt.closed:
		runtime.Goexit()
	}
}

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
