package appcheck

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/golden"
	"redislocklab/simulations/internal/support/testlevel"
)

// logsOf explores processes that write to a log, and returns the different logs.
func logsOf(t *testing.T, bounds Bounds, all ...func(context.Context, *redis.Client, func(any))) []string {
	logs := map[string]bool{}
	require.Empty(t, explore(t, func(run *Run) {
		var log []string
		for _, f := range all {
			run.Process(func(ctx context.Context, client *redis.Client) {
				f(ctx, client, func(entry any) { log = append(log, fmt.Sprint(entry)) })
			})
		}
		run.Wait()
		logs[strings.Join(log, " ")] = true
	}, bounds).Failure)
	return slices.Collect(maps.Keys(logs))
}

func pay(ctx context.Context, _ *redis.Client, log func(any)) {
	OnCrash(ctx, func() { log("crash") })
	err := Call(ctx, "pay", func() error { log("effect"); return nil }, func() { log("abort") })
	log(err == nil)
}

func TestOutcomesOfACall(t *testing.T) {
	const healthy = "effect true"
	for kinds, want := range map[faults.Kinds][]string{
		faults.KindFailedCall: {healthy, "abort false", "effect false", "false effect"},
		faults.KindCrash:      {healthy, "abort crash", "effect crash"},
		faults.AllKinds &^ faults.KindFailedCall &^ faults.KindCrash: {healthy},
	} {
		require.ElementsMatch(t, want, logsOf(t, within(0, kinds), pay), kinds)
	}
	require.Contains(t, logsOf(t, within(0, DefaultBounds().Kinds), pay), "false effect")
}

func TestLateEffectHappensAtAnyStepAndSurvivesACrash(t *testing.T) {
	bounds := within(0, faults.KindFailedCall|faults.KindCrash)
	bounds.Faults = 2
	logs := logsOf(t, bounds, func(ctx context.Context, client *redis.Client, log func(any)) {
		pay(ctx, client, log)
		time.Sleep(30 * time.Second)
		Step(ctx, "look")
		log("look")
	})
	require.Subset(t, logs, []string{"false effect look", "false look effect", "false crash effect"})
	for _, log := range logs {
		require.Equal(t, 1, strings.Count(log, "effect")+strings.Count(log, "abort"), log)
	}
}

func TestProcessCanWaitForALateEffect(t *testing.T) {
	testlevel.Long(t)
	for name, wait := range map[string]func(context.Context, chan struct{}){
		"blocks": func(_ context.Context, row chan struct{}) { <-row },
		"polls": func(ctx context.Context, row chan struct{}) {
			for len(row) == 0 {
				time.Sleep(time.Millisecond)
				Step(ctx, "look")
			}
		},
	} {
		bounds := within(0, faults.KindFailedCall)
		bounds.TimeLimit = 10 * time.Second
		require.Empty(t, explore(t, processes(func(ctx context.Context, _ *redis.Client) {
			row := make(chan struct{}, 1)
			unlock := func() { row <- struct{}{} }
			_ = Call(ctx, "commit", func() error { unlock(); return nil }, unlock)
			wait(ctx, row)
		}), bounds).Failure, name)
	}
}

func TestCallWithAnEndedContextIsNotMade(t *testing.T) {
	logs := logsOf(t, within(0, faults.KindFailedCall), func(ctx context.Context, client *redis.Client, log func(any)) {
		ctx, cancel := context.WithCancel(ctx)
		cancel()
		pay(ctx, client, log)
	})
	require.Equal(t, []string{"abort false"}, logs)
}

func TestPauseBeforeACallCanOutlastItsDeadline(t *testing.T) {
	logs := logsOf(t, within(1, 0), func(ctx context.Context, client *redis.Client, log func(any)) {
		ctx, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		pay(ctx, client, log)
	})
	require.ElementsMatch(t, []string{"effect true", "abort false"}, logs)
}

// The deadline is half of the lease. Whatever writes, the process can be paused after the check of its context.
func TestDeadlineFencesNoWrite(t *testing.T) {
	testlevel.Long(t)
	for name, write := range map[string]func(context.Context, *redis.Client, func() error){
		"Call": func(ctx context.Context, _ *redis.Client, effect func() error) { _ = Call(ctx, "sell", effect, nil) },
		"command": func(ctx context.Context, client *redis.Client, effect func() error) {
			if client.Incr(ctx, "sold").Err() == nil {
				_ = effect()
			}
		},
		"commit": func(ctx context.Context, _ *redis.Client, effect func() error) {
			db := sql.OpenDB(fakeSQL{commit: func() error { return Call(ctx, "commit", effect, nil) }})
			defer db.Close()
			if tx, err := db.BeginTx(ctx, nil); err == nil {
				_ = tx.Commit()
			}
		},
	} {
		program := lastTicket(2, func(ctx context.Context, client *redis.Client, db *database) {
			ctx, cancel := context.WithTimeout(ctx, ttl/2)
			defer cancel()
			if client.SetNX(ctx, "lock", "", ttl).Val() && db.read(ctx) > 0 {
				write(ctx, client, func() error { db.left--; db.sold++; return nil })
			}
		})
		result := explore(t, program, within(1, 0))
		require.NotEmpty(t, result.Failure, name)
		require.True(t, slices.ContainsFunc(result.Trace, func(e trace.Event) bool { return e.Call == trace.ContextCheck }), name)
		require.Empty(t, explore(t, program, pausesUpTo(time.Second)).Failure, name)
	}
}

func TestCallOfAGoroutineThatOutlivesItsProcess(t *testing.T) {
	logs := logsOf(t, within(1, faults.KindFailedCall), func(ctx context.Context, client *redis.Client, log func(any)) {
		time.AfterFunc(time.Millisecond, func() { pay(ctx, client, log) })
	})
	require.Subset(t, logs, []string{"effect true", "abort false", "effect false", "false effect"})
}

func TestCallOutsideOfAProcessHasItsEffect(t *testing.T) {
	declined := errors.New("declined")
	call := func() {
		require.Equal(t, declined, Call(context.Background(), "pay", func() error { return declined }, t.Fail))
	}
	call()
	explore(t, func(run *Run) {
		call()
		processes(func(context.Context, *redis.Client) {})(run)
		call()
	}, within(0, faults.KindFailedCall))
}

func TestCodeOfAnotherSystemIsAtomic(t *testing.T) {
	program := func(code func(context.Context)) Program {
		return processes(func(ctx context.Context, _ *redis.Client) {
			OnCrash(ctx, func() { code(ctx) })
			_ = Call(ctx, "commit", func() error { code(ctx); return nil }, nil)
		})
	}
	for _, kind := range []faults.Kinds{faults.KindFailedCall, faults.KindCrash} {
		steps := func(ctx context.Context) { Step(ctx, "write"); Step(context.Background(), "write") }
		require.Empty(t, explore(t, program(steps), within(0, kind)).Failure)
		_, err := Explore(t, program(func(context.Context) { time.Sleep(time.Second) }), within(0, kind))
		require.EqualError(t, err, blockedEffect)
	}
}

// The crash comes after BLPOP has returned, in the step of another process.
func TestOnCrashRunsForACrashInABlockedCommand(t *testing.T) {
	logs := logsOf(t, within(0, faults.KindCrash), func(ctx context.Context, client *redis.Client, log func(any)) {
		OnCrash(ctx, func() { log("crash") })
		client.BLPop(ctx, time.Second, "jobs")
		log("end")
	}, func(ctx context.Context, client *redis.Client, _ func(any)) { client.RPush(ctx, "jobs", 1) })
	require.ElementsMatch(t, []string{"end", "crash"}, logs)
}

func TestTimelinesOfCallsAndResends(t *testing.T) {
	program := processes(func(ctx context.Context, client *redis.Client) {
		_ = Call(ctx, "pay", func() error { return errors.New("declined") }, nil)
		client.Incr(ctx, "n")
	})
	var text strings.Builder
	for _, steps := range []string{"A", "An", "Ah", "Ay", "Ak", "As", "AAg"} {
		result, err := Replay(t, program, DefaultBounds(), steps)
		require.NoError(t, err)
		require.Contains(t, result.Trace[0].Source, "call_test.go:")
		for i := range result.Trace {
			result.Trace[i].Source = ""
		}
		fmt.Fprintf(&text, "%s\n%s", steps, timeline(result))
	}
	golden.Require(t, "calls", text.String())
}
