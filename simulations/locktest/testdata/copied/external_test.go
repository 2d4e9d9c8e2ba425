package shop_test

import (
	"context"
	"testing"

	"github.com/redis/go-redis/v9"

	"example.com/shop"
	"redislocklab/simulations/locktest"
)

func TestSubpackages(t *testing.T) {
	locktest.Explore(t, func(run *locktest.Run) {
		run.Process(func(ctx context.Context, client *redis.Client) {
			shop.InSubpackage(ctx, client)
			shop.WithOwnHelper(ctx, client)
		})
		run.Wait()
		run.Errorf("this failure prints the timeline")
	})
}
