package locktest

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// These tests are about the manual's crash test with a retry of its own.

var retryTest = []Option{Expiries(0), Faults(1, Crash)}

// retriedAfter asserts that the work is done exactly once. If it is idempotent, doing it again has no effect.
func retriedAfter(delay time.Duration, isIdempotent bool, handle handler) func(*Run) {
	return func(run *Run) {
		times := 0
		for _, start := range []time.Duration{0, delay} {
			run.Process(func(ctx context.Context, client *redis.Client) {
				time.Sleep(start)
				handle(ctx, client, fixedID(), func() {
					if Step(ctx, "work"); !isIdempotent || times == 0 {
						times++
					}
				})
			})
		}
		run.Wait()
		if times != 1 {
			run.Errorf("done %d times", times)
		}
	}
}

func leavesLockToExpire(ctx context.Context, client *redis.Client, id string, work func()) {
	if client.SetNX(ctx, "lock"+id, 1, 10*time.Second).Val() {
		creditThenMark(ctx, client, work)
	}
}

func TestRetryOfItsOwn(t *testing.T) {
	for name, c := range map[string]struct {
		handle       handler
		isIdempotent bool
		failure      string
	}{
		"a claim without a TTL":        {claimThenRecord(0, 24*time.Hour), true, "done 0 times"},
		"a double credit":              {claimThenRecord(30*time.Second, 24*time.Hour), false, "done 2 times"},
		"an idempotent credit":         {claimThenRecord(30*time.Second, 24*time.Hour), true, ""},
		"an unreleased lock":           {leavesLockToExpire, false, "done 2 times"},
		"the same lock, and no damage": {leavesLockToExpire, true, ""},
	} {
		result := resultOf(t, retriedAfter(time.Minute, c.isIdempotent, c.handle), retryTest...)
		require.Equal(t, c.failure == "", result.Failure == "", "%s: %s", name, result.Failure)
		require.Contains(t, result.Failure, c.failure, name)
	}
}

func TestLongSleepNeedsTimeLimit(t *testing.T) {
	const limit = 5 * time.Minute
	failure := func(delay time.Duration, options ...Option) string {
		return resultOf(t, retriedAfter(delay, true, leavesLockToExpire), append(options, retryTest...)...).Failure
	}
	require.Empty(t, failure(limit-time.Second))
	require.NotEmpty(t, failure(limit+time.Second))
	require.Empty(t, failure(limit+time.Second, TimeLimit(2*limit)))
}

// The printed test stays as it is, and only Buy changes.
func TestPrintedRetryFailsForSETNXThenEXPIRE(t *testing.T) {
	testlevel.Long(t)
	run := newModule(t, "tickets")
	folder := filepath.Dir(run("go", "env", "GOMOD"))
	buy, err := os.ReadFile("testdata/setnx_expire/shop.go")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(folder, "shop.go"), buy, 0o600))

	output := run("go", "test", "-run", "^TestRetryAfterCrash$")
	require.Contains(t, output, "--- FAIL: TestRetryAfterCrash")
	require.Contains(t, output, "a run fails if a process crashes")
	require.Regexp(t, `actual *: 0`, output)
}
