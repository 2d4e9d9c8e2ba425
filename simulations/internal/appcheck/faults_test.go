package appcheck

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

// Each outcome is the counter in Redis, and what the process has seen.
func TestOutcomesOfEachKind(t *testing.T) {
	const healthy = "2: ok ok deferred"
	for kinds, want := range map[Kinds][]string{
		Crash:       {healthy, ":", "1:", "1: ok", "2: ok", "2: ok ok"},
		LostRequest: {healthy, "1: error ok deferred", "1: ok error deferred"},
		LostReply:   {healthy, "2: error ok deferred", "2: ok error deferred"},
		Pause:       {healthy},
		Failover:    {healthy, "1: ok ok deferred", ": ok ok deferred"},
	} {
		outcomes := map[string]bool{}
		explore(t, func(run *Run) {
			seen := ""
			run.Redis().Set(context.Background(), "setup", "kept", 0)
			processes(func(ctx context.Context, client *redis.Client) {
				defer func() {
					Step(context.Background(), "roll back")
					seen += " deferred"
				}()
				for range 2 {
					if client.Incr(ctx, "n").Err() == nil {
						seen += " ok"
					} else {
						seen += " error"
					}
				}
			})(run)
			require.Equal(t, "kept", run.Redis().Get(context.Background(), "setup").Val())
			outcomes[fmt.Sprint(run.Redis().Get(context.Background(), "n").Val(), ":", seen)] = true
		}, within(0, kinds))
		require.ElementsMatch(t, want, slices.Collect(maps.Keys(outcomes)), kinds)
	}
}

func TestCrashSkipsDeferredUnlock(t *testing.T) {
	result := explore(t, func(run *Run) {
		lastTicket(1, withStage5(sell))(run)
		if run.Redis().Exists(context.Background(), "lock:{ticket}").Val() == 1 {
			run.Fail("still locked")
		}
	}, within(0, Crash))
	require.Equal(t, "Ak", result.Schedule)
}

// No fault breaks a correct handler, and none leaves a goroutine of the lock behind.
func TestCorrectHandlerSurvivesEveryFault(t *testing.T) {
	e := &exploration{t: t, program: lastTicket(2, withToken(true)), bounds: within(0, DefaultBounds().Kinds)}
	require.NoError(t, e.search())
	require.Nil(t, e.simplest)
	require.False(t, e.result.Stopped)
	require.Zero(t, e.leaking)
}
