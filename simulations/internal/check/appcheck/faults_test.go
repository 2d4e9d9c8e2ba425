package appcheck

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/testlevel"
)

// Each outcome is the counter in Redis, and what the process has seen.
func TestOutcomesOfEachKind(t *testing.T) {
	const healthy = "2: ok ok deferred"
	for kinds, want := range map[faults.Kinds][]string{
		faults.KindCrash:       {healthy, ":", "1:", "1: ok", "2: ok", "2: ok ok"},
		faults.KindLostRequest: {healthy, "1: error ok deferred", "1: ok error deferred"},
		faults.KindLostReply:   {healthy, "2: error ok deferred", "2: ok error deferred"},
		faults.KindPause:       {healthy},
		faults.KindLateRequest: {healthy, "2: error ok deferred", "2: ok error deferred"},
		faults.KindReadTimeout: {healthy, "2: error ok deferred", "2: ok error deferred"},
		faults.KindSlowReply:   {healthy},
		faults.KindFailover:    {healthy, "1: ok ok deferred", ": ok ok deferred"},
	} {
		outcomes := map[string]bool{}
		explore(t, func(run *Run) {
			seen := ""
			run.Redis().Set(context.Background(), "setup", "kept", 0)
			processes(func(ctx context.Context, client *redis.Client) {
				defer func() {
					Step(context.Background(), "roll back")
					seen += " deferred"
				}()
				for range 2 {
					if client.Incr(ctx, "n").Err() == nil {
						seen += " ok"
					} else {
						seen += " error"
					}
				}
			})(run)
			require.Equal(t, "kept", run.Redis().Get(context.Background(), "setup").Val())
			outcomes[fmt.Sprint(run.Redis().Get(context.Background(), "n").Val(), ":", seen)] = true
		}, within(0, kinds))
		require.ElementsMatch(t, want, slices.Collect(maps.Keys(outcomes)), kinds)
	}
}

func TestCrashSkipsDeferredUnlock(t *testing.T) {
	result := explore(t, func(run *Run) {
		lastTicket(1, withStage5(sell))(run)
		if run.Redis().Exists(context.Background(), "lock:{ticket}").Val() == 1 {
			run.Fail("still locked")
		}
	}, within(0, faults.KindCrash))
	require.Equal(t, "Ak", result.Schedule)
}

// No fault breaks a correct handler, and none leaves a goroutine of the lock behind.
func TestCorrectHandlerSurvivesEveryFault(t *testing.T) {
	testlevel.Long(t)
	e := newExploration(t, lastTicket(2, withToken(true)), within(0, DefaultBounds().Kinds), facts{})
	require.NoError(t, e.search())
	require.Nil(t, e.simplest)
	require.False(t, e.result.Stopped)
	require.Zero(t, e.leaking)
}

func TestFailoverEndsAWatch(t *testing.T) {
	require.Empty(t, explore(t, func(run *Run) {
		processes(func(ctx context.Context, client *redis.Client) {
			client.Set(ctx, "n", 1, 0)
			_ = client.Watch(ctx, func(tx *redis.Tx) error {
				read, _ := tx.Get(ctx, "n").Int64()
				replies, err := tx.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Incr(ctx, "n").Err() })
				if err == nil && replies[0].(*redis.IntCmd).Val() != read+1 {
					run.Fail("EXEC has ignored a change")
				}
				return err
			}, "n")
			if client.Incr(ctx, "other").Err() != nil {
				run.Fail("the client has not reconnected")
			}
		})(run)
	}, within(0, faults.KindFailover)).Failure)
}

func TestCrashedProcessAssertsNothing(t *testing.T) {
	require.Empty(t, explore(t, func(run *Run) {
		processes(func(ctx context.Context, client *redis.Client) {
			subscription := client.Subscribe(ctx, "news")
			defer subscription.Close()
			go client.Publish(ctx, "news", "")
			if _, err := subscription.ReceiveMessage(ctx); err != nil {
				run.Fail(err.Error())
			}
		})(run)
	}, within(0, faults.KindCrash)).Failure)
}

// Only a pause lets a lease end between a command and its reply.
func TestPauseDelaysTheReply(t *testing.T) {
	program := func(run *Run) {
		processes(func(ctx context.Context, client *redis.Client) {
			client.Set(ctx, "key", "", ttl)
			if run.Redis().Exists(ctx, "key").Val() == 0 {
				run.Fail("expired")
			}
		})(run)
	}
	require.Empty(t, explore(t, program, within(1, 0)).Failure)
	require.Equal(t, "AstA", explore(t, program, within(1, faults.KindPause)).Schedule)
}

func TestTimelineOfAFaultHasNoRandomToken(t *testing.T) {
	for _, f := range faults.AtSteps {
		if f.ID == faults.Crash { // the timeline has no command
			continue
		}
		steps := "A" + f.Letter
		result, err := Replay(t, lastTicket(1, withStage3(sell)), DefaultBounds(), steps)
		require.NoError(t, err)
		require.Contains(t, timeline(result), "SET lock:{ticket} NX", steps)
		require.Equal(t, "A's", result.Trace[0].Command.Args[1], steps)
	}
}

// Each program is correct with the default kinds of faults, and fails with one delay.
func TestEachDelayFindsABugOfItsOwn(t *testing.T) {
	slowCommand := func(run *Run) {
		var took time.Duration
		processes(func(ctx context.Context, client *redis.Client) {
			start := time.Now()
			client.Incr(ctx, "n")
			took = time.Since(start)
		})(run)
		if took > time.Second {
			run.Fail("too slow")
		}
	}
	for _, test := range []struct {
		kind     faults.Kinds
		schedule string
		program  func(*Run)
	}{
		{faults.KindLateRequest, "AlAx", overwritesItsOwnValue},
		{faults.KindReadTimeout, "Ao", slowCommand},
		{faults.KindSlowReply, "Az", slowCommand},
		{faults.KindLateSubscription, "Au", missesItsOwnMessage},
	} {
		require.Empty(t, explore(t, test.program, within(0, DefaultBounds().Kinds)).Schedule, test.schedule)
		require.Equal(t, test.schedule, explore(t, test.program, within(0, test.kind)).Schedule)
	}
}

func overwritesItsOwnValue(run *Run) {
	written := false
	processes(func(ctx context.Context, client *redis.Client) {
		client.Set(ctx, "state", "old", 0)
		written = client.Set(ctx, "state", "new", 0).Err() == nil
	})(run)
	if written && run.Redis().Get(context.Background(), "state").Val() != "new" {
		run.Fail("the old value is back")
	}
}

func missesItsOwnMessage(run *Run) {
	missed := false
	processes(func(ctx context.Context, client *redis.Client) {
		subscription := client.Subscribe(ctx, "news")
		defer subscription.Close()
		receivers, err := client.Publish(ctx, "news", "").Result()
		missed = err == nil && receivers == 0
	})(run)
	if missed {
		run.Fail("no receiver")
	}
}
