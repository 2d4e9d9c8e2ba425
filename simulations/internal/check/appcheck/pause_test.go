package appcheck

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/testlevel"
)

func pausesUpTo(d time.Duration) Bounds {
	b := within(1, 0)
	b.MaxPause = d
	return b
}

// lateBuyer has no lock. Its second buyer calls before first.
func lateBuyer(before func(context.Context)) Program {
	return func(run *Run) {
		db := &database{left: 1}
		processes(
			func(ctx context.Context, client *redis.Client) { sell(ctx, client, db) },
			func(ctx context.Context, client *redis.Client) { before(ctx); sell(ctx, client, db) },
		)(run)
		if db.sold > 1 {
			run.Fail("oversold")
		}
	}
}

func TestPauseLastsUntilAnotherProcessWakesUp(t *testing.T) {
	testlevel.Long(t)
	for _, c := range []struct {
		sleeps          int
		sleep, maxPause time.Duration
		fails           bool
	}{
		{1, time.Millisecond, NoMaxPause, true},
		{1, 999 * time.Millisecond, NoMaxPause, true},
		{1, time.Second, NoMaxPause, false},
		{1, time.Millisecond, 0, false},
		{1, 5 * time.Second, 5 * time.Second, true},
		{1, 5 * time.Second, 4 * time.Second, false},
		{3, time.Second, 3 * time.Second, true},
		{3, time.Second, 2 * time.Second, false},
		{3 * singleWakeUps, time.Millisecond, NoMaxPause, true},
	} {
		result := explore(t, lateBuyer(func(ctx context.Context) {
			for i := range c.sleeps {
				if i > 0 {
					Step(ctx, "poll")
				}
				time.Sleep(c.sleep)
			}
		}), pausesUpTo(c.maxPause))
		require.Equal(t, c.fails, result.Failure != "", "%+v\n%s", c, timeline(result))
		if c.fails {
			require.Contains(t, timeline(result), "A paused for "+trace.Seconds(time.Duration(c.sleeps)*c.sleep))
		}
	}
	require.Empty(t, explore(t, lateBuyer(func(context.Context) { time.Sleep(time.Millisecond) }), within(0, 0)).Failure)
}

// The second buyer must start late, and then the lease of the first one must end.
func TestRenewalBeforeTheWriteIsNotEnough(t *testing.T) {
	testlevel.Long(t)
	program := lastTicket(2, func(ctx context.Context, client *redis.Client, db *database) {
		if !client.SetNX(ctx, "lock", processOf(ctx).Name, ttl).Val() || db.read(ctx) == 0 {
			return
		}
		time.Sleep(time.Millisecond)
		const renew = `return redis.call("get", KEYS[1]) == ARGV[1] and redis.call("expire", KEYS[1], 10)`
		if client.Eval(ctx, renew, []string{"lock"}, processOf(ctx).Name).Err() == nil {
			db.write(ctx, 0)
		}
	})
	require.NotEmpty(t, explore(t, program, within(1, 0)).Failure)
	require.Empty(t, explore(t, program, pausesUpTo(time.Second)).Failure)
}

func TestNoPauseIsLongerThanMaxPause(t *testing.T) {
	for maxPause, want := range map[time.Duration]time.Duration{
		time.Second: 0, 2 * time.Second: 2 * time.Second, 9 * time.Second: 3001 * time.Millisecond, time.Hour: 10001 * time.Millisecond,
	} {
		bounds := pausesUpTo(maxPause)
		bounds.Expiries, bounds.Delays = 2, 2
		var longest time.Duration
		explore(t, func(run *Run) {
			processes(func(ctx context.Context, client *redis.Client) {
				ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
				defer cancel()
				began := time.Now()
				client.MSet(ctx, "a", 1, "b", 1)
				client.Eval(ctx, `redis.call("expire", "a", 2) return redis.call("expire", "b", 10)`, nil)
				if time.Since(began) == 0 {
					Step(ctx, "work")
					longest = max(longest, time.Since(began))
				}
			})(run)
		}, bounds)
		require.Equal(t, want, longest, maxPause)
	}
	_, err := Explore(t, lastTicket(1, sell), pausesUpTo(-1))
	require.Error(t, err)
}

func TestDeadlineCanEndAtEveryStep(t *testing.T) {
	program := func(steps int) Program {
		return func(run *Run) {
			processes(func(ctx context.Context, client *redis.Client) {
				ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
				defer cancel()
				takesSteps(steps)(ctx, client)
				if client.Del(ctx, "lock").Err() != nil {
					run.Fail("not released")
				}
			})(run)
		}
	}
	for steps := range 3 {
		result := explore(t, program(steps), DefaultBounds())
		require.Equal(t, trace.NotSent, result.Trace[len(result.Trace)-1].Kind, steps)
		require.Contains(t, timeline(result), "DEL lock -> not sent")
		require.Empty(t, explore(t, program(steps), pausesUpTo(time.Second)).Failure)
	}
}

func TestCommandWithEndedContextMayBeSentOrNot(t *testing.T) {
	outcomes := map[int64]bool{}
	explore(t, func(run *Run) {
		processes(func(ctx context.Context, client *redis.Client) {
			ctx, cancel := context.WithCancel(ctx)
			defer cancel()
			go client.Set(ctx, "key", "", 0)
			Step(ctx, "respond")
		})(run)
		outcomes[run.Redis().Exists(context.Background(), "key").Val()] = true
	}, within(0, 0))
	require.Len(t, outcomes, 2)
}

func TestMessageBeforeSubscribeIsMissed(t *testing.T) {
	testlevel.Long(t)
	program := func(stepsBefore int, pattern, checkAgain bool) Program {
		return func(run *Run) {
			processes(func(ctx context.Context, client *redis.Client) {
				takesSteps(stepsBefore)(ctx, client)
				if client.Exists(ctx, "result").Val() == 1 {
					return
				}
				subscribe := client.Subscribe
				if pattern {
					subscribe = client.PSubscribe
				}
				subscription := subscribe(ctx, "done")
				defer subscription.Close()
				if checkAgain && client.Exists(ctx, "result").Val() == 1 {
					return
				}
				select {
				case <-subscription.Channel():
				case <-time.After(time.Minute):
					run.Fail("missed")
				}
			}, func(ctx context.Context, client *redis.Client) {
				client.Set(ctx, "result", 1, 0)
				client.Publish(ctx, "done", 1)
			})(run)
		}
	}
	for steps, pattern := range []bool{false, true} {
		require.NotEmpty(t, explore(t, program(steps, pattern, false), within(0, 0)).Failure)
		require.Empty(t, explore(t, program(steps, pattern, true), DefaultBounds()).Failure)
	}
}

func TestOnlyTouchedKeysCostRuns(t *testing.T) {
	testlevel.Long(t)
	withKeys := func(n int, program Program) Program {
		return func(run *Run) {
			for i := range n {
				run.Redis().Set(context.Background(), fmt.Sprint("cache:", i), "", time.Duration(i+1)*time.Second)
			}
			program(run)
		}
	}
	program := lastTicket(1, withStage3(sell))
	require.Equal(t, explore(t, program, within(1, 0)).Runs, explore(t, withKeys(20, program), within(1, 0)).Runs)

	for name, exists := range map[string]func(context.Context, *redis.Client) bool{
		"argument": func(ctx context.Context, c *redis.Client) bool { return c.Exists(ctx, "cache:2").Val() == 1 },
		"KEYS":     func(ctx context.Context, c *redis.Client) bool { return len(c.Keys(ctx, "*2").Val()) == 1 },
		"suffix in a script": func(ctx context.Context, c *redis.Client) bool {
			return c.Eval(ctx, "return redis.call('get', KEYS[1] .. ':2')", []string{"cache"}).Err() == nil
		},
		"parts in arguments": func(ctx context.Context, c *redis.Client) bool {
			return redis.NewScript("return redis.call('get', table.concat(ARGV))").Run(ctx, c, nil, "ca", "che:2").Err() == nil
		},
		"script": func(ctx context.Context, c *redis.Client) bool {
			return c.Eval(ctx, "return redis.call('get', 'cache:' .. 2)", nil).Err() == nil
		},
	} {
		for range 2 { // the second time, the effect of a script comes from the cache
			result := explore(t, withKeys(5, func(run *Run) {
				processes(func(ctx context.Context, client *redis.Client) {
					if !exists(ctx, client) {
						run.Fail("expired")
					}
				})(run)
			}), within(1, 0))
			require.Regexp(t, "^t3A+$", result.Schedule, name)
		}
	}
}
