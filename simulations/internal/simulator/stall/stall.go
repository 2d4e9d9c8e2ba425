// Package stall runs a synctest bubble, and finds out if it makes no progress. Start with Guard.
package stall

import (
	"runtime/metrics"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"redislocklab/simulations/internal/simulator/stacktrace"
)

// interval is the real time between two checks of a bubble. Most bubbles end before the first.
const interval = time.Second / 4

// maxBusy is how long a goroutine may be busy while nothing else happens: in real time, and, if it computes, also in
// CPU time, because on a busy machine it may not have run.
const maxBusy = 5 * time.Second

// watch compares the goroutines of a bubble from one check to the next.
type watch struct {
	snapshot  string
	unchanged int           // consecutive checks that found this snapshot
	cpu       time.Duration // that the process had consumed at the first of them
}

// Stall describes a bubble that makes no progress.
type Stall struct {
	Goroutines []stacktrace.Goroutine
	AllBlocked bool // some wait for a mutex; otherwise a goroutine computes, or waits for the outside world
	Computed   bool // the process has also used maxBusy of CPU time
}

// check returns nil unless the bubble with these goroutines has stalled. Call it once in each interval.
func (w *watch) check(all []stacktrace.Goroutine) *Stall {
	if len(all) == 0 { // it has not started
		return nil
	}
	snapshot, allBlocked := "", true
	for _, g := range all {
		if Blocked(g) {
			snapshot += g.Text
		} else {
			allBlocked = false
			snapshot += g.Text[:strings.Index(g.Text, "[")] // its stack changes all the time
		}
	}
	if snapshot != w.snapshot {
		*w = watch{snapshot: snapshot, cpu: CPUTime()}
	}
	w.unchanged++
	switch {
	case w.unchanged >= 2 && allBlocked:
		return &Stall{Goroutines: all, AllBlocked: true}
	case time.Duration(w.unchanged)*interval >= maxBusy:
		return &Stall{Goroutines: all, Computed: CPUTime()-w.cpu >= maxBusy}
	}
	return nil
}

// Blocked reports whether only another goroutine or the clock can resume this one.
func Blocked(g stacktrace.Goroutine) bool {
	return strings.HasSuffix(g.State, "(durable)") || WaitsForMutex(g)
}

// WaitsForMutex reports whether the goroutine is blocked in a way that a bubble cannot wait for.
func WaitsForMutex(g stacktrace.Goroutine) bool {
	return strings.HasPrefix(g.State, "sync.Mutex") || strings.HasPrefix(g.State, "sync.RWMutex")
}

// Computes reports whether the goroutine is running or runnable.
func Computes(g stacktrace.Goroutine) bool { return strings.HasPrefix(g.State, "run") }

// Guard runs a function in a synctest bubble, and watches it from outside, because the code in a bubble does not run when
// not all of its goroutines can block. Call Start, and then Wait.
type Guard struct {
	// These are valid if Wait has returned nil.
	Panicked any  // the value with which synctest.Test has panicked, as it does if goroutines remain
	Failed   bool // synctest.Test has not returned, because the test has failed

	bubble    atomic.Value // its number
	abandoned chan error
	done      chan struct{}
}

// Start calls f in a new bubble.
func (g *Guard) Start(t *testing.T, f func(t *testing.T)) {
	g.abandoned, g.done = make(chan error, 1), make(chan struct{})
	go func() {
		returned := false
		defer func() {
			g.Panicked = recover()
			g.Failed = !returned && g.Panicked == nil
			close(g.done)
		}()
		synctest.Test(t, func(t *testing.T) {
			g.bubble.Store(stacktrace.CurrentBubble())
			f(t)
		})
		returned = true
	}()
}

// Wait returns nil when the bubble has ended. At regular intervals it calls explain, with nil unless the bubble has
// stalled. It returns the first error of explain or of Abandon. The goroutines of the bubble then stay as they are, for as
// long as the process lives.
func (g *Guard) Wait(explain func(*Stall) error) error {
	var w watch
	for {
		select {
		case <-g.done:
			return nil
		case err := <-g.abandoned:
			return err
		case <-time.After(interval):
			if err := explain(w.check(g.Goroutines())); err != nil {
				return err
			}
		}
	}
}

// Done is closed when the bubble has ended.
func (g *Guard) Done() <-chan struct{} { return g.done }

// Abandon makes Wait return the reason. It blocks the calling goroutine for ever, on a channel from outside of the
// bubble, so that the clock of the bubble stops.
func (g *Guard) Abandon(reason error) {
	select {
	case g.abandoned <- reason:
	default: // only the first reason counts
	}
	<-never
}

var never = make(chan struct{})

// Settle waits until no goroutine of an abandoned bubble runs, but not for one that loops without end.
func (g *Guard) Settle() {
	runs := func(one stacktrace.Goroutine) bool { return !Blocked(one) && one.State != "chan receive" } // as in Abandon
	const cheapLooks = 50                                                                               // a dump has the goroutines of all abandoned bubbles, and a search can abandon hundreds
	for looks, start := 0, time.Now(); !runsAlone() && time.Since(start) < maxBusy; looks++ {
		if looks >= cheapLooks && !slices.ContainsFunc(g.Goroutines(), runs) {
			return
		}
		time.Sleep(time.Millisecond)
	}
}

// runsAlone reports whether all other goroutines of the process wait.
func runsAlone() bool {
	samples := []metrics.Sample{{Name: "/sched/goroutines/running:goroutines"}, {Name: "/sched/goroutines/runnable:goroutines"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64()+samples[1].Value.Uint64() <= 1
}

// Bubble returns the number of the bubble, or "" if it has not started.
func (g *Guard) Bubble() string {
	number, _ := g.bubble.Load().(string)
	return number
}

// Goroutines returns the goroutines of the bubble. This stops the whole process for a moment.
func (g *Guard) Goroutines() []stacktrace.Goroutine {
	bubble := g.Bubble()
	if bubble == "" {
		return nil
	}
	// The dump includes every abandoned bubble, so avoid parsing all of it.
	var candidates []stacktrace.Goroutine
	for stack := range strings.SplitSeq(stacktrace.Dump(), "\n\n") {
		if strings.Contains(stack, "synctest bubble "+bubble) {
			candidates = append(candidates, stacktrace.Parse(stack)...)
		}
	}
	return slices.DeleteFunc(candidates, func(one stacktrace.Goroutine) bool { return one.Bubble != bubble })
}
