package shop

import (
	"context"
	"testing"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/locktest"
)

type database struct{}

func (database) save(ctx context.Context) error {
	locktest.Step(ctx, "save order") // save order
	return nil
}

func TestSamePackage(t *testing.T) {
	locktest.Explore(t, func(run *locktest.Run) {
		run.Process(func(ctx context.Context, client *redis.Client) {
			InSamePackage(ctx, client, database{}.save)
			New(client, "stolen").Steal(ctx)
		})
		run.Wait()
		run.Errorf("this failure prints the timeline")
	})
}
