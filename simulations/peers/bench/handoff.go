package bench

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"
)

// handoff is the cost of passing a lock to the next holder, with a constant number of waiters.
type handoff struct {
	name     string
	waiters  int
	p50, p99 float64 // ms, from the call of Unlock to the return of the next holder's Lock
	traffic  traffic // of all processes
	times    float64 // number of acquisitions
	unfair   float64 // the longest wait, divided by the mean wait

	unfinished bool // the longest wait had not ended when the measurement ended
}

const work = 2 * time.Millisecond // of a holder

// handoffs measures all contestants that can wait. For each number of waiters there are several rounds. In each round,
// every contestant runs for the time each, in random order.
func handoffs(t *testing.T, all []contestant, addrs []string, waiters []int, rounds int, each time.Duration) (table []handoff) {
	for _, n := range waiters {
		var groups []*group
		for _, c := range all {
			if c.waits {
				groups = append(groups, newGroup(t, c, addrs, n))
			}
		}
		for range rounds {
			for _, i := range rand.Perm(len(groups)) {
				groups[i].measure(t, each)
			}
		}
		for _, c := range groups {
			table = append(table, c.result())
			c.end()
		}
	}
	return table
}

// waiter is a lock with Lock.
type waiter interface {
	Lock(ctx context.Context, ttl time.Duration) error
	Unlock(ctx context.Context) error
}

// group is a number of processes that use the same lock: one holds it, and the others wait. Each has its own connections.
type group struct {
	name      string
	wire      *wire // of all processes
	processes []*process
	locks     []waiter
	traffic   traffic // during the measurements

	mu           sync.Mutex
	measuring    bool
	acquired     chan struct{} // closed at the next acquisition
	released     time.Time
	handoffs     []float64            // from a release to the next acquisition, in seconds
	waits        []float64            // until an acquisition, in seconds
	waitingSince map[waiter]time.Time // of the current waiters
	unfinished   float64              // the longest wait that had not ended when a measurement ended
}

func newGroup(t *testing.T, c contestant, addrs []string, waiters int) *group {
	g := &group{name: c.name, wire: &wire{}, acquired: make(chan struct{}), waitingSince: map[waiter]time.Time{}}
	for range waiters + 1 {
		p := &process{wire: g.wire, addrs: addrs[:1]}
		lock := c.new(p, fmt.Sprintf("group-%s-%d", c.name, waiters))
		lockAndUnlock(t.Context(), t, lock, lease, 1) // opens the connections
		g.processes, g.locks = append(g.processes, p), append(g.locks, lock.(waiter))
	}
	return g
}

func (g *group) end() {
	for _, p := range g.processes {
		p.end()
	}
}

// measure runs all processes, and measures them after a warm-up.
func (g *group) measure(t *testing.T, each time.Duration) {
	ctx, cancel := context.WithCancel(context.Background())
	g.released = time.Time{}
	var all sync.WaitGroup
	for _, lock := range g.locks {
		all.Go(func() {
			for ctx.Err() == nil {
				if err := g.once(ctx, lock); err != nil && ctx.Err() == nil {
					g.mu.Lock()
					t.Errorf("%s: %v", g.name, err)
					g.mu.Unlock()
				}
			}
		})
	}
	time.Sleep(each / 5)
	before := g.setMeasuring(true)
	time.Sleep(each)
	g.traffic = g.traffic.plus(g.setMeasuring(false).since(before))
	cancel()
	all.Wait()
}

// setMeasuring begins or ends a measurement, and returns the traffic so far.
func (g *group) setMeasuring(measuring bool) traffic {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.measuring = measuring
	for _, since := range g.waitingSince {
		if !measuring {
			g.unfinished = max(g.unfinished, time.Since(since).Seconds())
		}
	}
	return g.wire.snapshot()
}

// once acquires and releases the lock, and returns when another process has acquired it. So the number of waiters is
// constant.
func (g *group) once(ctx context.Context, lock waiter) error {
	g.mu.Lock()
	g.waitingSince[lock] = time.Now()
	g.mu.Unlock()
	err := lock.Lock(ctx, lease)
	next := g.endWait(lock, err == nil)
	if err != nil {
		return err
	}
	time.Sleep(work)
	g.mu.Lock()
	g.released = time.Now()
	g.mu.Unlock()
	err = lock.Unlock(context.Background())
	select {
	case <-next:
	case <-ctx.Done():
	}
	return err
}

// endWait records the end of a wait. The result is closed at the next acquisition; nil: this wait has failed.
func (g *group) endWait(lock waiter, acquired bool) (next <-chan struct{}) {
	g.mu.Lock()
	defer g.mu.Unlock()
	since := g.waitingSince[lock]
	delete(g.waitingSince, lock)
	if !acquired {
		return nil
	}
	if g.measuring && !g.released.IsZero() {
		g.handoffs = append(g.handoffs, time.Since(g.released).Seconds())
		g.waits = append(g.waits, time.Since(since).Seconds())
	}
	close(g.acquired)
	g.acquired = make(chan struct{})
	return g.acquired
}

func (g *group) result() handoff {
	times, longest, sum := float64(len(g.waits)), 0.0, 0.0
	for _, w := range g.waits {
		longest, sum = max(longest, w), sum+w
	}
	return handoff{g.name, len(g.locks) - 1, 1000 * quantile(g.handoffs, 0.5), 1000 * quantile(g.handoffs, 0.99),
		g.traffic, times, max(longest, g.unfinished) / (sum / times), g.unfinished > longest}
}

// spread has the median and the quartiles of many measurements.
type spread struct{ low, median, high float64 }

func spreadOf(values []float64) spread {
	return spread{quantile(values, 0.25), quantile(values, 0.5), quantile(values, 0.75)}
}

// quantile returns the smallest value such that at least the share q of all values is not greater.
func quantile(values []float64, q float64) float64 {
	if len(values) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(values))
	return sorted[max(0, int(math.Ceil(q*float64(len(sorted))))-1)]
}
