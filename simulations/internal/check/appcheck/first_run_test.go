package appcheck

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

// restarting returns a program whose first run teaches a fact, namely that its process has a deadline, so the search restarts.
func restarting(work func(context.Context, *redis.Client), check func(*Run)) Program {
	return func(run *Run) {
		processes(func(ctx context.Context, client *redis.Client) {
			ctx, cancel := context.WithTimeout(ctx, time.Minute)
			defer cancel()
			client.Incr(ctx, "visits")
			work(ctx, client)
		})(run)
		check(run)
	}
}

func TestDataThatOutlivesTheFirstRunIsRefused(t *testing.T) {
	for _, stock := range []int{1, 2} {
		_, err := Explore(t, restarting(func(ctx context.Context, _ *redis.Client) {
			if stock > 0 {
				Step(ctx, "sell")
				stock--
			}
		}, func(*Run) {}), DefaultBounds())
		require.ErrorContains(t, err, "outlives a run")
	}

	sold := 0
	_, err := Explore(t, restarting(func(context.Context, *redis.Client) { sold++ }, func(run *Run) {
		if sold > 1 {
			run.Fail("oversold")
		}
	}), DefaultBounds())
	require.ErrorContains(t, err, "outlives a run")
}

func TestInitializationInTheFirstRunIsAccepted(t *testing.T) {
	for name, initialize := range map[string]func(context.Context, *redis.Client){
		"a script": func(ctx context.Context, client *redis.Client) { client.ScriptLoad(ctx, "return 1") },
		"a step":   func(ctx context.Context, _ *redis.Client) { Step(ctx, "connect") },
		"a sleep":  func(context.Context, *redis.Client) { time.Sleep(time.Millisecond) },
	} {
		var once sync.Once
		result, err := Explore(t, restarting(func(ctx context.Context, client *redis.Client) {
			once.Do(func() { initialize(ctx, client) })
		}, func(*Run) {}), DefaultBounds())
		require.NoError(t, err, name)
		require.Empty(t, result.Failure, name)
	}
}

func TestLoadingAScriptOnceNeedsNoSyncOnce(t *testing.T) {
	loaded := false
	_, err := Explore(t, restarting(func(ctx context.Context, client *redis.Client) {
		if !loaded {
			loaded = client.ScriptLoad(ctx, "return 1").Err() == nil
		}
	}, func(*Run) {}), DefaultBounds())
	require.NoError(t, err)
}
