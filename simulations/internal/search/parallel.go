package search

import (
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
