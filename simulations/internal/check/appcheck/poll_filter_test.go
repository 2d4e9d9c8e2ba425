package appcheck

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/testlevel"
)

const pollDelay = 10 * time.Millisecond

// sellsAfterPolls tries to lock so many times, and works for a time. unlocked decides whether it sells without the lock.
func sellsAfterPolls(polls int, work time.Duration, unlocked func(poll int, err error) bool) Program {
	return lastTicket(2, func(ctx context.Context, client *redis.Client, db *database) {
		for poll := range polls {
			taken, err := client.SetNX(ctx, "lock", 1, ttl).Result()
			if !taken && !unlocked(poll, err) {
				time.Sleep(pollDelay)
				continue
			}
			if left := db.read(ctx); left > 0 {
				time.Sleep(work)
				db.write(ctx, left-1)
			}
			client.Del(ctx, "lock")
			return
		}
	})
}

func TestMorePollsAddNoRuns(t *testing.T) {
	testlevel.Long(t)
	never := func(int, error) bool { return false }
	runs := func(polls time.Duration, inPause bool) int {
		bounds, work := within(0, faults.KindLostRequest), polls*pollDelay+pollDelay/2
		if inPause {
			bounds, work = pausesUpTo(work), 0
		}
		result := explore(t, sellsAfterPolls(100, work, never), bounds)
		require.Empty(t, result.Failure)
		require.True(t, result.SkipsWakeUps)
		return result.Runs
	}
	require.Equal(t, runs(5, true), runs(30, true), "while the holder is paused")
	require.Equal(t, runs(5, false), runs(30, false), "while the holder works")
}

func TestFirstPollsAndLastPollKeepTheirChoices(t *testing.T) {
	const polls = 8
	failsAt := func(n int) func(int, error) bool {
		return func(poll int, err error) bool { return poll == n && err != nil }
	}
	givesUp := func(poll int, _ error) bool { return poll == polls-1 }
	for name, c := range map[string]struct {
		program Program
		bounds  Bounds
	}{
		"a fault at the first poll":                     {sellsAfterPolls(polls, time.Second, failsAt(0)), within(0, faults.KindLostRequest)},
		"a fault at the second poll":                    {sellsAfterPolls(polls, time.Second, failsAt(1)), within(0, faults.KindLostRequest)},
		"a fault at the last poll":                      {sellsAfterPolls(polls, time.Second, failsAt(polls-1)), within(0, faults.KindLostRequest)},
		"the polls end in a pause":                      {sellsAfterPolls(polls, 0, givesUp), pausesUpTo(time.Second)},
		"they end after the longest pause and the work": {sellsAfterPolls(polls, 5*pollDelay/2, givesUp), pausesUpTo(5 * pollDelay)},
	} {
		if testlevel.IsLong() || name == "a fault at the last poll" {
			require.NotEmpty(t, explore(t, c.program, c.bounds).Failure, name)
		}
	}
}

// The replies repeat, but the processes first meet in a late round.
func TestPeriodicWorkMeetsInEveryOrder(t *testing.T) {
	testlevel.Long(t)
	for name, step := range map[string]function{
		"read": func(ctx context.Context, c *redis.Client) { c.Get(ctx, "enabled") },
		"write": func(ctx context.Context, c *redis.Client) {
			c.Set(ctx, "at", time.Now().String()+processOf(ctx).Name, 0)
		},
		"Step": func(ctx context.Context, _ *redis.Client) { Step(ctx, "work") },
	} {
		result := explore(t, func(run *Run) {
			var inside atomic.Int32
			every := func(period time.Duration) function {
				return func(ctx context.Context, client *redis.Client) {
					for range 7 {
						time.Sleep(period)
						step(ctx, client)
						if inside.Add(1) > 1 {
							run.Fail("two at once")
						}
						step(ctx, client)
						inside.Add(-1)
					}
				}
			}
			processes(every(4*time.Second), every(5*time.Second))(run)
		}, within(0, 0))
		require.NotEmpty(t, result.Failure, name)
	}
}

// The waiter reads the stock before each attempt, and no pause lasts until its next poll.
func TestPauseCanEndBetweenTheCommandsOfAPoll(t *testing.T) {
	testlevel.Long(t)
	result := explore(t, func(run *Run) {
		run.Redis().MSet(context.Background(), "stock", 1, "lock", "A")
		processes(func(ctx context.Context, client *redis.Client) {
			time.Sleep(5500 * time.Millisecond)
			client.Set(ctx, "stock", 0, 0)
			client.Del(ctx, "lock")
		}, func(ctx context.Context, client *redis.Client) {
			left := client.Get(ctx, "stock").Val()
			for !client.SetNX(ctx, "lock", "B", 0).Val() {
				time.Sleep(2 * time.Second)
				left = client.Get(ctx, "stock").Val()
			}
			if left == "1" {
				run.Fail("oversold")
			}
		})(run)
	}, pausesUpTo(time.Second))
	require.NotEmpty(t, result.Failure)
}

func TestScriptWithOtherKeysIsNoPoll(t *testing.T) {
	result := explore(t, func(run *Run) {
		processes(func(ctx context.Context, client *redis.Client) {
			for _, key := range []string{"a", "b", "c", "d", "e", "f"} {
				if client.Eval(ctx, `return redis.call("exists", KEYS[1])`, []string{key}).Err() != nil && key == "d" {
					run.Fail("unhandled error")
				}
				time.Sleep(pollDelay)
			}
		})(run)
	}, within(0, faults.KindLostRequest))
	require.NotEmpty(t, result.Failure)
}
