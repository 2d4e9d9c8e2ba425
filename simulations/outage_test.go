package simulations_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/locks"
)

// These tests run the renewing locks through an outage in which Redis keeps the
// key but fails every command.

const (
	outageTTL = 30 * time.Second
	percent   = outageTTL / 100
)

// An outage records the scripts that a holder sends. All times count from the
// acquisition.
type outage struct {
	from, to time.Duration
	failsIn  time.Duration // how long a command takes to fail

	acquired time.Time
	mu       sync.Mutex
	sent     []time.Duration
}

// hold acquires the lock and returns its context. The outage then begins and
// ends by itself.
func (o *outage) hold(t *testing.T, p process) context.Context {
	o.acquired = time.Now()
	require.True(t, contract.Takes(t, p, outageTTL))
	p.client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		if cmds[0].Name() != "evalsha" {
			return send(ctx, cmds)
		}
		now := o.now()
		o.mu.Lock()
		o.sent = append(o.sent, now)
		o.mu.Unlock()
		if now < o.from || now >= o.to {
			return send(ctx, cmds)
		}
		time.Sleep(o.failsIn)
		return clienthook.Fail(cmds, contract.ErrCut)
	}))
	return p.Locker.(locks.LossNotifier).Context()
}

func (o *outage) now() time.Duration { return time.Since(o.acquired) }

// sentSince returns the times of the scripts that were sent at or after start.
func (o *outage) sentSince(start time.Duration) []time.Duration {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(o.sent), func(at time.Duration) bool { return at < start })
}

// leaseBefore returns when the last lease before an outage began.
func leaseBefore(from time.Duration) time.Duration { return from.Truncate(outageTTL / 3) }

// outageStarts has times just before, just after and between the renewals.
var outageStarts = []time.Duration{percent, 20 * percent, 33 * percent, 34 * percent, 66 * percent, 67 * percent, 150 * percent}

func TestHolderSurvivesAnOutage(t *testing.T) {
	for _, from := range outageStarts {
		for _, left := range []time.Duration{60, 34, 33, 30, 25, 17, 11, 10} {
			for _, failsIn := range []time.Duration{0, 2 * percent} {
				to := leaseBefore(from) + outageTTL - left*percent
				withEachLock(t, renewingLocks, fmt.Sprint(from, "-", to, "/", failsIn), func(t *testing.T, p process) {
					o := &outage{from: from, to: to, failsIn: failsIn}
					held := o.hold(t, p)
					time.Sleep(to + outageTTL + percent/3)
					require.NoError(t, held.Err())
					require.Positive(t, p.observer.PTTL(t.Context(), orderKey).Val())

					afterwards := o.sentSince(to)
					require.GreaterOrEqual(t, len(afterwards), 3)
					for i := range afterwards[1:] {
						require.Equal(t, outageTTL/3, afterwards[i+1]-afterwards[i], "the retries end with the first success")
					}
					require.NoError(t, p.Unlock(t.Context()))
				})
			}
		}
	}
}

func TestOutageOutlastsTheLease(t *testing.T) {
	for _, from := range outageStarts {
		withEachLock(t, renewingLocks, from, func(t *testing.T, p process) {
			o := &outage{from: from, to: from + outageTTL}
			<-o.hold(t, p).Done()
			told := o.now()
			require.InDelta(t, leaseBefore(from)+99*percent, told, float64(2*time.Millisecond))

			failed := o.sentSince(from)
			require.LessOrEqual(t, len(failed), 20)
			require.Equal(t, outageTTL/3, failed[1]-failed[0], "no early retry while a regular renewal is in time")
			time.Sleep(2 * outageTTL)
			require.Empty(t, o.sentSince(told), "a lost lock is not renewed")
			require.ErrorContains(t, p.Unlock(t.Context()), "lost")
		})
	}
}

func TestUnlockEndsTheRetries(t *testing.T) {
	for _, failsIn := range []time.Duration{0, 2 * percent} {
		for _, unlockAt := range []time.Duration{67, 69, 71, 95} {
			withEachLock(t, renewingLocks, fmt.Sprint(unlockAt, "/", failsIn), func(t *testing.T, p process) {
				o := &outage{to: outageTTL, failsIn: failsIn}
				o.hold(t, p)
				time.Sleep(unlockAt * percent)
				require.ErrorIs(t, p.Unlock(t.Context()), contract.ErrCut)
				time.Sleep(2 * outageTTL)
				require.Len(t, o.sentSince(unlockAt*percent), 1, "only the release")
			})
		}
	}
}
