package appcheck

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// polling waits for a lock with a fixed delay.
func polling(delay time.Duration, work handler) handler {
	return func(ctx context.Context, client *redis.Client, db *database) {
		for !client.SetNX(ctx, "lock", "held", ttl).Val() {
			time.Sleep(delay)
		}
		defer client.Del(ctx, "lock")
		work(ctx, client, db)
	}
}

func TestSlowWorkNeedsAWatchdog(t *testing.T) {
	testlevel.Long(t)
	require.NotEmpty(t, explore(t, lastTicket(2, polling(time.Second, sellSlowly)), within(0, 0)).Failure)
	require.NotEmpty(t, explore(t, lastTicket(2, withStage3(sellSlowly)), within(1, 0)).Failure)
	require.Empty(t, explore(t, lastTicket(2, withStage5(sellSlowly)), within(0, 0)).Failure)
}

func TestLoopWithoutASleep(t *testing.T) {
	testlevel.Long(t)
	require.Empty(t, explore(t, lastTicket(2, polling(0, sell)), within(0, 0)).Failure)
}

// Without the rule for polls, 20 rounds of two waiters would need a million runs.
func TestPreemptionsLimitProcessesThatPoll(t *testing.T) {
	testlevel.Long(t)
	bounds := within(0, 0)
	bounds.Preemptions = 0
	work := func(context.Context, *redis.Client, *database) { time.Sleep(2050 * time.Millisecond) }
	require.Less(t, explore(t, lastTicket(3, polling(100*time.Millisecond, work)), bounds).Runs, 100)
}

func TestAnyTTLCanEnd(t *testing.T) {
	testlevel.Long(t)
	for _, other := range []time.Duration{time.Second, ttl, 24 * time.Hour} {
		result := explore(t, func(run *Run) {
			run.Redis().Set(context.Background(), "cache", "", other)
			lastTicket(2, withStage3(sell))(run)
		}, within(1, 0))
		require.Equal(t, "oversold\n", result.Failure, other)
	}
}

func TestOnlySleepsTakeTime(t *testing.T) {
	require.Empty(t, explore(t, func(run *Run) {
		began := time.Now()
		processes(func(ctx context.Context, client *redis.Client) {
			for range 30 {
				client.Incr(ctx, "n")
			}
			limited, cancel := context.WithTimeout(ctx, time.Minute)
			defer cancel()
			<-limited.Done()
			client.RPush(ctx, "list", "x")
		}, func(ctx context.Context, client *redis.Client) { client.BLPop(ctx, 0, "list") })(run)
		if time.Since(began) != time.Minute {
			run.Fail(time.Since(began).String())
		}
	}, within(0, 0)).Failure)
}

func TestProcessThatDoesNotEnd(t *testing.T) {
	for name, f := range map[string]function{
		"waits for itself": func(ctx context.Context, client *redis.Client) {
			locked(ctx, client, "x", func() { locked(ctx, client, "x", func() {}) })
		},
		"channel": func(context.Context, *redis.Client) { <-make(chan int) },
		"BLPOP":   func(ctx context.Context, client *redis.Client) { client.BLPop(ctx, 0, "list") },
		"polls": func(ctx context.Context, client *redis.Client) {
			for client.Get(ctx, "ready").Err() != nil {
				time.Sleep(time.Second)
			}
		},
	} {
		if name != "channel" && name != "polls" && !testlevel.IsLong() {
			continue
		}
		bounds := within(0, 0)
		bounds.TimeLimit = 25 * time.Second
		result := explore(t, processes(f), bounds)
		require.Regexp(t, `process A has not finished after 25s of simulated time; it is at \w+_test.go:\d+`, result.Failure, name)
		require.True(t, result.Overdue, name)
	}
}

// Wherever the next holder sleeps, the previous one can stay paused meanwhile.
func TestSleepsHideNoExpiry(t *testing.T) {
	testlevel.Long(t)
	for _, lock := range []func(handler) handler{withStage3, withStage5} {
		for sleeps := range 8 {
			sleep := func(place int) { time.Sleep(time.Duration(sleeps>>place&1) * time.Millisecond) }
			buy := lock(func(ctx context.Context, _ *redis.Client, db *database) {
				sleep(0)
				left := db.read(ctx)
				sleep(1)
				if left > 0 {
					db.write(ctx, left-1)
				}
			})
			result := explore(t, lastTicket(2, func(ctx context.Context, client *redis.Client, db *database) {
				sleep(2)
				buy(ctx, client, db)
			}), within(1, 0))
			require.Equal(t, "oversold\n", result.Failure, "sleeps %03b", sleeps)
		}
	}
}

func TestFastPollEndsBeforeTheTimeLimit(t *testing.T) {
	testlevel.Long(t)
	result := explore(t, processes(func(ctx context.Context, _ *redis.Client) {
		for {
			Step(ctx, "look")
			time.Sleep(time.Millisecond)
		}
	}), DefaultBounds())
	require.Contains(t, result.Failure, "after 10000 steps")
}

func TestRetryTogetherWithItsDeadline(t *testing.T) {
	testlevel.Long(t)
	wait := func(ctx context.Context, client *redis.Client) {
		limited, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		for client.Get(limited, "ready").Err() == redis.Nil {
			select {
			case <-time.After(500 * time.Millisecond):
			case <-limited.Done():
			}
		}
		Step(ctx, "give up")
	}
	for range 5 {
		require.False(t, explore(t, processes(wait, wait), within(1, 0)).Random)
	}
}
