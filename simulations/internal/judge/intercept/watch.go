package intercept

import (
	"os"
	"runtime"
	"runtime/metrics"
	"strings"
	"sync/atomic"
	"time"

	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/simulator/stall"
)

// UsualPatience is the longest CPU time without progress. One rule, one race, and one run of an exploration each
// take some milliseconds.
const UsualPatience = 5 * time.Second

// Heart counts the progress of the judge.
var Heart atomic.Int64

// The watch must start before the lock's package is initialized, because its init function may never
// return. The package imports this one, so this init function runs first.
func init() {
	if patience, err := time.ParseDuration(os.Getenv(PatienceVariable)); err == nil {
		go watch(patience)
	}
}

// PatienceVariable is the environment variable that starts the watch, with the longest CPU time without progress.
const PatienceVariable = "JUDGE_PATIENCE"

// The watch ends a process with one of these reasons, and reports the stacks of its goroutines.
const (
	StuckLine  = "workshop: no progress"
	MemoryLine = "workshop: no memory"
)

var reasons = map[childreport.Kind]string{childreport.Stuck: StuckLine, childreport.OutOfMemory: MemoryLine}

const (
	watchInterval = 50 * time.Millisecond
	maxGrowth     = 1 << 30 // bytes of the heap without progress
	idleFactor    = 3       // a process that waits may do so for longer than one that computes
)

// watch ends the process if it makes no progress or uses too much memory. It runs outside of all bubbles, whose
// clocks do not advance during an endless loop.
func watch(patience time.Duration) {
	w := watcher{patience: patience}
	for range time.Tick(watchInterval) {
		if kind := w.check(look()); kind != "" {
			childreport.End(childreport.Ending{Kind: kind, Reason: reasons[kind], Stacks: stacks()})
		}
	}
}

// sight is what the watch sees of the process.
type sight struct {
	heart  int64
	cpu    time.Duration
	heap   uint64      // bytes that are in use, without garbage
	idle   bool        // every goroutine waits
	inLock func() bool // whether code of the lock is running; this takes some time
}

func look() sight {
	samples := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/sched/goroutines/running:goroutines"}, {Name: "/sched/goroutines/runnable:goroutines"}}
	metrics.Read(samples)
	active := samples[1].Value.Uint64() + samples[2].Value.Uint64()
	return sight{heart: Heart.Load(), cpu: stall.CPUTime(), heap: samples[0].Value.Uint64(), idle: active <= 1, inLock: lockRuns} // the watch is active
}

// watcher decides when there is no progress. It measures CPU time, because real time also passes while other programs
// use the processor. Only a process that waits for something outside of it is measured in real time, by counting looks,
// because a laptop may sleep.
type watcher struct {
	patience time.Duration
	last     sight // at the last progress
	idle     int   // consecutive looks at a process that waits
}

// check returns why the process must end, or "".
func (w *watcher) check(now sight) (kind childreport.Kind) {
	if now.heart != w.last.heart || w.last.inLock == nil {
		w.last, w.idle = now, 0
		return ""
	}
	w.idle++
	if !now.idle {
		w.idle = 0
	}
	switch {
	case time.Duration(w.idle)*watchInterval > idleFactor*w.patience:
		return childreport.Stuck
	case now.heap > w.last.heap+maxGrowth && now.inLock():
		return childreport.OutOfMemory
	case now.cpu > w.last.cpu+w.patience && now.inLock(): // the judge itself may compute for longer
		return childreport.Stuck
	}
	return ""
}

// lockRuns reports whether a goroutine that does not wait executes code of the lock.
func lockRuns() bool {
	for stack := range strings.SplitSeq(stacks(), "\n\n") {
		state, _, _ := strings.Cut(stack, "\n")
		inLock := strings.Contains(stack, "\n"+stacktrace.JudgedModule+"/") || strings.Contains(stack, "created by "+stacktrace.JudgedModule+"/")
		if inLock && strings.Contains(state, "[run") { // running, runnable
			return true
		}
	}
	return false
}

// stacks returns at most 1 MB of stacks, because the parent process keeps only the end of long output, and needs the
// line above them.
func stacks() string {
	text := make([]byte, 1<<20)
	return string(text[:runtime.Stack(text, true)])
}
