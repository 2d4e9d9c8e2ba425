package appcheck

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/testlevel"
)

func loopsOverKeys(ctx context.Context, client *redis.Client) {
	for _, key := range []string{"a", "b"} {
		client.Incr(ctx, key)
	}
}

// The deadline passes during each call of the program in turn, and so in every loop that repeats runs.
func TestNoRunBeginsAfterTheDeadline(t *testing.T) {
	for name, program := range map[string]Program{"passes": processes(loopsOverKeys, takesSteps(1)), "fails": lastTicket(2, sell)} {
		for _, sample := range []time.Duration{0, time.Hour} {
			reported := false
			for last := 1; last <= testlevel.Choose(30, 60); last += testlevel.Choose(7, 1) {
				var e *exploration
				calls, found := 0, false
				e = newExploration(t, func(run *Run) {
					if calls++; calls >= last {
						e.bounds.Deadline = time.Unix(1, 0)
					}
					defer func() { found = found || run.x.failed() }()
					program(run)
				}, sampling(DefaultBounds(), sample), facts{})
				result, err := e.conclude(e.searchRepeatedly())
				require.NoError(t, err)
				// A failing run still gets its probe, and one more run follows if the end of a probe undoes this test's change.
				require.True(t, calls <= last || (found && calls <= last+2), "%s: %d calls instead of %d", name, calls, last)
				require.Equal(t, found, result.Failure != "", "a known failure is reported")
				require.True(t, found || !result.Covers(e.bounds), "%s: a pass after %d calls", name, calls)
				require.NotContains(t, result.Schedule, schedule.RetrySuffix)
				reported = reported || (found && calls >= last)
			}
			require.Equal(t, name == "fails", reported, name)
		}
	}
}

func TestReplayAfterTheDeadlineRunsOnce(t *testing.T) {
	bounds := DefaultBounds()
	bounds.Deadline = time.Unix(1, 0)
	_, err := Replay(t, processes(takesSteps(1)), bounds, "A")
	require.NoError(t, err)
	_, err = Replay(t, processes(takesSteps(1)), bounds, "A"+schedule.RetrySuffix)
	require.EqualError(t, err, replayOutOfTime)
}

func TestShortSampleTriesEnoughRuns(t *testing.T) {
	bounds := sampling(within(1, faults.KindCrash), time.Nanosecond)
	require.Equal(t, MinSampleRuns, explore(t, processes(takesSteps(2), takesSteps(2)), bounds).Runs)

	e := newExploration(t, processes(takesSteps(2), takesSteps(2)), bounds, facts{})
	e.observe = func(soFar Result) {
		if soFar.Runs == 5 {
			e.bounds.Deadline = time.Now()
		}
	}
	result, err := e.conclude(e.sample())
	require.NoError(t, err)
	require.Equal(t, 5, result.Runs)
	require.True(t, result.Covers(bounds), "the duration was over, so the test passes")
}

func TestExtraRunsLeaveTimeForOtherTests(t *testing.T) {
	testlevel.Long(t) // it runs in real time
	const left = 10 * time.Second
	bounds := sampling(DefaultBounds(), time.Nanosecond)
	bounds.Deadline = time.Now().Add(left)
	result, err := ExploreObserved(t, processes(takesSteps(2)), bounds, func(Result) { time.Sleep(left / 50) })
	require.NoError(t, err)
	require.True(t, result.Covers(bounds))
	require.Less(t, time.Until(bounds.Deadline), left*9/10)
	require.Greater(t, time.Until(bounds.Deadline), left/2)
}

func TestObserverLearnsOfAFailure(t *testing.T) {
	for _, sample := range []time.Duration{0, time.Hour} {
		var simplifying []bool
		_, err := ExploreObserved(t, lastTicket(3, sell), sampling(DefaultBounds(), sample), func(soFar Result) {
			simplifying = append(simplifying, soFar.Simplifying)
		})
		require.NoError(t, err)
		require.False(t, simplifying[0])
		require.True(t, simplifying[len(simplifying)-1])
	}
}
