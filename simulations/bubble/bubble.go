// Package bubble runs a lock in a testing/synctest bubble and explains in one sentence how the lock
// ends it: by a panic, a leak, a deadlock or a loop without end, with the line of the lock. It is
// independent of worlds and races. Start with Run in this file. problem.go has its result, leaks.go
// explains what a finished bubble leaves behind, watch.go explains bubbles that do not finish,
// subscription.go finds subscriptions that are not closed, and client.go finds
// connections that would leave the simulation. Package bubble/sync has mutexes that a bubble can
// wait for.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package bubble

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/frames"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/stall"
	"redislocklab/simulations/stacktrace"
)

// Run is synctest.Test, except that it returns a *Problem if the lock ends the bubble. This does not
// fail t. The bubble is then abandoned: its goroutines stay blocked for as long as the process lives,
// and a loop without end keeps running.
//
// A panic in a goroutine that the lock has started itself and a fatal error of the runtime still end
// the process. make judge reports them, because it judges a lock in a child process.
func Run(t *testing.T, f func(t *testing.T)) error {
	t.Helper()
	r := new(run)
	r.guard.Start(t, func(t *testing.T) {
		r.test, r.ended = t, make(chan struct{})
		runs.Store(r.guard.Bubble(), r)
		defer close(r.ended)
		defer func() { r.returned = true }()
		defer Catch()
		f(t)
	})
	defer r.cleanUp()
	if problem := r.guard.Wait(stallProblem); problem != nil {
		return problem
	}
	return r.finish(t)
}

// run is the state of one bubble. It is used from inside and from outside.
type run struct {
	guard stall.Guard

	test     *testing.T    // of the bubble
	returned bool          // f has returned
	ended    chan struct{} // closed after that

	mu            sync.Mutex
	atEnd         []func()
	subscriptions []subscription
	lastTimestamp int64 // see Timestamp
}

// runs maps the number of a bubble to its *run.
var runs sync.Map

// currentRun returns the run to which the calling goroutine belongs, or nil.
func currentRun() *run {
	r, _ := runs.Load(stacktrace.CurrentBubble())
	found, _ := r.(*run)
	return found
}

// AtEnd calls f when the current bubble has ended or is abandoned, outside of it. It returns false if there is none.
func AtEnd(f func()) bool {
	r := currentRun()
	if r == nil {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.atEnd = append(r.atEnd, f)
	return true
}

func (r *run) cleanUp() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, f := range r.atEnd {
		f()
	}
}

// finish decides what a bubble that has ended means: a failed test, a *Problem, or a panic of the lab.
func (r *run) finish(t *testing.T) error {
	t.Helper()
	runs.Delete(r.guard.Bubble())
	panicked := r.guard.Panicked
	if r.guard.Failed || r.returned && r.test.Failed() {
		t.FailNow()
	}
	if problem := r.leaks(panicked != nil); problem != nil {
		return problem
	}
	if panicked != nil {
		panic(panicked)
	}
	return nil
}

// Catch reports a panic or a runtime.Goexit of the lock as a *Problem. Every goroutine in which the
// lab calls a lock defers it. A panic or Goexit of the lab continues unchanged.
func Catch() {
	panicked := recover()
	var pcs [64]uintptr
	if panicked != nil {
		stack := stacktrace.Callers(pcs[:runtime.Callers(3, pcs[:])]) // from runtime.gopanic on
		reportPanic(panicked, stack)
		panic(panicked)
	}
	if runtime.Callers(2, pcs[:1]) == 1 && runtime.FuncForPC(pcs[0]).Name() == "runtime.Goexit" {
		// One frame is enough, and this has to be fast: the lab ends many goroutines with Goexit.
		caller := stacktrace.Callers(pcs[:runtime.Callers(3, pcs[:1])])[0]
		if frames.OwnerOf(caller) != frames.Lock {
			return
		}
		if r := currentRun(); r != nil {
			r.guard.Abandon(fault(cause.Goexit, did(i18n.Text("%s ends the goroutine that calls it, at %s"), caller)))
		}
	}
}

// reportPanic does not return if the lock caused the panic in a bubble.
func reportPanic(panicked any, stack []stacktrace.Frame) {
	r := currentRun()
	i := slices.IndexFunc(stack, func(f stacktrace.Frame) bool { return frames.OwnerOf(f) != frames.Library })
	if r == nil || i < 0 || frames.OwnerOf(stack[i]) != frames.Lock {
		return
	}
	why, format := cause.Panic, i18n.Text("%s panics at %s: %s")
	if frames.Passes(stack, frames.UnlockUnacquired) {
		why, format = cause.PanicUnacquired, i18n.Text("%s panics at %s: %s; Unlock was called without an acquisition")
	}
	message, _, _ := strings.Cut(strings.TrimPrefix(fmt.Sprint(panicked), "runtime error: "), "\n")
	r.guard.Abandon(fault(why, did(format, stack[i], message)))
}

// LockLine returns the line of the lock that made a call, "lock.go:71". callers is what runtime.Callers has stored there.
func LockLine(callers []uintptr) string {
	if at, found := frames.InLock(stacktrace.Callers(callers)); found {
		return at.String()
	}
	return ""
}

// Wait waits until acquired is closed, for a mutex of package bubble/sync. When the function of the
// bubble has returned, Wait ends the calling goroutine instead: a killed process never unlocks its
// mutexes, and the waiters would keep the bubble from ending.
func Wait(acquired <-chan struct{}) {
	r := currentRun()
	if r == nil {
		<-acquired
		return
	}
	select {
	case <-acquired:
	case <-r.ended:
		runtime.Goexit()
	}
}

// Timestamp returns t in microseconds, or the next number if this bubble has used that already. So the numbers
// differ as on a real machine, although the clock of a bubble stands still while code runs. They depend on nothing
// outside of the bubble.
func Timestamp(t time.Time) int64 {
	now, r := t.UnixMicro(), currentRun()
	if r == nil {
		return now
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lastTimestamp = max(now, r.lastTimestamp+1)
	return r.lastTimestamp
}
