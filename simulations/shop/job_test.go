package shop_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/shop"
	lua "redislocklab/stage3_lua"
	renewal "redislocklab/stage5_renewal"
)

// TestScheduledJob shows why a job needs both a lock and a record, in the situations of exercise 16. job.md refers
// to its last run.
func TestScheduledJob(t *testing.T) {
	exercise, _ := shopcheck.ExerciseIn("simulations/shop/exercise16")
	fails := func(title string, job shopcheck.Job, situation, schedule string) bool {
		handler, err := exercise.Handler(func(int) any { return job })
		require.NoError(t, err)
		s, err := exercise.FindSituation(situation)
		require.NoError(t, err)
		result, err := exercise.Check(t, handler, s, schedule)
		require.NoError(t, err)
		timeline := shopcheck.Timeline(result)
		if timeline == "" {
			timeline = "no run fails\n"
		}
		fmt.Fprintf(t.Output(), "\n%s: %s\n\n%s", title, s.Title, timeline)
		return result.Failure != ""
	}
	require.True(t, fails("the job unlocks", lockOnly(true), "clocks", ""))
	require.True(t, fails("the job keeps the lock", lockOnly(false), "crash", ""))

	sent := map[shop.Reports]int{} // each run has its own Reports
	advice := lockAndRecord(func(reports shop.Reports) { sent[reports]++ })
	require.False(t, fails("a lock and a record", advice, "clocks", ""))
	require.False(t, fails("a lock and a record", advice, "crash", ""))

	clear(sent)
	require.False(t, fails("the report is sent, but not recorded", advice, "crash", "AAABAAc"))
	require.Equal(t, []int{2}, slices.Compact(slices.Collect(maps.Values(sent))))
}

func lockOnly(unlocks bool) shopcheck.Job {
	return func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error {
		lock := lua.New(client, period)
		taken, err := lock.TryLock(ctx, time.Hour)
		if err != nil || !taken {
			return err
		}
		if unlocks {
			defer lock.Unlock(ctx)
		}
		return reports.Send(ctx, period)
	}
}

func lockAndRecord(onSent func(shop.Reports)) shopcheck.Job {
	return func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error {
		return renewal.WithLock(ctx, client, "report", 10*time.Second, 0, func(ctx context.Context) error {
			done, err := reports.IsDone(ctx, period)
			if err != nil || done {
				return err
			}
			if err := reports.Send(ctx, period); err != nil {
				return err
			}
			onSent(reports)
			return reports.MarkDone(ctx, period)
		})
	}
}
