package locktest

import (
	"context"
	"fmt"
	"runtime"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/appcheck"
)

// Run is one run of an exploration, with its own Redis and clock. Pass it to assertions in place of t: it implements
// the TestingT of testify's assert and require. Assertions also work inside a process.
type Run struct{ run *appcheck.Run }

// Process adds a process with its own client. The processes are called A to D, and start in Wait. The client sends a
// command twice only with the fault Resend. ctx identifies the process in Step, and ends after the run.
func (r *Run) Process(main func(ctx context.Context, client *redis.Client)) { r.run.Process(main) }

// Wait runs the processes until each has returned or crashed. Call it once. Like FailNow, it does not return if the run
// fails meanwhile.
func (r *Run) Wait() { r.run.Wait() }

// Redis returns a client for the setup and the assertions. Its commands are no steps, and suffer no faults.
func (r *Run) Redis() *redis.Client { return r.run.Redis() }

// Errorf makes the run fail with a message.
func (r *Run) Errorf(format string, args ...any) { r.run.Fail(fmt.Sprintf(format, args...)) }

// Fatalf is Errorf followed by FailNow.
func (r *Run) Fatalf(format string, args ...any) {
	r.Errorf(format, args...)
	r.FailNow()
}

// FailNow makes the run fail, and ends the calling goroutine.
func (r *Run) FailNow() {
	if !r.run.Failed() {
		r.run.Fail("FailNow")
	}
	runtime.Goexit()
}

// Step marks an operation on shared data outside of Redis, such as a query of a fake database. Before it returns, other
// processes can run, a TTL can end, and the process can crash. The code from here to the next step or sleep is atomic.
// Step does nothing outside of an exploration, or in its setup and its assertions.
func Step(ctx context.Context, description string) { appcheck.Step(ctx, description) }

// StepResult shows a value in the timeline, as the result of the last Step or Call of the process. It is no step itself.
func StepResult(ctx context.Context, value any) { appcheck.StepResult(ctx, fmt.Sprint(value)) }

// Call is a Step with an effect in another system, such as a commit or a payment, and returns the error of effect. With
// the fault FailedCall, it returns a timeout instead, and the effect has happened, never happens, or happens at a later
// step: within a minute of sleeps and waits, and before Run.Wait returns. If ctx has ended, there is no effect, and Call
// returns the error of ctx. If it ends while the call waits for its turn, the effect is tried as well, because a process
// can be paused after the check of its context. Only a statement in a transaction of database/sql has none then.
//
// abort runs in place of an effect that will never happen, also if the process crashes at this step, so that a fake can
// roll back. It can be nil. Both functions are atomic: they must not sleep, wait or send commands.
//
// Outside of an exploration, and in its setup and its assertions, Call only calls effect.
func Call(ctx context.Context, description string, effect func() error, abort func()) error {
	return appcheck.Call(ctx, description, effect, abort)
}

// OnCrash calls f if the process of ctx crashes later in this run. A fake can roll back in f, and a test can note who has
// crashed. f runs after the abort of a Call, and must not sleep, wait or send commands. OnCrash is no step, and does
// nothing outside of an exploration.
func OnCrash(ctx context.Context, f func()) { appcheck.OnCrash(ctx, f) }
