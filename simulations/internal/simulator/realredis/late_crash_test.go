package realredis

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// The clock makes up for a late crash by shortening the next wait. That must neither excuse a lease that is too long nor
// blame a correct one. The real clock runs in a bubble here, so that each delay is exact.
func TestVerdictDoesNotDependOnHowLateTheHolderCrashes(t *testing.T) {
	const lease = 2 * time.Second
	for name, test := range map[string]struct {
		lasts time.Duration // 0: the key never expires
		wait  time.Duration // from the acquisition to the planned crash
		want  verdict.Verdict
	}{
		"a correct lease":        {lease, 2 * time.Second, verdict.Holds},
		"a correct, fresh lease": {lease, 0, verdict.Holds},
		"a double lease":         {2 * lease, 2 * time.Second, verdict.Broken},
		"no lease":               {0, 2 * time.Second, verdict.Broken},
	} {
		for _, late := range []time.Duration{0, time.Millisecond, tolerance / 2, tolerance, 2 * tolerance} {
			race := world.Scenario{About: oracle.BoundedWait, Waits: true, Story: func(w *world.World) {
				w.A.TryLock(world.TTL)
				w.B.Lock(world.TTL, time.Minute)
				w.Advance(test.wait)
				time.Sleep(late)
				w.A.Kill()
				w.Advance(world.TTL)
				w.MustOwn(w.B)
			}}
			t.Run(fmt.Sprint(name, ", late by ", late), func(t *testing.T) {
				report := playInBubble(t, race, pollingLock(test.lasts), lease)
				require.Equal(t, test.want, report.Verdict, "%s", report.Violation)
				if test.want == verdict.Broken {
					require.Equal(t, oracle.NoOrphan, report.Violation.Invariant)
				}
			})
		}
	}
}

// pollingLock returns a lock whose waiter polls, and whose lease has this length whatever the TTL is.
func pollingLock(lasts time.Duration) locks.Subject {
	return toy.Locker{
		Take: func(ctx context.Context, l *toy.Locker, _ time.Duration) (bool, error) {
			return l.Client.SetNX(ctx, l.Key, l.Token, lasts).Result()
		},
		Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
			for ; ; time.Sleep(2 * time.Millisecond) {
				if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
					return err
				}
			}
		},
	}.Subject()
}

// playInBubble plays a race with the clock of Play, but on a simulated server and in a bubble's time.
func playInBubble(t *testing.T, race world.Scenario, subject locks.Subject, lease time.Duration) verdict.Report {
	return verdict.RunRace(race, func(run func(*world.World)) {
		synctest.Test(t, func(t *testing.T) {
			w := world.New(t, &realTime{lease: lease}, []world.Redis{embedded.New()}, subject, "order", 3, race.About)
			defer time.Sleep(5 * time.Second) // lets the background goroutines of go-redis end
			defer w.Close()
			run(w)
		})
	})
}
