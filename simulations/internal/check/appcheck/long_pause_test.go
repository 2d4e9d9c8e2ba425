package appcheck

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// pausedHolder has A set a key, and then write. It fails if the write has waited for so long that isBad holds.
func pausedHolder(lease time.Duration, other function, isBad func(waited time.Duration) bool) Program {
	return func(run *Run) {
		processes(func(ctx context.Context, client *redis.Client) {
			client.Set(ctx, "lease", 1, lease)
			began := time.Now()
			Step(ctx, "write")
			if isBad(time.Since(began)) {
				run.Fail("late")
			}
		}, other)(run)
	}
}

func TestPauseEndsAtEachWakeUpThatChangesSomething(t *testing.T) {
	testlevel.Long(t)
	for name, c := range map[string]struct {
		step  func(ctx context.Context, client *redis.Client, round int)
		polls bool
	}{
		"new reply":    {step: func(ctx context.Context, c *redis.Client, _ int) { c.Incr(ctx, "n") }},
		"new argument": {step: func(ctx context.Context, c *redis.Client, round int) { c.Set(ctx, "n", round, 0) }},
		"and a poll":   {step: func(ctx context.Context, c *redis.Client, _ int) { c.Incr(ctx, "n"); c.Get(ctx, "x") }},
		"poll":         {step: func(ctx context.Context, c *redis.Client, _ int) { c.Get(ctx, "x") }, polls: true},
	} {
		bounds := pausesUpTo(time.Second)
		bounds.Preemptions = 0
		result := explore(t, pausedHolder(0, func(ctx context.Context, client *redis.Client) {
			for round := range singleWakeUps + 5 {
				time.Sleep(time.Millisecond)
				c.step(ctx, client, round)
			}
		}, func(waited time.Duration) bool { return waited == (singleWakeUps+3)*time.Millisecond }), bounds)
		require.Equal(t, c.polls, result.Failure == "", name)
		require.Equal(t, c.polls, result.SkipsWakeUps, name)
	}
}

func TestTTLCanEndAfterPolls(t *testing.T) {
	testlevel.Long(t)
	const lease, polls = 500 * time.Millisecond, 5
	for name, c := range map[string]struct {
		then        function
		preemptions int
	}{
		"the process returns": {takesSteps(0), bothKinds},
		"another step":        {takesSteps(1), bothKinds},
		"a long sleep":        {func(context.Context, *redis.Client) { time.Sleep(time.Minute) }, bothKinds + 1},
	} {
		bounds := within(1, 0)
		bounds.Preemptions, bounds.MaxPause = c.preemptions, time.Second
		result := explore(t, func(run *Run) {
			var seen int64
			pausedHolder(lease, func(ctx context.Context, client *redis.Client) {
				for range polls {
					time.Sleep(time.Millisecond)
					seen += client.Exists(ctx, "lease").Val()
				}
				c.then(ctx, client)
			}, func(waited time.Duration) bool { return seen == polls && waited > lease })(run)
		}, bounds)
		require.NotEmpty(t, result.Failure, name)
	}
}

func TestLengthOfAPauseUntilAWakeUp(t *testing.T) {
	testlevel.Long(t)
	for _, c := range []struct {
		lease, sleep, maxPause time.Duration
		tried                  bool
	}{
		{50 * time.Millisecond, time.Second, NoMaxPause, true},
		{50 * time.Millisecond, 4 * time.Minute, NoMaxPause, false},
		{50 * time.Millisecond, 4 * time.Minute, time.Hour, true},
		{ttl, 2 * time.Second, NoMaxPause, false},
		{ttl, ttl + 5*time.Second, NoMaxPause, true},
		{0, 2 * time.Hour, 3 * time.Hour, true},
		{ttl, 2 * time.Hour, 3 * time.Hour, true},
		{ttl, 4 * time.Hour, 3 * time.Hour, false},
	} {
		bounds := pausesUpTo(c.maxPause)
		bounds.TimeLimit = 5 * time.Hour
		result := explore(t, pausedHolder(c.lease, func(ctx context.Context, _ *redis.Client) {
			time.Sleep(c.sleep)
			Step(ctx, "wake up")
		}, func(waited time.Duration) bool { return waited == c.sleep }), bounds)
		require.Equal(t, c.tried, result.Failure != "", "%+v", c)
	}
}

func TestOthersActWhileAProcessIsPausedUntilATTLEnds(t *testing.T) {
	testlevel.Long(t)
	for _, rounds := range []int{1, 3} {
		program := func(run *Run) {
			var seen int64
			pausedHolder(ttl, func(ctx context.Context, client *redis.Client) {
				for range rounds {
					time.Sleep(2 * time.Second)
					seen += client.Exists(ctx, "lease").Val()
				}
			}, func(waited time.Duration) bool { return seen == int64(rounds) && waited > 0 })(run)
		}
		result := explore(t, program, within(1, 0))
		require.Contains(t, result.Pauses, Pause{Process: "A", Length: ttl + time.Millisecond})
		require.Empty(t, explore(t, program, pausesUpTo(time.Second)).Failure)
	}
}

func TestPollsDuringALongPauseReachNoLimitOfTheRun(t *testing.T) {
	testlevel.Long(t)
	bounds := within(1, 0)
	bounds.Preemptions = 1
	result := explore(t, func(run *Run) {
		var written atomic.Bool
		pausedHolder(24*time.Hour, func(ctx context.Context, client *redis.Client) {
			for time.Sleep(2 * time.Second); !written.Load(); time.Sleep(2 * time.Second) {
				client.Get(ctx, "result")
			}
		}, func(time.Duration) bool { written.Store(true); return false })(run)
	}, bounds)
	require.Empty(t, result.Failure)
	require.True(t, result.SkipsWakeUps)
}

func TestPauseCanHaveItsWholeLength(t *testing.T) {
	const longest = 2 * time.Second
	sleeps := func(ctx context.Context, _ *redis.Client) {
		time.Sleep(time.Second)
		Step(ctx, "wake up")
	}
	for name, c := range map[string]struct {
		lease time.Duration
		other function
	}{
		"nothing ends in it":    {0, takesSteps(0)},
		"a TTL ends in it":      {time.Second, takesSteps(0)},
		"a TTL ends after it":   {time.Hour, takesSteps(0)},
		"a process wakes in it": {0, sleeps},
	} {
		bounds := pausesUpTo(longest)
		bounds.WholePause = true
		failure := func(isBad func(waited time.Duration) bool) string {
			return explore(t, pausedHolder(c.lease, c.other, isBad), bounds).Failure
		}
		require.NotEmpty(t, failure(func(waited time.Duration) bool { return waited == longest }), name)
		require.Empty(t, failure(func(waited time.Duration) bool { return waited > longest }), name)
	}
}

// After a whole pause, both the ticker and the timeout of a waiter are ready.
func TestSelectAfterAWholePause(t *testing.T) {
	testlevel.Long(t)
	bounds := pausesUpTo(time.Second)
	bounds.WholePause = true
	result := explore(t, lastTicket(2, func(ctx context.Context, client *redis.Client, db *database) {
		wait, cancel := context.WithTimeout(ctx, 500*time.Millisecond)
		defer cancel()
		for tick := time.Tick(100 * time.Millisecond); !client.SetNX(ctx, "lock", 1, ttl).Val(); {
			select {
			case <-wait.Done():
				return
			case <-tick:
			}
		}
		sell(ctx, client, db)
		client.Del(ctx, "lock")
	}), bounds)
	require.Empty(t, result.Failure)
}
