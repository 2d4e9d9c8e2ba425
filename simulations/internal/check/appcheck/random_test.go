package appcheck

import (
	"context"
	"math/rand"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/testlevel"
)

// randomRuns returns the first n random runs of a program, or those up to the first failure.
func randomRuns(t *testing.T, n int, program Program, bounds Bounds) (runs []*execution, e *exploration) {
	e = newExploration(t, program, bounds, facts{})
	for len(runs) < n && e.simplest == nil {
		x, err := e.tryRandomRun()
		require.NoError(t, err)
		runs = append(runs, x)
	}
	return runs, e
}

func sampling(bounds Bounds, d time.Duration) Bounds {
	bounds.Sample = d
	return bounds
}

func leasesAndSleeps(ctx context.Context, client *redis.Client) {
	for range 3 {
		client.SetNX(ctx, "lock", 1, ttl)
		time.Sleep(time.Millisecond)
		client.Del(ctx, "lock")
	}
}

func TestRandomRunsRepeatAndStayWithinTheBounds(t *testing.T) {
	bounds := within(1, faults.KindCrash)
	bounds.Preemptions = 3
	schedules := func() (all []string) {
		runs, _ := randomRuns(t, 100, processes(leasesAndSleeps, leasesAndSleeps, leasesAndSleeps), bounds)
		var most history
		for _, x := range runs {
			all = append(all, x.history.schedule())
			most.preemptions, most.expiries = max(most.preemptions, x.history.preemptions), max(most.expiries, x.history.expiries)
			require.LessOrEqual(t, len(x.history.faults), 1)
			require.Subset(t, []faults.ID{faults.Crash, faults.CrashAfter}, x.history.faults)
		}
		require.Equal(t, history{preemptions: 3, expiries: 1}, most)
		return all
	}
	first := schedules()
	require.Equal(t, first, schedules())
	require.Greater(t, len(slices.Compact(slices.Sorted(slices.Values(first)))), 50)
}

// Random runs may have many faults, pauses and preemptions. The reported one has only what its bug needs.
func TestRandomFailureIsSimplified(t *testing.T) {
	for _, c := range []struct {
		name     string
		buy      handler
		expiries int
	}{
		{"no lock", sell, 0},
		{"an expired lease", withStage3(sell), 1},
	} {
		for noise := range testlevel.Choose(1, 8) { // this gives each test other random runs
			bounds := within(3, faults.KindLostRequest)
			bounds.Faults, bounds.Preemptions = 3, Unlimited
			program := lastTicket(3, func(ctx context.Context, client *redis.Client, db *database) {
				for range noise {
					client.Get(ctx, "noise")
				}
				c.buy(ctx, client, db)
			})
			_, e := randomRuns(t, 5000, program, bounds)
			require.NotNil(t, e.simplest, c.name)
			simplest := e.simplest.history
			require.Empty(t, simplest.faults, simplest.schedule())
			require.Equal(t, c.expiries, simplest.expiries, simplest.schedule())
			require.LessOrEqual(t, simplest.preemptions, 3, simplest.schedule())
		}
	}
}

func TestSampleFindsTheBugsOfTheHandlers(t *testing.T) {
	testlevel.Long(t)
	for _, h := range handlers {
		t.Run(h.name, func(t *testing.T) {
			d := 100 * time.Millisecond
			if h.fails[1] {
				d = time.Minute // the failure ends it
			}
			program, bounds := lastTicket(3, h.buy), sampling(DefaultBounds(), d)
			result, err := Explore(t, program, bounds)
			require.NoError(t, err)
			require.Equal(t, h.fails[1], result.Failure != "", timeline(result))
			require.Positive(t, result.Runs)
			again, err := Replay(t, program, bounds, result.Schedule)
			require.NoError(t, err)
			require.Equal(t, result.Failure, again.Failure)
		})
	}
}

func TestSampleRefusesDataThatOutlivesARun(t *testing.T) {
	runs := 0
	_, err := Explore(t, func(run *Run) {
		runs++
		processes(takesSteps(runs))(run)
	}, sampling(DefaultBounds(), time.Minute))
	require.EqualError(t, err, notRepeatable)
}

// The bug needs seven preemptions, and the search does not get beyond two.
func TestLongSearchFindsABugAtRandom(t *testing.T) {
	testlevel.Long(t)
	program := func(run *Run) {
		var order []*process
		work := func(ctx context.Context, _ *redis.Client) {
			for range 50 {
				Step(ctx, "query")
				order = append(order, processOf(ctx))
			}
		}
		if processes(work, work)(run); len(slices.Compact(order)) > 8 {
			run.Fail("too many turns")
		}
	}
	bounds := DefaultBounds()
	bounds.AddsRandomRuns = true
	result := explore(t, program, bounds)
	require.NotEmpty(t, result.Failure)
	require.Less(t, result.Steps, 2*randomRunsAfter)
	var actors []string
	for _, event := range result.Trace {
		if event.Kind == trace.Stepped {
			actors = append(actors, event.Actor)
		}
	}
	require.Len(t, slices.Compact(actors), 9, "the run has no preemption that it does not need")
}

func TestRandomRunsLeaveTheSearchAlone(t *testing.T) {
	testlevel.Long(t)
	program, bounds := processes(takesSteps(100), takesSteps(100)), DefaultBounds()
	bounds.MaxSteps = 2 * randomRunsAfter
	without, err := Explore(t, program, bounds)
	require.NoError(t, err)

	bounds.AddsRandomRuns = true
	e := newExploration(t, program, bounds, facts{})
	require.NoError(t, e.searchRepeatedly())
	require.Equal(t, without, e.result)
	require.InDelta(t, bounds.MaxSteps/stepsPerRandomStep, e.sampler.steps, 200)
}

func TestRandomRunsHaveLateFaults(t *testing.T) {
	runs, _ := randomRuns(t, 120, processes(takesSteps(200)), within(0, faults.KindCrash))
	require.True(t, slices.ContainsFunc(runs, func(x *execution) bool { return x.history.faultAt > 150 }))
}

func TestRandomRunsDoNotStopForASubscriptionThatDoesNotCome(t *testing.T) {
	runs, _ := randomRuns(t, 100, processes(func(ctx context.Context, client *redis.Client) {
		for i := range 20 {
			if client.Get(ctx, "key"); i == 0 {
				_ = client.Subscribe(ctx, "news").Close()
			}
		}
	}, takesSteps(1)), within(0, 0))
	var stops []string
	for _, x := range runs {
		if before, _, found := strings.Cut(x.history.schedule(), "v"); found {
			stops = append(stops, strings.ReplaceAll(before, "B", ""))
		}
	}
	require.Equal(t, []string{"A"}, slices.Compact(stops))
}

// The first run has no contention, so it draws no number.
func TestSampleFixesTheSeedForJitter(t *testing.T) {
	retries := func(ctx context.Context, client *redis.Client) {
		for !client.SetNX(ctx, "lock", 1, 0).Val() {
			time.Sleep(time.Duration(1+rand.Intn(1000)) * time.Millisecond)
		}
		client.Del(ctx, "lock")
	}
	e := newExploration(t, processes(retries, retries), sampling(within(0, 0), time.Minute), facts{})
	require.ErrorIs(t, e.sample(), errNeedsSeed)
}
