package search

import (
	"runtime/debug"
	"sync"
	"sync/atomic"
)

// InParallel calls run for 0 to n-1 in several goroutines. It returns false if a call has ended its goroutine, as a
// failed test does. The workers are no subtests, which go test -run could exclude.
func InParallel(workers, n int, run func(i int)) (complete bool) {
	var next, returned atomic.Int64
	var group sync.WaitGroup
	for range min(workers, n) {
		group.Go(func() {
			for i := int(next.Add(1)) - 1; i < n; i = int(next.Add(1)) - 1 {
				run(i)
				returned.Add(1)
			}
		})
	}
	group.Wait()
	return int(returned.Load()) == n
}

// Runs produce much garbage, and at first a search keeps little. Then the garbage collector can run less often.
const (
	smallHeap  = 400 << 20 // bytes
	manyStates = 150_000   // take half of that; with less room, the collector would run most of the time
)

// tuning has the settings of the process from before the first of the searches that are running.
var tuning struct {
	sync.Mutex
	searches  int
	limit     int64
	gcPercent int
}

// TuneMemory changes the settings of the garbage collector until restore is called. Searches may overlap: the last one
// that ends restores the settings.
func TuneMemory() (restore func()) {
	tuning.Lock()
	defer tuning.Unlock()
	tuning.searches++
	if tuning.searches == 1 {
		tuning.limit, tuning.gcPercent = debug.SetMemoryLimit(-1), debug.SetGCPercent(400)
		debug.SetMemoryLimit(min(smallHeap, tuning.limit))
	}
	return func() {
		tuning.Lock()
		defer tuning.Unlock()
		tuning.searches--
		if tuning.searches == 0 {
			debug.SetMemoryLimit(tuning.limit)
			debug.SetGCPercent(tuning.gcPercent)
		}
	}
}

// AllowStates lifts the memory limit of TuneMemory if so many states need that.
func AllowStates(states int) {
	tuning.Lock()
	defer tuning.Unlock()
	if states > manyStates && tuning.searches > 0 {
		debug.SetMemoryLimit(tuning.limit)
		debug.SetGCPercent(100)
	}
}

// EnlargeStacks makes new goroutines begin with stacks that are large enough for a call of go-redis, until restore is
// called. Each run starts many goroutines, and growing their stacks would take about a tenth of the processor time
// (runtime.newstack in a profile). Go has no setting for this: it uses the average size at the last garbage collection,
// which some idle goroutines raise. Only the speed depends on it.
func EnlargeStacks() (restore func()) {
	var idle sync.WaitGroup
	stop := make(chan int)
	for range 32 {
		idle.Go(func() { waitWithLargeStack(stop) })
	}
	return func() {
		close(stop)
		idle.Wait()
	}
}

//go:noinline
func waitWithLargeStack(stop <-chan int) byte {
	var frame [14 << 10]byte
	return frame[<-stop] // so that the compiler keeps it
}
