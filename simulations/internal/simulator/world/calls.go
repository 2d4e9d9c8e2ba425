package world

import (
	"context"
	"errors"
	"strings"
	"time"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// The calls of a lock. Each reports to the oracle what the lock returned.

func (a *Actor) tryLock(t *faultsim.RunToken, ttl time.Duration) error {
	a.holder.TTL = a.world.clock.leaseOf(ttl)
	a.attemptBegan = a.world.now()
	a.world.oracle.BeginAcquire(&a.holder)
	var taken bool
	var err error
	a.runLock(t, "TryLock", func() string {
		taken, err = a.lock.TryLock(a.ctx, ttl)
		return resultOfTry(taken, err)
	})
	switch {
	case taken:
		a.enter()
	case err != nil:
		a.recordError("TryLock", err)
	default:
		a.world.oracle.Refused(&a.holder)
	}
	return err
}

// errLockReturned is the cause with which the context of a call of Lock ends, as soon as the call has returned.
var errLockReturned = errors.New("Lock has returned")

func (a *Actor) waitLock(t *faultsim.RunToken, ttl, timeLimit time.Duration) error {
	timeLimit += time.Microsecond // so that it never ends together with a pause of the lock: select would choose at random
	call, end := context.WithCancelCause(a.ctx)
	ctx, cancel := context.WithTimeout(call, timeLimit)
	defer cancel()
	defer end(errLockReturned) // before cancel, so that this is the cause
	since := a.world.now()
	a.process.Unanswered, a.lateCommands = false, 0
	a.holder.TTL, a.holder.Waits, a.holder.BudgetEnd = a.world.clock.leaseOf(ttl), true, since+timeLimit
	a.attemptBegan = since
	a.world.oracle.BeginAcquire(&a.holder)
	var err error
	a.runLock(t, "Lock", func() string {
		err = a.lock.(locks.Waiter).Lock(ctx, ttl)
		return resultOf(err)
	})
	a.holder.Waits = false
	if err == nil {
		a.enter()
	} else {
		a.recordError("Lock", err)
		if !a.process.Unanswered && !a.holder.Far {
			a.world.oracle.GaveUp(&a.holder, since, timeLimit)
		}
	}
	a.excuseDelay(since, err)
	a.world.oracle.WaitEnded(&a.holder, since, timeLimit)
	return err
}

// excuseDelay extends the time limit of a wait that was paused, or that waited for the reply to its last command
// before the limit, and perhaps released what it had acquired too late.
func (a *Actor) excuseDelay(since time.Duration, err error) {
	paused := a.sentLate
	if err != nil {
		paused = max(paused, a.pausedUntil)
	}
	if paused > since {
		a.holder.BudgetEnd = max(a.holder.BudgetEnd, paused+oracle.Promptly)
	}
	gotReply := a.world.now() <= a.burst.last+a.world.clock.Slack()
	if err != nil && gotReply && a.lateCommands <= 1 { // go-redis does not interrupt a command
		a.holder.BudgetEnd = max(a.holder.BudgetEnd, a.world.now())
	}
}

func (a *Actor) unlock(t *faultsim.RunToken, ctx context.Context) error {
	a.holder.Inside, a.process.Unanswered = false, false
	var err error
	sent := a.runLock(t, "Unlock", func() string {
		if a.acquired {
			err = a.lock.Unlock(ctx)
		} else {
			err = stacktrace.UnlockUnacquired(ctx, a.lock)
		}
		return resultOf(err)
	})
	switch {
	case err == nil:
		a.world.oracle.Unlocked(&a.holder)
	case !sent && a.world.oracle.HasFailed(&a.holder, "Unlock"): // the program repeats the call, and learns nothing new
	case ctx.Err() != nil && !sent && a.process.Unanswered: // the client has refused to send the command
		a.recordError(trace.UnlockWithEndedContext, err)
	case ctx.Err() != nil && !sent && errors.Is(err, ctx.Err()):
		a.process.Record(trace.Event{Kind: trace.Failed, Call: trace.UnlockWithEndedContext, Error: cause.ReturnedEarly})
	default:
		a.recordError("Unlock", err)
		if sent && !a.process.Unanswered {
			a.world.oracle.UnlockFailed(&a.holder)
		}
	}
	return err
}

// runLock calls a method of the lock, without the run token. It reports whether the process has sent a command
// meanwhile.
func (a *Actor) runLock(t *faultsim.RunToken, method string, call func() (result string)) (sent bool) {
	before := a.process.StepsTaken()
	t.Release()
	a.logCall(method, call)
	t.YieldReturn()
	sent = a.process.StepsTaken() > before
	a.world.oracle.Returned(&a.holder, sent)
	return sent
}

// enter begins the critical section, unless the Context of the lock has ended already. That includes a timer or a
// goroutine that ends it at the instant of the return, because their order would differ from run to run.
func (a *Actor) enter() {
	a.acquired, a.enteredIn = true, a.holder.Epoch
	a.process.AddToHistory(a.world.now(), "", "inside")
	var held context.Context // nil never reports a loss
	if t, ok := a.lock.(locks.LossNotifier); ok {
		held = t.Context()
	}
	if held != nil && held.Err() != nil {
		a.process.AddToHistory(a.world.now(), "", "told")
		a.world.oracle.AcquiredAndTold(&a.holder, !a.hasPendingCommand(), causeOfLoss(held))
		return
	}
	a.world.oracle.Acquired(&a.holder)
	if f, ok := a.lock.(locks.Fencer); ok {
		a.holder.Fence, a.holder.Fences = f.FencingToken(), true
	}
	if held != nil {
		go a.watchLoss(held, a.enteredIn)
	}
}

// watchLoss ends the critical section when the lock cancels the context of its holder. A process that is
// paused does not notice before it resumes.
func (a *Actor) watchLoss(held context.Context, epoch int) {
	defer bubble.Catch()
	t := a.process.NewRunToken()
	defer t.Release()
	select {
	case <-held.Done():
	case <-a.ctx.Done():
		return
	}
	t.Yield("told")
	if a.holder.Inside && a.enteredIn == epoch {
		regained := a.holder.Epoch != epoch // its watchdog has acquired the key again, so the loss is real but lies in the past
		a.process.AddToHistory(a.world.now(), "", "told")
		a.world.oracle.LossReported(&a.holder, !regained && !a.hasPendingCommand(), causeOfLoss(held))
	}
}

// causeOfLoss returns why the Context of a lock has ended; "" if that is unknown.
func causeOfLoss(held context.Context) string {
	if context.Cause(held) == errLockReturned {
		return i18n.Text("the context passed to Lock is done")
	}
	return ""
}

// write changes the protected resource, if the process is in the critical section.
func (a *Actor) write(t *faultsim.RunToken) {
	if a.holder.Inside {
		t.YieldStep(Write, "")
		a.process.AddToHistory(a.world.now(), "", "write") // the process acts differently before and after it
		a.world.oracle.Writes(&a.holder)
	}
}

func (a *Actor) hasPendingCommand() bool {
	steps := a.process.SchedulableSteps()
	return len(steps) > 0 && steps[0].Point != Write
}

func (a *Actor) recordError(call string, err error) {
	text, _, _ := strings.Cut(strings.TrimPrefix(err.Error(), "lock: "), "\n")
	switch {
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled):
		text = trace.GaveUp
	case errors.Is(err, faultsim.ErrNoReply):
		text = trace.NoReply
	}
	a.process.Record(trace.Event{Kind: trace.Failed, Call: call, Error: text})
}
