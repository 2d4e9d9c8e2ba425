package search

import "sync"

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
