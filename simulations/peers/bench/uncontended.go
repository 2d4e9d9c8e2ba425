package bench

import (
	"context"
	"math/rand/v2"
	"testing"
	"time"

	"redislocklab/simulations/locks"
)

// alone is the cost of Lock and Unlock without contention.
type alone struct {
	name        string
	ratio       spread // relative to the floor in the same round
	micros      spread
	allocations float64
	traffic     traffic // of all rounds
	pairs       float64
}

// uncontended measures all contestants in several rounds. In each round, every contestant locks and unlocks as often as pairs
// says. The order is random.
func uncontended(t *testing.T, all []contestant, addrs []string, rounds, pairs int) (table []alone) {
	locks, processes, before := make([]locks.Locker, len(all)), make([]*process, len(all)), make([]traffic, len(all))
	seconds := make([][]float64, len(all))
	for i, c := range all {
		processes[i] = &process{wire: &wire{}, addrs: addrs}
		defer processes[i].end()
		locks[i] = c.new(processes[i], "alone-"+c.name)
		lockAndUnlock(t.Context(), t, locks[i], lease, 50) // opens the connections, and loads the scripts
		before[i] = processes[i].wire.snapshot()
	}
	for range rounds {
		for _, i := range rand.Perm(len(all)) {
			start := time.Now()
			lockAndUnlock(t.Context(), t, locks[i], lease, pairs)
			seconds[i] = append(seconds[i], time.Since(start).Seconds())
		}
	}
	for i, c := range all {
		a := alone{name: c.name, traffic: processes[i].wire.snapshot().since(before[i]), pairs: float64(rounds * pairs)}
		var ratios, micros []float64
		for round, duration := range seconds[i] {
			ratios = append(ratios, duration/seconds[0][round])
			micros = append(micros, duration*1e6/float64(pairs))
		}
		a.ratio, a.micros = spreadOf(ratios), spreadOf(micros)
		ctx, cancel := context.WithCancel(t.Context())
		a.allocations = testing.AllocsPerRun(100, func() { lockAndUnlock(ctx, t, locks[i], lease, 1) })
		cancel()
		table = append(table, a)
	}
	return table
}

func lockAndUnlock(ctx context.Context, t *testing.T, lock locks.Locker, ttl time.Duration, times int) {
	for range times {
		if taken, err := lock.TryLock(ctx, ttl); !taken || err != nil {
			t.Fatalf("%T: TryLock must acquire the free lock, but returns %v, %v", lock, taken, err)
		}
		if err := lock.Unlock(ctx); err != nil {
			t.Fatal(err)
		}
	}
}

const lease = 6 * time.Second
