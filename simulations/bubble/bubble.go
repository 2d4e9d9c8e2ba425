// Package bubble runs a lock in a testing/synctest bubble and explains in one sentence how the lock
// ends it: by a panic, a leak, a deadlock or a loop without end, with the line of the lock. It is
// independent of worlds and races. Start with Run in this file. leaks.go explains what a finished
// bubble leaves behind, watch.go finds bubbles that do not finish, frames.go tells the lock's code
// from the lab's, subscription.go finds subscriptions that are not closed, and client.go finds
// connections that would leave the simulation. Package bubble/sync has mutexes that a bubble can
// wait for.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package bubble

import (
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/stall"
	"redislocklab/simulations/stacktrace"
)

// Problem is the error that explains how a lock ended its bubble.
type Problem struct {
	Fault bool   // the lock is broken; false: it cannot be simulated, and may be correct
	Left  bool   // the lock left something behind, which a killed process may do
	Text  string // "the lock leaves a goroutine behind, started at lock.go:35"

	Cause cause.Cause // decide by this, and not by Text

	Goroutines int // that the lock started and left behind
}

func (t *Problem) Error() string { return t.Text }

// Run is synctest.Test, except that it returns a *Problem if the lock ends the bubble. This does not
// fail t. The bubble is then abandoned: its goroutines stay blocked for as long as the process lives,
// and a loop without end keeps running.
//
// A panic in a goroutine that the lock has started itself and a fatal error of the runtime still end
// the process. make judge reports them, because it judges a lock in a child process.
func Run(t *testing.T, f func(t *testing.T)) error {
	t.Helper()
	r := &run{problem: make(chan *Problem, 1), finished: make(chan any, 1)}
	go r.start(t, f)
	defer r.cleanUp()
	var w stall.Watch
	for {
		select {
		case problem := <-r.problem:
			return problem
		case panicked := <-r.finished:
			return r.finish(t, panicked)
		case <-time.After(stall.Interval):
			if problem := stallProblem(w.Check(r.bubble())); problem != nil {
				return problem
			}
		}
	}
}

// run is the state of one bubble. It is used from inside and from outside.
type run struct {
	problem  chan *Problem // from a goroutine in the bubble
	finished chan any      // the value with which synctest.Test panicked, or nil

	test     *testing.T    // of the bubble
	returned bool          // f has returned
	ended    chan struct{} // closed after that

	mu            sync.Mutex
	id            string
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

var errFailed = errors.New("the test failed")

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

func (r *run) start(t *testing.T, f func(t *testing.T)) {
	var panicked any = errFailed // synctest.Test ends this goroutine if the test fails
	defer func() {
		if p := recover(); p != nil {
			panicked = p
		}
		r.finished <- panicked
	}()
	synctest.Test(t, func(t *testing.T) {
		r.register(t)
		r.ended = make(chan struct{})
		defer close(r.ended)
		defer func() { r.returned = true }()
		defer Catch()
		f(t)
	})
	panicked = nil
}

func (r *run) register(t *testing.T) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.test, r.id = t, stacktrace.CurrentBubble()
	runs.Store(r.id, r)
}

// bubble returns the number of the bubble, or "" if it has not started.
func (r *run) bubble() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.id
}

// finish decides what a bubble that has ended means: a failed test, a *Problem, or a panic of the lab.
func (r *run) finish(t *testing.T, panicked any) error {
	t.Helper()
	runs.Delete(r.id)
	if panicked == errFailed || r.returned && r.test.Failed() {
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
		if caller := stacktrace.Callers(pcs[:runtime.Callers(3, pcs[:1])])[0]; ownerOf(caller) == lock {
			if r := currentRun(); r != nil {
				r.abandon(cause.Goexit, "the lock ends the goroutine that calls it, at "+caller.String())
			}
		}
	}
}

// reportPanic does not return if the lock caused the panic in a bubble.
func reportPanic(panicked any, stack []stacktrace.Frame) {
	r := currentRun()
	if r == nil {
		return
	}
	for _, f := range stack {
		switch ownerOf(f) {
		case lock:
			message, _, _ := strings.Cut(strings.TrimPrefix(fmt.Sprint(panicked), "runtime error: "), "\n")
			if isUnacquired(stack) {
				r.abandon(cause.PanicUnacquired, fmt.Sprintf("the lock panics at %s: %s; Unlock was called without an acquisition", f, message))
			}
			r.abandon(cause.Panic, fmt.Sprintf("the lock panics at %s: %s", f, message))
		case lab:
			return
		}
	}
}

// situationOf explains a panic in a call that the author of a lock may not expect. Packages world and contract make that
// call through a function unlockUnacquired.
func isUnacquired(stack []stacktrace.Frame) bool {
	for _, f := range stack {
		if ownerOf(f) == lab && strings.HasSuffix(f.Function, ".unlockUnacquired") {
			return true
		}
	}
	return false
}

// abandon reports a fault and blocks the calling goroutine for ever, on a channel from outside of the
// bubble. The bubble's clock therefore stops.
func (r *run) abandon(why cause.Cause, text string) {
	select {
	case r.problem <- &Problem{Fault: true, Cause: why, Text: text}:
	default: // only the first fault counts
	}
	<-never
}

var never = make(chan struct{})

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
