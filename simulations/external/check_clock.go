package external

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/locks"
)

// CheckClock ends this process if the timestamps that the program has sent affect its lock, which then needs real time.
// Otherwise, the lock can be simulated with them. Call it after CheckTry.
func (p *Program) CheckClock() {
	if p.dependsOnClock() {
		p.clock.refuseSimulation()
	}
}

// dependsOnClock reports whether the lock behaves differently if the clock of one process is behind, or if both have the
// timestamps of the simulation.
func (p *Program) dependsOnClock() bool {
	if !p.clock.use().sent {
		return false
	}
	usual := p.behaviour("clock 0", [2]shift{unchanged, unchanged})
	for i, shifts := range [][2]shift{{weekAgo, unchanged}, {unchanged, weekAgo}, {reproducible, reproducible}} {
		if !slices.Equal(usual, p.behaviour(fmt.Sprint("clock ", i+1), shifts)) {
			return true
		}
	}
	p.clock.setHarmless()
	return false
}

// behaviour lets two processes use the lock on an empty server, in the situations in which a lock may consult a timestamp.
// It returns the result of each call, with the TTLs of the keys after it.
func (p *Program) behaviour(name string, shifts [2]shift) (results []string) {
	const lease = 10 * time.Second
	locks.WithRedis(func(connect func() redis.UniversalClient) {
		ctx, observer := context.Background(), connect()
		create := func(number int) locks.Locker {
			lock := p.RealTime().As(number).New(connect(), name)
			p.inRealTime[number].shifted.set(shifts[number])
			return lock
		}
		record := func(acquired bool, err error) {
			var ttls []time.Duration
			for _, key := range observer.Keys(ctx, "*").Val() {
				ttls = append(ttls, observer.PTTL(ctx, key).Val().Round(lease))
			}
			slices.Sort(ttls)
			results = append(results, fmt.Sprint(acquired, err == nil, ttls))
		}
		forEachKey := func(command string) {
			for _, key := range observer.Keys(ctx, "*").Val() {
				observer.Do(ctx, command, key)
			}
		}

		a, b := create(0), create(1)
		record(a.TryLock(ctx, lease))
		forEachKey("del") // the lease ends
		record(b.TryLock(ctx, lease))
		record(false, a.Unlock(ctx))
		record(a.TryLock(ctx, lease))
		forEachKey("persist") // only a timestamp could end this lease
		record(a.TryLock(ctx, lease))
		record(false, b.Unlock(ctx))
		record(b.TryLock(ctx, lease)) // the other process may still be in a queue
		record(false, b.Unlock(ctx))
		_ = a.Unlock(ctx)
	})
	return results
}
