package bubble

import (
	"fmt"
	"runtime"
	"slices"
	"strings"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
)

// Catch reports a panic or a runtime.Goexit of the lock as a *Problem. Every goroutine in which the
// lab calls a lock defers it. A panic or Goexit of the lab continues unchanged.
func Catch() {
	if panicked := recover(); panicked != nil {
		handlePanic(panicked)
		return
	}
	var pcs [1]uintptr
	if runtime.Callers(2, pcs[:]) == 1 && runtime.FuncForPC(pcs[0]).Name() == goexit {
		// One frame is enough, and this has to be fast: the lab ends many goroutines with Goexit.
		caller := stacktrace.Callers(pcs[:runtime.Callers(3, pcs[:])])[0]
		if stacktrace.OwnerOf(caller) != stacktrace.Lock {
			return
		}
		if r := currentRun(); r != nil {
			r.guard.Abandon(fault(cause.Goexit, did(i18n.Text("%s ends the goroutine that calls it, at %s"), caller)))
		}
	}
}

// CatchPanic is Catch for a goroutine that the lock has started, and may end in any way.
func CatchPanic() {
	if panicked := recover(); panicked != nil {
		handlePanic(panicked)
	}
}

const goexit = "runtime.Goexit"

// handlePanic abandons the bubble if the lock has caused the panic, and otherwise panics again. It returns only if the lab
// is ending the goroutine: a process that is killed runs no deferred calls, so their panics are not real.
func handlePanic(panicked any) {
	var pcs [64]uintptr
	stack := stacktrace.Callers(pcs[:runtime.Callers(4, pcs[:])]) // after runtime.gopanic
	r := currentRun()
	i := slices.IndexFunc(stack, func(f stacktrace.Frame) bool { return stacktrace.OwnerOf(f) != stacktrace.Library })
	if r == nil || i < 0 || stacktrace.OwnerOf(stack[i]) != stacktrace.Lock {
		panic(panicked)
	}
	if endedByLab(stack) {
		return
	}
	why, format := cause.Panic, i18n.Text("%s panics at %s: %s")
	if stacktrace.Passes(stack, stacktrace.UnlockUnacquired) {
		why, format = cause.PanicUnacquired, i18n.Text("%s panics at %s: %s; Unlock was called without an acquisition")
	}
	if stacktrace.Passes(stack, stacktrace.UnlockAgain) {
		format = i18n.Text("%s panics at %s: %s; this was a second Unlock after one acquisition")
	}
	if stacktrace.Passes(stack, stacktrace.ContextWithoutLock) {
		why = cause.PanicInContext
	}
	message, _, _ := strings.Cut(strings.TrimPrefix(fmt.Sprint(panicked), "runtime error: "), "\n")
	r.guard.Abandon(fault(why, did(format, stack[i], message)))
}

// endedByLab reports whether the stack has a call of runtime.Goexit by the lab.
func endedByLab(stack []stacktrace.Frame) bool {
	i := slices.IndexFunc(stack, func(f stacktrace.Frame) bool { return f.Function == goexit })
	return i >= 0 && i+1 < len(stack) && stacktrace.OwnerOf(stack[i+1]) == stacktrace.Lab
}
