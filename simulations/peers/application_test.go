package peers_test

import (
	"context"
	"testing"
	"time"

	"github.com/bsm/redislock"
	"github.com/go-redsync/redsync/v4"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locktest"
)

// Unmodified libraries that retry with a fixed delay keep the stock right, unless a lease ends.
func TestLibrariesInAnApplication(t *testing.T) {
	const ttl, delay = 2 * time.Second, 300 * time.Millisecond
	for name, locked := range map[string]func(context.Context, *redis.Client, func()){
		"redislock": func(ctx context.Context, client *redis.Client, work func()) {
			retry := redislock.LimitRetry(redislock.LinearBackoff(delay), 10)
			if lock, err := redislock.Obtain(ctx, client, "stock", ttl, &redislock.Options{RetryStrategy: retry}); err == nil {
				defer lock.Release(ctx)
				work()
			}
		},
		"redsync": func(ctx context.Context, client *redis.Client, work func()) {
			lock := redsync.New(goredis.NewPool(client)).NewMutex("stock", redsync.WithExpiry(ttl), redsync.WithRetryDelay(delay))
			if lock.LockContext(ctx) == nil {
				defer lock.UnlockContext(ctx)
				work()
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			mostSold := func(options ...locktest.Option) (most int) {
				locktest.Explore(t, func(run *locktest.Run) {
					sold := 0
					for range 2 {
						run.Process(func(ctx context.Context, client *redis.Client) {
							locked(ctx, client, func() {
								locktest.Step(ctx, "read")
								if sold == 0 {
									locktest.Step(ctx, "write")
									sold++
								}
							})
						})
					}
					run.Wait()
					most = max(most, sold)
				}, append(options, locktest.Preemptions(2))...)
				return most
			}
			require.Equal(t, 1, mostSold(locktest.Expiries(0), locktest.Faults(1)))
			require.Equal(t, 2, mostSold(locktest.Expiries(1)))
		})
	}
}
