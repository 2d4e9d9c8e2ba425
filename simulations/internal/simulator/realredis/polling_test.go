//go:build unix && long

package realredis_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/toy"
)

// This waiter never rests for as long as the clock needs to see that all processes are blocked.
func TestWaiterThatPollsOftenGetsAVerdict(t *testing.T) {
	server, race := asRedis(realredis.Start(t)), findRace(t, "holder-crash")
	for want, lasts := range map[verdict.Verdict]time.Duration{verdict.Holds: 1, verdict.Broken: 2} {
		t.Run(string(want), func(t *testing.T) {
			lock := toy.Locker{Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
				for ; ; time.Sleep(2 * time.Millisecond) {
					if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
						return err
					}
				}
			}}
			lock.Take = func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
				return l.Client.SetNX(ctx, l.Key, l.Token, lasts*ttl).Result() // a longer lease keeps the waiter out
			}
			report := playInTime(t, race, lock.Subject(), 2*lease, server)
			require.Equal(t, want, report.Verdict, "%s", report.Violation)
			require.NotEqual(t, oracle.Sound, report.Violation.Invariant, "%s", report.Violation)
		})
	}
}
