package frames

import (
	"context"
	"reflect"
	"runtime"
	"slices"

	"redislocklab/simulations/stacktrace"
)

// A call through one of these functions leaves a mark on the stack. So the code that reads a stack need not know who has
// made the call.

// UnlockUnacquired calls Unlock of a lock that was never acquired, which its author may not expect.
func UnlockUnacquired(ctx context.Context, lock interface{ Unlock(context.Context) error }) error {
	return lock.Unlock(ctx)
}

// UnlockAgain calls Unlock of a lock that has had one since its last acquisition.
func UnlockAgain(ctx context.Context, lock interface{ Unlock(context.Context) error }) error {
	return lock.Unlock(ctx)
}

// AwaitProgram calls a function that waits for a lock in another language, and has its own time limit.
func AwaitProgram(wait func()) { wait() }

// Passes reports whether a stack has a call of the function, such as AwaitProgram.
func Passes(stack []stacktrace.Frame, function any) bool {
	name := runtime.FuncForPC(reflect.ValueOf(function).Pointer()).Name()
	return slices.ContainsFunc(stack, func(f stacktrace.Frame) bool { return f.Function == name })
}
