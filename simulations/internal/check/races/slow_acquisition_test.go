package races_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// The condition is the limit that package userlock documents.
func TestFirstTimerThatCountsFromTheReply(t *testing.T) {
	for _, d := range timings() {
		d.firstFromReply = true
		renewsAtOnce := d.pace == afterSend && d.period <= 100/3
		caught := d.margin <= 100/6 && !renewsAtOnce
		d.require(t, verdicts{"slow-acquisition": brokenIf(caught), "renewal-hangs": verdict.Holds})
	}
}

// wary is a keeper that calls refuse if its acquisition takes more than a tenth of the TTL.
type wary struct {
	*keeper
	refuse func(context.Context, *keeper) (bool, error)
}

func (w wary) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	sent := time.Now()
	acquired, err := w.keeper.TryLock(ctx, ttl)
	if acquired && time.Since(sent) > ttl/10 {
		w.cancel()
		return w.refuse(ctx, w.keeper)
	}
	return acquired, err
}

func TestLockMayRefuseASlowAcquisition(t *testing.T) {
	errSlow := errors.New("too slow")
	for name, refuse := range map[string]func(context.Context, *keeper) (bool, error){
		"false":                  func(context.Context, *keeper) (bool, error) { return false, nil },
		"an error":               func(context.Context, *keeper) (bool, error) { return false, errSlow },
		"a cancelled context":    func(context.Context, *keeper) (bool, error) { return true, nil },
		"a release and false":    func(ctx context.Context, k *keeper) (bool, error) { return false, k.Unlock(ctx) },
		"a release and an error": func(ctx context.Context, k *keeper) (bool, error) { return false, errors.Join(errSlow, k.Unlock(ctx)) },
	} {
		t.Run(name, func(t *testing.T) {
			report := playWithWatchdog(t, "slow-acquisition", locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
				return wary{keeperWith("a separate timer").New(client, name).(*keeper), refuse}
			}})
			report.Require(t, verdict.NotOffered, oracle.Told)
			require.Contains(t, report.Reason, "gives up on a slow acquisition")
		})
	}
}

func TestShortTTLIsTheReasonToSkipSlowAcquisition(t *testing.T) {
	subject := keeperWith("a minimum TTL")
	require.Equal(t, playWithWatchdog(t, "slow-renewal", subject).Reason, playWithWatchdog(t, "slow-acquisition", subject).Reason)
}
