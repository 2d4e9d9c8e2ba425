package appcheck

import (
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"

	"redislocklab/simulations/internal/sim"
)

// rank orders the steps that look the same and arrive together, so that "A2" is the same goroutine in every run. The
// goroutine of the step calls it. Its code counts first, and then the age of its parent and its own age, as far as
// their numbers show it. That takes time, so it begins when a run has had such steps.
func (x *execution) rank(s *sim.Step) []uint64 {
	rank := []uint64{uint64(sim.MaxProcesses - s.Process.Index)}
	if !x.precautions.ranked || !s.Schedulable {
		return rank
	}
	var callers [64]uintptr
	for _, caller := range callers[:runtime.Callers(0, callers[:])] {
		rank = append(rank, uint64(caller))
	}
	own, parent := goroutineAndParent()
	for _, text := range []string{parent, own} {
		number, _ := strconv.ParseUint(text, 10, 64)
		rank = append(rank, number)
	}
	return rank
}

// goroutineAndParent returns the numbers of the calling goroutine, and of the one that has started it.
func goroutineAndParent() (own, parent string) {
	stack := string(debug.Stack())
	_, parent, _ = strings.Cut(stack, " in goroutine ")
	parent, _, _ = strings.Cut(parent, "\n")
	return goroutineIn(stack), parent
}
