package endtoend

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"example.com/shop/renewal"
	"example.com/shop/service"
	"redislocklab/simulations/locktest"
)

func TestOtherPackage(t *testing.T) {
	locktest.Explore(t, func(run *locktest.Run) {
		run.Process(func(ctx context.Context, client *redis.Client) {
			service.Refund(ctx, client)
			idle := func(context.Context) error { return nil }
			renewal.WithLock(ctx, client, "test", time.Minute, 0, idle) // lock.lua lock:{test}, unlock.lua lock:{test}
		})
		run.Wait()
		run.Errorf("this failure prints the timeline")
	})
}
