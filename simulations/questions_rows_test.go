package simulations_test

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/embedded"
	renewal "redislocklab/stage5_renewal"
)

// Two processes that change rows of a database, for the common questions in docs/choosing-a-lock.md.

// process holds a lock for each row that it uses, and prints what it does.
type process struct {
	t     *testing.T
	name  string
	since time.Time
	redis redis.UniversalClient
	held  []*renewal.Lock
}

func (p *process) log(format string, args ...any) {
	fmt.Fprintf(p.t.Output(), "%7s  %s %s\n", time.Since(p.since), p.name, fmt.Sprintf(format, args...))
}

// lock waits for the lock of a row, for limit at most, and reports whether it has acquired it.
func (p *process) lock(row string, limit time.Duration) bool {
	ctx, cancel := context.WithTimeout(p.t.Context(), limit)
	defer cancel()
	lock := renewal.New(p.redis, row)
	if err := lock.Lock(ctx, ttl); err != nil {
		p.log("waits for %s in vain", row)
		return false
	}
	p.log("locks %s", row)
	p.held = append(p.held, lock)
	return true
}

func (p *process) unlock() {
	p.log("unlocks") // printed before the other process can acquire the lock
	for _, lock := range p.held {
		require.NoError(p.t, lock.Unlock(p.t.Context()))
	}
}

// runTwo runs work in process A, and a millisecond later in process B.
func runTwo(t *testing.T, title string, work func(p *process)) {
	fmt.Fprintf(t.Output(), "\n%s\n\n", title)
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		var both sync.WaitGroup
		since := time.Now()
		for _, name := range []string{"A", "B"} {
			p := &process{t: t, name: name, since: since, redis: connect()}
			both.Go(func() { work(p) })
			time.Sleep(time.Millisecond)
		}
		both.Wait()
	})
}

// Two processes need the same two rows. If they lock them in different orders, both wait.
func TestTwoLocks(t *testing.T) {
	var done atomic.Int64
	transfer := func(p *process, first, second string, limit time.Duration) {
		p.lock(first, limit)
		time.Sleep(10 * time.Millisecond)
		if p.lock(second, limit) {
			done.Add(1)
		}
		p.unlock()
	}
	runTwo(t, "A locks row 1 first, and B row 2", func(p *process) {
		if p.name == "A" {
			transfer(p, "row 1", "row 2", time.Minute)
		} else {
			transfer(p, "row 2", "row 1", time.Hour)
		}
	})
	require.EqualValues(t, 1, done.Swap(0))
	runTwo(t, "both lock row 1 first", func(p *process) { transfer(p, "row 1", "row 2", time.Minute) })
	require.EqualValues(t, 2, done.Load())
}
