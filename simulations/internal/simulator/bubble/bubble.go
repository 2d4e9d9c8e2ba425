// Package bubble runs a lock in a testing/synctest bubble and explains in one sentence how the lock
// ends it: by a panic, a leak, a deadlock or a loop without end, with the line of the lock. It is
// independent of worlds and races. Start with Run in this file. catch.go explains a panic, leaks.go the
// goroutines and subscriptions that a finished bubble leaves behind, and watch.go bubbles that do not finish.
// client.go finds connections that would leave the simulation. Package bubble/sync has mutexes that a bubble
// can wait for.
package bubble

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/simulator/stall"
	"redislocklab/simulations/internal/support/i18n"
)

// Run is synctest.Test, except that it returns a *Problem if the lock ends the bubble. This does not
// fail t. The bubble is then abandoned: its goroutines stay blocked for as long as the process lives,
// and a loop without end keeps running.
//
// A fatal error of the runtime still ends the process, and so does a panic in a goroutine that does not
// defer Catch or CatchPanic. make judge reports them, because it judges a lock in a child process.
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
	err := r.guard.Wait(stallProblem)
	if err == nil {
		err = r.finish(t)
	}
	if problem, _ := err.(*Problem); problem != nil {
		if problem.Cause.IsPanic() { // other goroutines may still run
			r.guard.Settle()
		}
		problem.Calls = r.calls()
	}
	return err
}

// DescribeCalls names the function that returns Problem.Calls for the current bubble, if there is one. Any goroutine may call
// it, also from outside of the bubble.
func DescribeCalls(describe func() string) {
	if r := currentRun(); r != nil {
		r.describeCalls.Store(&describe)
	}
}

// Calls describes the calls of the lock in the current bubble so far; "": they are unknown.
func Calls() string { return currentRun().calls() }

func (r *run) calls() string {
	if r == nil || r.describeCalls.Load() == nil {
		return ""
	}
	return (*r.describeCalls.Load())()
}

// run is the state of one bubble. It is used from inside and from outside.
type run struct {
	guard stall.Guard

	test     *testing.T    // of the bubble
	returned bool          // f has returned
	ended    chan struct{} // closed after that

	ignoresLeaks bool

	describeCalls atomic.Pointer[func() string] // see DescribeCalls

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

// IgnoreLeaks lets the current bubble end without a Problem if the lock leaves something behind. Explaining that takes
// longer with each goroutine that any bubble has left.
func IgnoreLeaks() { currentRun().ignoresLeaks = true }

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
	returnedWithFailure := r.returned && r.test.Failed()
	if r.guard.Failed || returnedWithFailure {
		t.FailNow()
	}
	if r.ignoresLeaks && r.returned {
		return nil
	}
	if problem := r.leaks(panicked != nil); problem != nil {
		return problem
	}
	if panicked != nil {
		panic(panicked)
	}
	return nil
}

// LockLine returns the line of the lock that made a call, "lock.go:71". callers is what runtime.Callers has stored there.
func LockLine(callers []uintptr) string {
	if at, found := stacktrace.InLock(slices.DeleteFunc(stacktrace.Callers(callers), stacktrace.IsScriptHelper)); found {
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

// Problem is the error that explains how a lock ended its bubble. Its texts are in the language of the output.
type Problem struct {
	Fault bool   // the lock is broken; false: it cannot be simulated, and may be correct
	Left  bool   // the lock left something behind, which a killed process may do
	Text  string // "the lock leaves a goroutine behind, started at lock.go:35"

	Cause    cause.Cause
	Sentence string // of a fault: "The lock leaves a goroutine behind, started at lock.go:35."

	Leaks, Goroutines int // that the lock has left behind: goroutines and subscriptions, and only the goroutines

	// These say what has led to the problem, if the code that ran the bubble knows that.
	Calls string       // in whole lines
	Trace *trace.Trace // up to a panic; a pointer keeps Problem comparable
}

func (t *Problem) Error() string { return t.Text }

// mistake says what a lock has done wrong. The subject of the sentence is the first argument of its format.
type mistake struct {
	format string
	args   []any
}

func did(format string, args ...any) mistake { return mistake{format, args} }

func (d mistake) by(subject string) string {
	return fmt.Sprintf(d.format, append([]any{subject}, d.args...)...)
}

// String is the mistake in the middle of a sentence.
func (d mistake) String() string { return d.by(i18n.TextIn("subject", "the lock")) }

// fault returns the problem of a lock that is broken. It names each mistake once.
func fault(why cause.Cause, mistakes ...mistake) *Problem {
	var phrases []string
	for _, d := range mistakes {
		phrases = append(phrases, d.String())
	}
	phrases = sortedOnce(phrases)
	first := slices.MinFunc(mistakes, func(a, b mistake) int { return strings.Compare(a.String(), b.String()) })
	opening := first.by(i18n.TextIn("subject", "The lock"))
	sentence := join(append([]string{opening}, phrases[1:]...)) + i18n.TextIn("sentence", ".")
	return &Problem{Fault: true, Cause: why, Text: join(phrases), Sentence: sentence}
}

func sortedOnce(phrases []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(phrases)))
}

func join(phrases []string) string {
	return strings.Join(phrases, i18n.TextIn("between clauses", "; "))
}
