package locktest

import (
	"context"
	"fmt"
	"runtime"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/check/appcheck"
)

// A Run is one run of an exploration, with its own Redis server and clock. It
// implements the TestingT interfaces of testify's assert and require packages,
// so pass it to assertions in place of t. Assertions also work inside a
// process.
type Run struct{ run *appcheck.Run }

// Process adds a process that runs main with its own client. Processes are
// named A to D and start when [Run.Wait] is called. The client resends a
// command only if the [Resend] fault is enabled. The context identifies the
// process to [Step] and is cancelled after the run.
func (r *Run) Process(main func(ctx context.Context, client *redis.Client)) { r.run.Process(main) }

// Wait runs the processes until each has returned or crashed. It must be called
// exactly once. If the run fails in the meantime, Wait exits the calling
// goroutine, as FailNow does.
func (r *Run) Wait() { r.run.Wait() }

// Redis returns a client for setup and assertions. Its commands do not count as
// steps and are not subject to faults.
func (r *Run) Redis() *redis.Client { return r.run.Redis() }

// Errorf marks the run as failed and records the formatted message.
func (r *Run) Errorf(format string, args ...any) { r.run.Fail(fmt.Sprintf(format, args...)) }

// Fatalf is equivalent to Errorf followed by FailNow.
func (r *Run) Fatalf(format string, args ...any) {
	r.Errorf(format, args...)
	r.FailNow()
}

// FailNow marks the run as failed and exits the calling goroutine.
func (r *Run) FailNow() {
	if !r.run.Failed() {
		r.run.Fail("FailNow")
	}
	runtime.Goexit()
}

// Step marks an operation on shared data outside Redis that can't fail. If the
// operation can return an error, as a query to a database can, use [Call].
//
// Before Step returns, other processes may run, a TTL may expire, or the calling
// process may crash. The code from there to the next step or sleep runs
// atomically. Step does nothing outside an exploration or during its setup and
// assertions.
func Step(ctx context.Context, description string) { appcheck.Step(ctx, description) }

// StepResult shows value in the timeline as the result of the process's last
// [Step] or [Call]. It does not count as a step.
func StepResult(ctx context.Context, value any) { appcheck.StepResult(ctx, fmt.Sprint(value)) }

// Call is a [Step] that can fail, such as a query, a commit or a payment. It
// calls effect and returns its error. With the [FailedCall] fault, it returns a
// timeout instead, and the effect may have happened, may never happen, or may
// happen at a later step. A late effect happens within a minute of sleeping and
// waiting, and before [Run.Wait] returns.
//
// Wrap every call that can return an error in Call, even a read. Otherwise,
// Explore never tests how your code handles that error. A read stores its result
// in a variable:
//
//	var stock int
//	err := locktest.Call(ctx, "read the stock", func() error {
//		stock = db.stock
//		return nil
//	}, nil)
//	if err != nil {
//		return 0, err
//	}
//	locktest.StepResult(ctx, stock)
//	return stock, nil
//
// If ctx is already done, Call returns ctx's error without calling effect. If
// ctx is cancelled or its deadline passes while the call is waiting for its
// turn, Explore also tries the run in which the effect still happens, because a
// process can be paused after checking its context. The exception is a
// statement in a database/sql transaction, which has no effect in that case.
//
// If the effect will never happen, including when the process crashes at this
// step, abort is called instead so that a fake can roll back. It may be nil.
// Both functions run atomically and must not sleep, wait or send commands.
//
// Outside an exploration, and during its setup and assertions, Call simply
// calls effect.
func Call(ctx context.Context, description string, effect func() error, abort func()) error {
	return appcheck.Call(ctx, description, effect, abort)
}

// OnCrash arranges for f to be called if the process identified by ctx crashes
// later in this run. A fake can use f to roll back, and a test can use it to
// record which process crashed. f runs after a Call's abort function and must
// not sleep, wait or send commands. OnCrash does not count as a step and does
// nothing outside an exploration.
func OnCrash(ctx context.Context, f func()) { appcheck.OnCrash(ctx, f) }
