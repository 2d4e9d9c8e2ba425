package appcheck

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// ring fails only if each of its n processes takes its first key before any takes its second one.
func ring(n, reads int) Program {
	return func(run *Run) {
		taken, refused := make([]bool, n), 0
		for i := range n {
			run.Process(func(ctx context.Context, client *redis.Client) {
				takesSteps(reads)(ctx, client)
				Step(ctx, "take the first")
				taken[i] = true
				Step(ctx, "take the second")
				if taken[(i+1)%n] {
					refused++
					return
				}
				taken[i] = false
				takesSteps(10)(ctx, client)
			})
		}
		if run.Wait(); refused == n {
			run.Fail("deadlock")
		}
	}
}

func TestRequestsThatArriveTogetherAreTriedEarly(t *testing.T) {
	searching := DefaultBounds()
	searching.AddsRandomRuns, searching.MaxSteps = true, 2*headStartsAfter
	for name, bounds := range map[string]Bounds{"search": searching, "sample": sampling(DefaultBounds(), time.Hour)} {
		for _, reads := range testlevel.Choose([]int{1}, []int{0, 1, maxHeadStart - 1}) {
			program := ring(4, reads)
			result, err := Explore(t, program, bounds)
			require.NoError(t, err)
			require.Equal(t, "deadlock\n", result.Failure, "%s with %d reads", name, reads)
			require.True(t, bounds.Sample == 0 || result.Runs == 2, "no random run was needed")
			again, err := Replay(t, program, bounds, result.Schedule)
			require.NoError(t, err)
			require.Equal(t, result.Failure, again.Failure)
		}
	}
}

func TestHeadStartsRespectThePreemptions(t *testing.T) {
	for preemptions, fails := range map[int]bool{2: false, 3: true} {
		bounds := DefaultBounds()
		bounds.Preemptions = preemptions
		e := newExploration(t, ring(4, 0), bounds, facts{})
		for e.needsHeadStart() {
			require.NoError(t, e.tryHeadStart())
		}
		require.Equal(t, fails, e.simplest != nil, preemptions)
	}
}
