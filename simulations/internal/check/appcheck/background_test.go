package appcheck

import (
	"context"
	"runtime"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// inBackground is a process that returns at once.
func inBackground(f function) function {
	return func(ctx context.Context, client *redis.Client) { go f(ctx, client) }
}

func TestGoroutineIsFollowedForAShortTime(t *testing.T) {
	for name, c := range map[string]struct {
		sleep  time.Duration
		rounds int
		steps  bool
		done   int32
		took   time.Duration
	}{
		"no goroutine":   {},
		"short sleep":    {time.Millisecond, 1, true, 1, time.Millisecond},
		"several sleeps": {250 * time.Millisecond, 4, true, 4, FollowTime},
		"no step":        {time.Millisecond, 1, false, 1, FollowTime},
		"long sleep":     {2 * FollowTime, 1, true, 0, 0},
		"very long":      {time.Hour, 1, true, 0, 0},
		"slow ticker":    {400 * time.Millisecond, 5, true, 2, 800 * time.Millisecond},
		"fast ticker":    {time.Millisecond, 1000, true, maxFollowed, maxFollowed * time.Millisecond},
	} {
		var done int32
		var took time.Duration
		e := &exploration{t: t, bounds: DefaultBounds(), program: func(run *Run) {
			var rounds atomic.Int32
			began := time.Now()
			processes(inBackground(func(ctx context.Context, _ *redis.Client) {
				for range c.rounds {
					time.Sleep(c.sleep)
					if c.steps {
						Step(ctx, "work")
					}
					rounds.Add(1)
				}
			}))(run)
			done, took = rounds.Load(), time.Since(began)
		}}
		x, err := e.executeAndFollow(plan{detailed: true})
		require.NoError(t, err)
		require.Equal(t, []any{c.done, c.took, int(c.done) < c.rounds}, []any{done, took, x.background.cutOff}, name)
		if x.background.cutOff { // the stated time
			require.LessOrEqual(t, e.result.FollowedFor, FollowTime, name)
			require.Less(t, e.result.FollowedFor, time.Duration(done+1)*c.sleep, name)
		}
	}
}

func TestSleepInBackgroundHidesNoRace(t *testing.T) {
	for _, first := range []time.Duration{0, time.Millisecond, 2 * time.Millisecond} {
		result := explore(t, func(run *Run) {
			db := &database{left: 1}
			sellsAfter := func(d time.Duration) function {
				return inBackground(func(ctx context.Context, client *redis.Client) { time.Sleep(d); sell(ctx, client, db) })
			}
			processes(sellsAfter(first), sellsAfter(2*time.Millisecond))(run)
			if db.sold > 1 {
				run.Fail("oversold")
			}
		}, DefaultBounds())
		require.NotEmpty(t, result.Failure, first)
	}
}

func TestTimelineShowsWhatAGoroutineDoesNotSend(t *testing.T) {
	result := explore(t, func(run *Run) {
		processes(func(ctx context.Context, client *redis.Client) {
			ctx, cancel := context.WithCancel(ctx)
			defer cancel()
			time.AfterFunc(time.Millisecond, func() { client.Del(ctx, "cache") })
		})(run)
		run.Fail("stale")
	}, DefaultBounds())
	require.Contains(t, timeline(result), "DEL cache -> not sent")
}

// after starts a goroutine that calls f after d, unless stop is closed before.
func after(d time.Duration, stop <-chan struct{}, f func()) {
	go func() {
		select {
		case <-stop:
		case <-time.After(d):
			f()
		}
	}()
}

func TestEndOfTheTestHidesNoGoroutine(t *testing.T) {
	for name, start := range map[string]func(d time.Duration, f func()) (stop func()){
		"channel": func(d time.Duration, f func()) func() {
			stop := make(chan struct{})
			after(d, stop, f)
			return func() { close(stop) }
		},
		"timer": func(d time.Duration, f func()) func() {
			timer := time.AfterFunc(d, f)
			return func() { timer.Stop() }
		},
	} {
		for d, followed := range map[time.Duration]bool{10 * time.Millisecond: true, 2 * FollowTime: false} {
			result := explore(t, func(run *Run) {
				var stop func()
				processes(func(ctx context.Context, client *redis.Client) {
					stop = start(d, func() { client.Set(ctx, "bad", 1, 0) })
				})(run)
				defer stop()
				if run.Redis().Exists(context.Background(), "bad").Val() == 1 {
					run.Fail("written")
				}
			}, DefaultBounds())
			require.Equal(t, []bool{followed, !followed}, []bool{result.Failure != "", result.CutOff}, name)
		}
	}
}

func TestHiddenGoroutineOfALateRunIsFound(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // endedGoroutines is exact only on one thread
	result := explore(t, func(run *Run) {
		stop, order, written := make(chan struct{}), "", false
		defer close(stop)
		process := func(ctx context.Context, _ *redis.Client) {
			for range 3 {
				Step(ctx, "work")
				order += processOf(ctx).Name
			}
			if order == "BABABA" {
				after(time.Millisecond, stop, func() { Step(ctx, "write"); written = true })
			}
		}
		processes(process, process)(run)
		if written {
			run.Fail("written")
		}
	}, DefaultBounds())
	require.NotEmpty(t, result.Failure)
}

func TestWaitingForAGoroutineBreaksNoAssertion(t *testing.T) {
	testlevel.Long(t)
	const lease = 500 * time.Millisecond
	type assertion func(client *redis.Client, took time.Duration) bool
	exists := func(c *redis.Client, _ time.Duration) bool { return c.Exists(context.Background(), "key").Val() == 1 }
	hasTTL := func(c *redis.Client, _ time.Duration) bool { return c.PTTL(context.Background(), "key").Val() == lease }
	isFast := func(_ *redis.Client, took time.Duration) bool { return took == 0 }
	reads := func(ctx context.Context, client *redis.Client) { client.Get(ctx, "other") }
	deletes := func(ctx context.Context, client *redis.Client) { client.Del(ctx, "key") }
	for name, c := range map[string]struct {
		sleep time.Duration
		work  function
		holds assertion
		fails bool
	}{
		"key":          {900 * time.Millisecond, reads, exists, false},
		"TTL":          {time.Millisecond, reads, hasTTL, false},
		"same instant": {lease, reads, exists, false},
		"elapsed time": {time.Millisecond, reads, isFast, false},
		"no step":      {time.Millisecond, func(context.Context, *redis.Client) {}, exists, false},
		"damage":       {time.Millisecond, deletes, exists, true},
	} {
		program := func(run *Run) {
			began := time.Now()
			processes(func(ctx context.Context, client *redis.Client) {
				client.Set(ctx, "key", 1, lease)
				after(c.sleep, ctx.Done(), func() { c.work(ctx, client) })
			})(run)
			if !c.holds(run.Redis(), time.Since(began)) {
				run.Fail("broken")
			}
		}
		for expiries := range 2 {
			result := explore(t, program, within(expiries, 0))
			fails := c.fails && expiries > 0
			require.Equal(t, fails, result.Failure != "", "%s\n%s", name, timeline(result))
			assertedAtOnce := result.CutOff && result.FollowedFor == 0
			require.True(t, fails || assertedAtOnce, name)
		}
	}
}

func TestEffectOfAGoroutineIsNotBlamedOnTheWaiting(t *testing.T) {
	testlevel.Long(t)
	for name, work := range map[string]func(ctx context.Context, client *redis.Client, damaged *atomic.Bool){
		"before a step": func(ctx context.Context, _ *redis.Client, damaged *atomic.Bool) {
			damaged.Store(true)
			Step(ctx, "work")
		},
		"after a step": func(ctx context.Context, _ *redis.Client, damaged *atomic.Bool) {
			Step(ctx, "work")
			damaged.Store(true)
		},
		"error of a command that is not sent": func(ctx context.Context, client *redis.Client, damaged *atomic.Bool) {
			ctx, cancel := context.WithCancel(ctx)
			cancel()
			damaged.Store(client.Del(ctx, "key").Err() != nil)
		},
	} {
		for rounds := 1; rounds <= 2; rounds++ {
			result := explore(t, func(run *Run) {
				var damaged atomic.Bool
				processes(inBackground(func(ctx context.Context, client *redis.Client) {
					for range rounds {
						time.Sleep(10 * time.Millisecond)
						work(ctx, client, &damaged)
					}
				}))(run)
				if damaged.Load() {
					run.Fail("damaged")
				}
			}, DefaultBounds())
			require.NotEmpty(t, result.Failure, "%s, %d rounds", name, rounds)
		}
	}
}

func TestNoTimePassesBeforeTheAssertionsWithoutExpiries(t *testing.T) {
	result := explore(t, func(run *Run) {
		began := time.Now()
		processes(func(ctx context.Context, _ *redis.Client) {
			after(time.Millisecond, ctx.Done(), func() { Step(ctx, "work") })
		})(run)
		run.Fail(time.Since(began).String())
	}, within(0, 0))
	require.Equal(t, "0s\n", result.Failure)
}
