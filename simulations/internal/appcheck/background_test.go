package appcheck

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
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
		require.Equal(t, []any{c.done, c.took, int(c.done) < c.rounds}, []any{done, took, x.cutOff}, name)
	}
}

func TestSleepInBackgroundHidesNoRace(t *testing.T) {
	for _, first := range []time.Duration{0, time.Millisecond, 2 * time.Millisecond} {
		result := explore(t, func(run *Run) {
			db := &database{left: 1}
			after := func(d time.Duration) function {
				return inBackground(func(ctx context.Context, client *redis.Client) { time.Sleep(d); sell(ctx, client, db) })
			}
			processes(after(first), after(2*time.Millisecond))(run)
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
