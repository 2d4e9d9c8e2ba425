package search

import (
	"runtime/debug"
	"sync"
)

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
