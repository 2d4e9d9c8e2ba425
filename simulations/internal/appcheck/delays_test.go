package appcheck

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/faults"
)

// Each program is correct with the default kinds of faults, and fails with one delay.
func TestEachDelayFindsABugOfItsOwn(t *testing.T) {
	slowCommand := func(run *Run) {
		var took time.Duration
		processes(func(ctx context.Context, client *redis.Client) {
			start := time.Now()
			client.Incr(ctx, "n")
			took = time.Since(start)
		})(run)
		if took > time.Second {
			run.Fail("too slow")
		}
	}
	for _, test := range []struct {
		kind     Kinds
		schedule string
		program  func(*Run)
	}{
		{faults.KindLateRequest, "AlAx", overwritesItsOwnValue},
		{faults.KindReadTimeout, "Ao", slowCommand},
		{faults.KindSlowReply, "Az", slowCommand},
		{faults.KindLateSubscription, "Au", missesItsOwnMessage},
	} {
		require.Empty(t, explore(t, test.program, within(0, DefaultBounds().Kinds)).Schedule, test.schedule)
		require.Equal(t, test.schedule, explore(t, test.program, within(0, test.kind)).Schedule)
	}
}

func overwritesItsOwnValue(run *Run) {
	written := false
	processes(func(ctx context.Context, client *redis.Client) {
		client.Set(ctx, "state", "old", 0)
		written = client.Set(ctx, "state", "new", 0).Err() == nil
	})(run)
	if written && run.Redis().Get(context.Background(), "state").Val() != "new" {
		run.Fail("the old value is back")
	}
}

func missesItsOwnMessage(run *Run) {
	missed := false
	processes(func(ctx context.Context, client *redis.Client) {
		subscription := client.Subscribe(ctx, "news")
		defer subscription.Close()
		receivers, err := client.Publish(ctx, "news", "").Result()
		missed = err == nil && receivers == 0
	})(run)
	if missed {
		run.Fail("no receiver")
	}
}
