package docgen

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/report"
	lua "redislocklab/stage3_lua"
)

// sleeper is the problem of lesson 4. It behaves like the starter of exercise 4, which a lesson cannot import, because
// the reader changes it.
var sleeper = locks.Subject{Name: "exercise4", New: func(client redis.UniversalClient, name string) locks.Locker {
	return sleepingLock{lua.New(client, name), client, locks.Subject{}.KeyOf(name)}
}}

// sleepingLock is stage 3 with a waiter that no release wakes.
type sleepingLock struct {
	locks.Locker
	client redis.UniversalClient
	key    string
}

// Lock sleeps until the lease of the holder has ended, and then tries again.
func (l sleepingLock) Lock(ctx context.Context, ttl time.Duration) error {
	for {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		left, err := l.client.PTTL(ctx, l.key).Result()
		if err != nil {
			return err
		}
		select {
		case <-time.After(max(left, time.Millisecond)):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// playOnSleeper is Generator.Play for that lock.
func (g *Generator) playOnSleeper(race, _ string) (report.Run, error) {
	scenario, err := simulations.FindScenario(race, simulations.Scenarios())
	if err != nil {
		return report.Run{}, err
	}
	return report.OfRace(scenario, sleeper, simulations.Play(g.T, scenario, sleeper)), nil
}
