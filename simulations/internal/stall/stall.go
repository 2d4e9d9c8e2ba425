// Package stall finds a synctest bubble that makes no progress.
package stall

import (
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/cputime"
	"redislocklab/simulations/stacktrace"
)

// Interval is the real time between two checks of a bubble. Most bubbles end before the first.
const Interval = time.Second / 4

// maxBusy is how long a goroutine may be busy while nothing else happens: in real time, and, if it computes, also in
// CPU time, because on a busy machine it may not have run.
const maxBusy = 5 * time.Second

// Watch checks a bubble from outside, because the code in a bubble does not run when not all of its
// goroutines can block.
type Watch struct {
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

// Check returns nil unless the bubble with that number has stalled. Call it once in each Interval.
func (w *Watch) Check(bubble string) *Stall {
	if bubble == "" { // it has not started
		return nil
	}
	all := Goroutines(bubble)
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
		*w = Watch{snapshot: snapshot, cpu: cputime.Used()}
	}
	w.unchanged++
	switch {
	case w.unchanged >= 2 && allBlocked:
		return &Stall{Goroutines: all, AllBlocked: true}
	case time.Duration(w.unchanged)*Interval >= maxBusy:
		return &Stall{Goroutines: all, Computed: cputime.Used()-w.cpu >= maxBusy}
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

// Goroutines returns the goroutines of a bubble. This stops the whole process for a moment.
func Goroutines(bubble string) []stacktrace.Goroutine {
	return slices.DeleteFunc(stacktrace.Parse(stacktrace.Dump()), func(g stacktrace.Goroutine) bool { return g.Bubble != bubble })
}
