package shopcheck

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/shop"
	lua "redislocklab/stage3_lua"
	renewal "redislocklab/stage5_renewal"
)

// A reader's possible answers to exercise 16 are combined from these parts. Package workshop tests the starter and the answer.

func sendReport(ctx context.Context, _ *redis.Client, reports shop.Reports, period string) error {
	return reports.Send(ctx, period)
}

func markDone(ctx context.Context, _ *redis.Client, reports shop.Reports, period string) error {
	return reports.MarkDone(ctx, period)
}

// inOrder stops at the first error.
func inOrder(first, second Job) Job {
	return func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error {
		if err := first(ctx, client, reports, period); err != nil {
			return err
		}
		return second(ctx, client, reports, period)
	}
}

func ignoringError(job Job) Job {
	return func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error {
		_ = job(ctx, client, reports, period)
		return nil
	}
}

// withRetry tries again after an error.
func withRetry(job Job) Job {
	return func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error {
		if job(ctx, client, reports, period) == nil {
			return nil
		}
		return job(ctx, client, reports, period)
	}
}

// takingErrorFor runs the job unless the report is done. If IsDone fails, it assumes an answer.
func takingErrorFor(assumed bool, job Job) Job {
	return func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error {
		done, err := reports.IsDone(ctx, period)
		assumesDone := err != nil && assumed
		if done || assumesDone {
			return nil
		}
		return job(ctx, client, reports, period)
	}
}

func unlessDone(job Job) Job {
	return func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error {
		done, err := reports.IsDone(ctx, period)
		if err != nil || done {
			return err
		}
		return job(ctx, client, reports, period)
	}
}

// recordedInRedis sends the report unless a key says that it was sent.
func recordedInRedis(key func(period string) string, ttl time.Duration) Job {
	return func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error {
		found, err := client.Exists(ctx, key(period)).Result()
		if err != nil || found > 0 {
			return err
		}
		if err := reports.Send(ctx, period); err != nil {
			return err
		}
		return client.Set(ctx, key(period), 1, ttl).Err()
	}
}

func waitingForLock(job Job) Job {
	return func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error {
		lock := renewal.New(client, "report")
		if err := lock.Lock(ctx, 10*time.Second); err != nil {
			return err
		}
		defer lock.Unlock(ctx)
		return job(ctx, client, reports, period)
	}
}

// leaking runs first and then last under a watchdog, which keeps the lock for ever if last fails.
func leaking(first, last Job) Job {
	return func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error {
		lock := renewal.New(client, "report")
		if taken, err := lock.TryLock(ctx, 10*time.Second); !taken {
			return err
		}
		err := first(ctx, client, reports, period)
		if err == nil && last(ctx, client, reports, period) != nil {
			return nil
		}
		return errors.Join(err, lock.Unlock(ctx))
	}
}

type unlocking bool

const unlocks, neverUnlocks unlocking = true, false

func withLease(ttl time.Duration, unlock unlocking, job Job) Job {
	return func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error {
		lock := lua.New(client, period)
		taken, err := lock.TryLock(ctx, ttl)
		if err != nil || !taken {
			return err
		}
		if unlock {
			defer lock.Unlock(ctx)
		}
		return job(ctx, client, reports, period)
	}
}

func TestShortRunKeepsEveryStartOfAReport(t *testing.T) {
	testlevel.Long(t)
	e, _ := ExerciseIn("simulations/shop/exercise16")
	for name, job := range map[string]Job{
		"slow":       withLease(10*time.Second, unlocks, unlessDone(inOrder(sendReport, markDone))),
		"whole-hour": waitingForLock(recordedInRedis(func(period string) string { return period }, 10*time.Minute)),
	} {
		s, err := e.FindSituation(name)
		require.NoError(t, err)
		result, err := e.Check(t, Handler{Start: func(int) any { return job }}, s, "")
		require.NoError(t, err)
		start := i18n.Sprintf("start the report %s", "2026-03-01T09")
		short := drawing.ShortRows(result.Trace, Columns, 14, e.Own.Decisive)
		require.Greater(t, strings.Count(short, start), 1, short)
		require.Equal(t, strings.Count(Timeline(result), start), strings.Count(short, start), short)
	}
}

func TestShortDeadlineIsNamedAsTheCause(t *testing.T) {
	testlevel.Long(t)
	job := func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error {
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		return withLease(2*time.Minute, unlocks, unlessDone(inOrder(sendReport, markDone)))(ctx, client, reports, period)
	}
	e, _ := ExerciseIn("simulations/shop/exercise16")
	s, err := e.FindSituation("slow")
	require.NoError(t, err)
	result, err := e.Check(t, Handler{Start: func(int) any { return job }}, s, "")
	require.NoError(t, err)
	require.Contains(t, result.Failure, "Send's context allowed it only 60s")
	require.Contains(t, Timeline(result), i18n.Sprintf("Send stops: %v", context.DeadlineExceeded))
}

func TestJobAnswers(t *testing.T) {
	const enough = 2 * time.Minute
	sendAndMark := inOrder(sendReport, markDone)
	byPeriod := func(period string) string { return "sent:" + period }
	oneKey := func(string) string { return "sent" }
	e, _ := ExerciseIn("simulations/shop/exercise16")
	for _, answer := range []struct {
		name, failsIn string
		job           Job
	}{
		{"waits for the lock", "", waitingForLock(unlessDone(sendAndMark))},
		{"has a long lease", "", withLease(enough, unlocks, unlessDone(sendAndMark))},
		{"keeps its record in Redis", "", withLease(enough, neverUnlocks, recordedInRedis(byPeriod, 2*time.Hour))},
		{"sends if IsDone fails", "", withLease(enough, unlocks, takingErrorFor(false, inOrder(withRetry(sendReport), markDone)))},

		{"does nothing", "clocks", func(context.Context, *redis.Client, shop.Reports, string) error { return nil }},
		{"has no lock", "together", unlessDone(sendAndMark)},
		{"checks before it locks", "together", unlessDone(withLease(enough, unlocks, sendAndMark))},
		{"has a short lease", "slow", withLease(30*time.Second, unlocks, unlessDone(sendAndMark))},
		{"keeps the lock for an hour", "crash", withLease(time.Hour, neverUnlocks, sendReport)},
		{"marks first", "crash", waitingForLock(unlessDone(inOrder(markDone, sendReport)))},
		{"ignores the error of Send", "failed-call", withLease(enough, unlocks, unlessDone(inOrder(ignoringError(sendReport), markDone)))},
		{"marks after two tries", "send-outage", withLease(enough, unlocks, unlessDone(inOrder(ignoringError(withRetry(sendReport)), markDone)))},
		{"marks if IsDone fails", "read-outage", withLease(enough, unlocks, inOrder(takingErrorFor(true, sendReport), markDone))},
		{"has one record for all periods", "next-hour", withLease(enough, unlocks, recordedInRedis(oneKey, 0))},
		{"keeps the lock if MarkDone fails", "hour-fault", leaking(unlessDone(sendReport), unlessDone(markDone))},
		{"keeps the lock for four minutes", "whole-hour", withLease(4*time.Minute, neverUnlocks, sendReport)},
	} {
		t.Run(answer.name, func(t *testing.T) {
			if answer.name != "has no lock" {
				testlevel.Long(t)
			}
			h, err := e.Handler(func(int) any { return answer.job })
			require.NoError(t, err)
			situations, _, err := e.Select(answer.failsIn, "")
			require.NoError(t, err)
			for _, s := range situations {
				result, err := e.Check(t, h, s, "")
				require.NoError(t, err, s.Name)
				if answer.failsIn == "" {
					require.Empty(t, result.Failure, "%s\n%s", s.Name, Timeline(result))
				} else {
					require.Contains(t, result.Failure, "2026-03-01T", "only damage to a report names its period")
					require.NotContains(t, Timeline(result), "* lock:{report}:", "the expiry of a lock's additional key")
				}
			}
		})
	}
}
