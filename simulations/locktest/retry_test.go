package locktest

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
	renewal "redislocklab/stage5_renewal"
)

// These tests are about the manual's test with a retry of its own.

var retryTest = []Option{Expiries(0), Preemptions(0), Faults(1, Crash, NetworkError)}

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

// A watchdog keeps the lock while the work lasts. After a crash, the lock then stays for one more lease.
func TestRetrySleepsForTheWorkPlusTheLease(t *testing.T) {
	const duration, lease = 20 * time.Second, 10 * time.Second
	slow := func(ctx context.Context, client *redis.Client, _ string, work func()) {
		_ = renewal.WithLock(ctx, client, "job", lease, time.Second, func(context.Context) error {
			time.Sleep(duration)
			work()
			return nil
		})
	}
	failure := func(delay time.Duration) string {
		return resultOf(t, retriedAfter(delay, true, slow), retryTest...).Failure
	}
	require.Contains(t, failure(lease+time.Second), "done 0 times")
	require.Contains(t, failure(duration+time.Second), "done 0 times")
	require.Empty(t, failure(duration+lease+time.Second))
}

// The printed test stays as it is, except that the database and then Buy are replaced.
func TestPrintedRetry(t *testing.T) {
	testlevel.Long(t)
	run := newModule(t, "tickets")
	folder := filepath.Dir(run("go", "env", "GOMOD"))
	install := func(source, name string, edits ...string) {
		text, err := os.ReadFile(source)
		require.NoError(t, err)
		edited := strings.NewReplacer(edits...).Replace(string(text))
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(edited), 0o600))
	}
	retry := func() string { return run("go", "test", "-v", "-run", "^TestRetryAfterCrashOrError$") }

	require.Regexp(t, `(?s)actual *: 2.*--- FAIL: TestRetryAfterCrashOrError`, retry(), "the retry buys a second ticket")

	install("testdata/tickets/with_options_test.go", "with_options_test.go", "newFakeDatabase(2)", "newGuardedDatabase(2)")
	require.Regexp(t, `(?s)runs pass.*crash.*failed call.*--- PASS: TestRetryAfterCrashOrError`, retry())

	install("testdata/setnx_expire/shop.go", "shop.go")
	output := retry()
	require.Regexp(t, `(?s)actual *: 0.*--- FAIL: TestRetryAfterCrashOrError`, output)
	require.Regexp(t, `A crashes\s+60s +B SET lock a nx -> nil`, output, "the lock never expires")
}
