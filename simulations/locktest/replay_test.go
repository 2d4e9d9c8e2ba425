package locktest

import (
	"context"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

// recordsOrder has two processes with two steps each, and adds the order of each run's steps to seen.
func recordsOrder(seen map[string]bool) func(*Run) {
	return func(run *Run) {
		order := ""
		for _, name := range []string{"A", "B"} {
			run.Process(func(ctx context.Context, _ *redis.Client) {
				for range 2 {
					Step(ctx, "write")
					order += name
				}
			})
		}
		run.Wait()
		seen[order] = true
	}
}

func TestReplayExecutesOnlyItsSchedule(t *testing.T) {
	for _, schedule := range []string{"AABB", "ABAB", "BAAB"} {
		seen := map[string]bool{}
		Explore(t, recordsOrder(seen), Replay(schedule), Preemptions(0)) // the option would exclude the last two
		require.Equal(t, map[string]bool{schedule: true}, seen)
	}
}
