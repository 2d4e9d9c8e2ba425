package owncode

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locktest"
	renewal "redislocklab/stage5_renewal"
)

// withBoth locks two different accounts and then calls work.
func withBoth(
	ctx context.Context, client *redis.Client, from, to string,
	work func(context.Context) error,
) error {
	const ttl, wait = 10 * time.Second, 3 * time.Second
	first, second := min(from, to), max(from, to) // sort the names
	return renewal.WithLock(ctx, client, first, ttl, wait,
		func(ctx context.Context) error {
			return renewal.WithLock(ctx, client, second, ttl, wait, work)
		})
}

func TestOppositeTransfers(t *testing.T) {
	locktest.Explore(t, func(run *locktest.Run) {
		done := 0
		transfer := func(context.Context) error { done++; return nil }
		var errA, errB error
		run.Process(func(ctx context.Context, client *redis.Client) {
			errA = withBoth(ctx, client, "x", "y", transfer)
		})
		run.Process(func(ctx context.Context, client *redis.Client) {
			errB = withBoth(ctx, client, "y", "x", transfer)
		})
		run.Wait()
		require.NoError(run, errors.Join(errA, errB))
		require.Equal(run, 2, done)
	}, locktest.MaxPause(time.Second))
}
