package appcheck

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/testlevel"
)

func takesSteps(n int) function {
	return func(ctx context.Context, _ *redis.Client) {
		for range n {
			Step(ctx, "query")
		}
	}
}

func TestBugWithoutPreemptionIsFoundEarly(t *testing.T) {
	testlevel.Long(t)
	bounds := DefaultBounds()
	bounds.MaxSteps = 3000
	result := explore(t, func(run *Run) {
		db := &database{left: 1}
		for range 3 {
			run.Process(func(ctx context.Context, client *redis.Client) {
				takesSteps(3)(ctx, client)
				if client.SetNX(ctx, "lock", 1, 10*time.Second).Val() {
					sell(ctx, client, db)
				}
			})
		}
		run.Wait()
		if db.sold > 1 {
			run.Fail("sold twice")
		}
	}, bounds)
	require.NotEmpty(t, result.Failure)
}

// When an exploration says that it has tried every run with n preemptions, it has done just what the limit n does.
func TestPreemptionsRiseStepByStep(t *testing.T) {
	testlevel.Long(t)
	polls := func(ctx context.Context, client *redis.Client) {
		for range 3 {
			client.Get(ctx, "key")
			time.Sleep(time.Second)
		}
	}
	leases := func(ctx context.Context, client *redis.Client) {
		client.SetNX(ctx, "lock", 1, ttl)
		time.Sleep(time.Millisecond)
		client.Del(ctx, "lock")
	}
	for name, c := range map[string]struct {
		program  Program
		expiries int
		kinds    faults.Kinds
	}{
		"steps":   {processes(takesSteps(3), takesSteps(3)), 0, 0},
		"faults":  {processes(takesSteps(3), takesSteps(2)), 0, faults.KindCrash},
		"polling": {processes(polls, polls), 0, 0},
		"expiry":  {processes(leases, leases), 1, 0},
	} {
		bounds := within(c.expiries, c.kinds)
		var levels []int
		_, err := ExploreObserved(t, c.program, bounds, func(soFar Result) { levels = append(levels, soFar.Preemptions+1) })
		require.NoError(t, err)
		require.True(t, slices.IsSorted(levels), name)
		for bounds.Preemptions = range 2 {
			runs, _ := slices.BinarySearch(levels, bounds.Preemptions+1)
			require.Equal(t, explore(t, c.program, bounds).Runs, runs, name)
		}
	}
}

func TestSimplestFailureMayHaveMorePreemptions(t *testing.T) {
	bounds := within(0, 1)
	bounds.Kinds = faults.KindCrash
	result := explore(t, func(run *Run) {
		count := 0
		increment := func(ctx context.Context, _ *redis.Client) {
			Step(ctx, "read")
			read := count
			Step(ctx, "write")
			count = read + 1
		}
		processes(increment, increment)(run)
		if count != 2 {
			run.Fail("lost update")
		}
	}, bounds)
	require.Equal(t, "ABBA", result.Schedule, "a crash fails first, but a run without a fault is simpler")
}

func TestWorkLimitAfterTwoPreemptions(t *testing.T) {
	testlevel.Long(t)
	const steps = 8 // of each run
	program := processes(takesSteps(steps/2), takesSteps(steps/2))
	runsWithTwo := len(orders([]int{steps / 2, steps / 2}, -1, 2))
	for _, c := range []struct {
		runs, asked, tried int
		covers             bool
	}{
		{1, Unlimited, -1, false},
		{runsWithTwo - 2, Unlimited, 1, false},
		{runsWithTwo + 2, Unlimited, 2, true},
		{runsWithTwo + 2, 3, 2, false},
	} {
		bounds := DefaultBounds()
		bounds.Expiries, bounds.MaxSteps, bounds.Preemptions = 0, c.runs*steps, c.asked
		result, err := Explore(t, program, bounds)
		require.NoError(t, err)
		require.True(t, result.Stopped, c)
		require.Equal(t, c.tried, result.Preemptions, c)
		require.Equal(t, c.covers, result.Covers(bounds), c)
		if c.tried >= 0 {
			bounds.Preemptions = c.tried
			require.False(t, explore(t, program, bounds).Stopped, "the option that a failure names fits")
		}
	}
}

func TestOnlyRequiredRunsExceedEnoughSteps(t *testing.T) {
	program := processes(takesSteps(4), takesSteps(4))
	for asked, tried := range map[int]int{Unlimited: 2, 1: 1, 3: 3} {
		bounds := DefaultBounds()
		bounds.Expiries, bounds.EnoughSteps, bounds.Preemptions = 0, 1, asked
		result, err := Explore(t, program, bounds)
		require.NoError(t, err)
		require.True(t, result.Covers(bounds), asked)
		require.Len(t, orders([]int{4, 4}, -1, tried), result.Runs, asked)
	}
}

func TestOnlyPausesUntilATTLEndsExceedEnoughSteps(t *testing.T) {
	testlevel.Long(t)
	leases := func(ctx context.Context, client *redis.Client) {
		client.SetNX(ctx, "lock", 1, ttl)
		time.Sleep(time.Millisecond)
		client.Del(ctx, "lock")
	}
	program, bounds := processes(leases, leases), within(1, 0)
	all := explore(t, program, bounds)
	bounds.Delays = 0
	required := explore(t, program, bounds)

	bounds = within(1, 0)
	bounds.EnoughSteps, bounds.MaxSteps = required.Steps/2, all.Steps-1
	result := explore(t, program, bounds)
	require.True(t, result.FewerPauses)
	require.Equal(t, required.Runs, result.Runs)

	bounds.MaxPause, bounds.MaxSteps = time.Hour, DefaultBounds().MaxSteps
	require.False(t, explore(t, program, bounds).FewerPauses)
}

// The deadline passes before a given run, so that the test does not depend on the speed of the machine.
func TestDeadlineEndsASearch(t *testing.T) {
	exploreUntil := func(program Program, bounds Bounds, isLate func(e *exploration) bool) Result {
		e := newExploration(t, program, bounds, facts{})
		e.observe = func(Result) {
			if isLate(e) {
				e.bounds.Deadline = time.Now()
			}
		}
		result, err := e.conclude(e.searchRepeatedly())
		require.NoError(t, err)
		return result
	}
	bounds, passing := DefaultBounds(), processes(takesSteps(4), takesSteps(4))
	bounds.RepeatsSmallSearch = true

	for tried, covers := range map[int]bool{1: false, 2: true} {
		result := exploreUntil(passing, bounds, func(e *exploration) bool { return e.result.Preemptions == tried })
		require.True(t, result.OutOfTime)
		require.Equal(t, covers, result.Covers(bounds))
	}
	all := explore(t, passing, bounds).Runs
	inRepetition := exploreUntil(passing, bounds, func(e *exploration) bool { return e.result.Runs > all })
	require.True(t, inRepetition.Covers(bounds))
	require.Equal(t, all, inRepetition.Runs)

	failed := exploreUntil(lastTicket(3, sell), bounds, func(e *exploration) bool { return e.simplest != nil })
	require.Equal(t, "oversold\n", failed.Failure)

	bounds.Sample = time.Hour
	require.False(t, exploreUntil(passing, bounds, func(e *exploration) bool { return e.result.Runs > 5 }).Covers(bounds))
}

// Without the repetitions, about one in four of these explorations would pass.
func TestSmallSearchDoesNotPassByLuck(t *testing.T) {
	bounds := DefaultBounds()
	bounds.RepeatsSmallSearch = true
	for range 20 {
		result, err := Explore(t, func(run *Run) {
			processes(func(ctx context.Context, _ *redis.Client) {
				Step(ctx, "receive")
				ready := make(chan bool)
				close(ready)
				select {
				case <-ready:
				case <-ready:
					run.Fail("dropped")
				}
			})(run)
		}, bounds)
		require.True(t, result.Failure != "" || err != nil, "it fails, or is refused because its first run does not repeat")
	}
}

func TestSmallSearchIsRepeatedWhateverTheMachinesSpeed(t *testing.T) {
	searches := func(steps int, stall time.Duration) (n int) {
		bounds := DefaultBounds()
		bounds.RepeatsSmallSearch = true
		_, err := ExploreObserved(t, processes(takesSteps(steps)), bounds, func(Result) { // each search has one run
			if n++; n == 1 {
				time.Sleep(stall)
			}
		})
		require.NoError(t, err)
		return n
	}
	require.Equal(t, smallSearches, searches(1, time.Second))

	if testlevel.IsLong() {
		require.InDelta(t, 15, searches(smallSearchSteps/15, 0), 2, "long runs are repeated less often")
	}
}

// Only the last of A's three GETs is followed by a subscription, so only that one is worth a run that stops after it.
func TestProcessStopsOnlyBeforeASubscriptionThatComes(t *testing.T) {
	var stops []string
	explore(t, func(run *Run) {
		defer func() { // a redundant run does not return from Wait
			if before, _, found := strings.Cut(run.x.history.schedule(), "v"); found {
				stops = append(stops, strings.ReplaceAll(before, "B", ""))
			}
		}()
		processes(func(ctx context.Context, client *redis.Client) {
			for range 3 {
				client.Get(ctx, "key")
			}
			_ = client.Subscribe(ctx, "news").Close()
		}, takesSteps(1))(run)
	}, within(0, 0))
	require.Equal(t, []string{"AAA"}, slices.Compact(stops))
}

// A subscribes only if C overtakes B while A sleeps. So the first run after A's step does not show the subscription.
func TestSubscriptionThatDependsOnLaterSteps(t *testing.T) {
	schedules := map[string]bool{}
	explore(t, func(run *Run) {
		var last atomic.Value // A reads it after a sleep, without a step
		sets := func(name string) function {
			return func(ctx context.Context, _ *redis.Client) { Step(ctx, "set"); last.Store(name) }
		}
		defer func() { schedules[run.x.history.schedule()] = true }()
		processes(func(ctx context.Context, client *redis.Client) {
			client.Get(ctx, "key")
			if time.Sleep(time.Second); last.Load() == "B" {
				_ = client.Subscribe(ctx, "news").Close()
			}
		}, sets("B"), sets("C"))(run)
	}, within(0, 0))
	require.Contains(t, schedules, "AvCBA")
}

// A process that is held back cannot poll, so the polls of the others do not overtake it. If they counted
// as preemptions, a run at the limit would have no step left.
func TestPollOvertakesNoProcessThatCannotRun(t *testing.T) {
	testlevel.Long(t)
	polls := func(ctx context.Context, client *redis.Client) {
		client.SetNX(ctx, "lock", 1, 5500*time.Millisecond)
		for range 5 {
			client.Incr(ctx, "key")
			time.Sleep(time.Second)
		}
	}
	pollsLater := func(ctx context.Context, client *redis.Client) {
		time.Sleep(300 * time.Millisecond)
		polls(ctx, client)
	}
	bounds := within(1, 0)
	bounds.Preemptions = 1
	require.Empty(t, explore(t, processes(polls, pollsLater), bounds).Failure)
}
