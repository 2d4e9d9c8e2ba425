package bench

import (
	"fmt"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locks"
)

// held is the cost of a lock that is held.
type held struct {
	name       string
	renews     bool
	commands   float64 // per second, for a thousand locks
	goroutines float64 // for each lock
	kilobytes  float64 // for each lock: heap and stacks
}

// renewals measures one process that holds many locks for one lease.
func renewals(t *testing.T, all []contestant, addrs []string, many int, lease time.Duration) (table []held) {
	renewalsOf(t, all[0], addrs, many, lease) // warm-up, which is not part of the result
	for _, c := range all[1:] {
		if !c.fromArticle {
			table = append(table, renewalsOf(t, c, addrs, many, lease))
		}
	}
	return table
}

func renewalsOf(t *testing.T, c contestant, addrs []string, many int, lease time.Duration) held {
	p := &process{wire: &wire{}, addrs: addrs}
	defer p.end()
	lockAndUnlock(t.Context(), t, c.new(p, "first-"+c.name), lease, 1) // opens the connections
	var locks []locks.Locker
	for i := range many {
		locks = append(locks, c.new(p, fmt.Sprintf("held-%s-%d", c.name, i)))
	}
	goroutines, bytes := runtime.NumGoroutine(), memory()
	for _, lock := range locks {
		taken, err := lock.TryLock(t.Context(), lease)
		require.NoError(t, err)
		require.True(t, taken)
	}
	result := held{name: c.name, renews: c.renews}
	if c.renews {
		before := p.wire.snapshot()
		time.Sleep(lease)
		result.commands = float64(p.wire.snapshot().since(before).commands) / lease.Seconds() * 1000 / float64(many)
		time.Sleep(lease / 6) // between two renewals; a watchdog may have no goroutine before the first one
	}
	result.goroutines = max(0, float64(runtime.NumGoroutine()-goroutines)) / float64(many)
	result.kilobytes = max(0, memory()-bytes) / float64(many) / 1024
	for _, lock := range locks {
		require.NoError(t, lock.Unlock(t.Context()))
	}
	return result
}

func memory() float64 {
	runtime.GC()
	runtime.GC() // a sync.Pool is only emptied by the second one
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return float64(stats.HeapAlloc + stats.StackInuse)
}
