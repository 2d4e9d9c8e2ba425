package sequences_test

import (
	"context"
	"math"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
)

// retrying makes a number of attempts, and then never returns.
type retrying struct {
	locks.Locker
	client   redis.UniversalClient
	attempts int
	pause    func(attempt int) time.Duration
	beats    bool // it refreshes another key while it hangs
}

func (l retrying) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	for attempt := range l.attempts {
		if acquired, err := l.Locker.TryLock(ctx, ttl); acquired || err != nil {
			return acquired, err
		}
		time.Sleep(l.pause(attempt))
	}
	for l.beats {
		l.client.Set(ctx, "alive", 1, ttl)
		time.Sleep(time.Second)
	}
	select {}
}

func TestTryLockThatRetriesAgainstAWatchdogIsNotJudged(t *testing.T) {
	steady := func(int) time.Duration { return 130 * time.Millisecond }
	doubling := func(attempt int) time.Duration { return 100 * time.Millisecond << attempt }
	endless := retrying{attempts: math.MaxInt, pause: steady}
	for name, test := range map[string]struct {
		lock   retrying
		traits []trait
		broken oracle.Invariant // "": it is not judged
	}{
		"retries":                     {endless, []trait{watchdog}, ""},
		"retries on a hidden key":     {endless, []trait{watchdog, hiddenKey}, ""},
		"backs off":                   {retrying{attempts: 20, pause: doubling}, []trait{watchdog}, ""},
		"hangs":                       {retrying{attempts: 1, pause: steady}, []trait{watchdog}, oracle.Sound},
		"hangs after a few retries":   {retrying{attempts: 10, pause: steady}, []trait{watchdog}, oracle.Sound},
		"hangs beside a heartbeat":    {retrying{attempts: 1, pause: steady, beats: true}, []trait{watchdog}, oracle.Sound},
		"waits for a leaked watchdog": {endless, []trait{watchdog, stopsAfterRelease}, oracle.Sound},
		"has another bug":             {endless, []trait{watchdog, stopOfPackage}, oracle.Exclusion},
	} {
		t.Run(name, func(t *testing.T) {
			process := func(int) locks.Subject {
				plain := subjectWith(test.traits...)
				return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
					lock := test.lock
					lock.Locker, lock.client = plain.New(client, name), client
					return lock
				}}
			}
			subject := process(0)
			subject.As = process
			bounds := sequences.Bounds{Length: 2, Faults: 1, OneObject: true}
			if test.broken == oracle.Exclusion {
				testlevel.Long(t)
				bounds = sequences.Bounds{Length: 3}
			}
			found := sequences.Explore(t, subject, bounds, nil)
			if test.broken != "" {
				found.Require(t, verdict.Broken, test.broken)
				return
			}
			found.Require(t, verdict.NotJudged, "")
			require.Equal(t, cause.TryLockWaits, found.Cause)
		})
	}
}
