package locktest

import (
	"context"
	"crypto/rand"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/support/testlevel"
	renewal "redislocklab/stage5_renewal"
)

// crashTest has the manual's options for "What if a process dies?".
var crashTest = []Option{MaxPause(time.Second), Faults(1, Crash)}

// resultOf is Explore, but returns the result instead of failing the test.
func resultOf(t *testing.T, test func(*Run), options ...Option) appcheck.Result {
	t.Helper()
	s := defaultSettings()
	for _, option := range options {
		option.apply(&s)
	}
	result, err := s.execute(t, func(run *appcheck.Run) { test(&Run{run}) })
	require.NoError(t, err)
	require.False(t, result.Stopped)
	return result
}

// locker calls work while it holds a lock, and gives up if the lock is busy.
type locker func(ctx context.Context, client *redis.Client, work func())

func withSetNX(ttl time.Duration) locker {
	const release = `if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0`
	return func(ctx context.Context, client *redis.Client, work func()) {
		token := rand.Text()
		if client.SetNX(ctx, "lock:hook", token, ttl).Val() {
			defer client.Eval(ctx, release, []string{"lock:hook"}, token)
			work()
		}
	}
}

func withStage5(wait time.Duration) locker {
	return func(ctx context.Context, client *redis.Client, work func()) {
		_ = renewal.WithLock(ctx, client, "hook", 10*time.Second, wait, func(context.Context) error { work(); return nil })
	}
}

type webhook func(ctx context.Context, client *redis.Client, credit func())

func creditThenMark(ctx context.Context, client *redis.Client, credit func()) {
	if client.Exists(ctx, "seen").Val() == 0 {
		credit()
		client.Set(ctx, "seen", 1, time.Hour)
	}
}

// The mark expires too, but a delivery an hour later is not what the crash test asks about.
func markThenCredit(ctx context.Context, client *redis.Client, credit func()) {
	if client.SetNX(ctx, "seen", 1, time.Hour).Val() {
		credit()
	}
}

func deliveredTwice(lock locker, handle webhook) func(*Run) {
	return func(run *Run) {
		credits := 0
		for range 2 {
			run.Process(func(ctx context.Context, client *redis.Client) {
				lock(ctx, client, func() {
					handle(ctx, client, func() { Step(ctx, "credit"); credits++ })
				})
			})
		}
		run.Wait()
		require.LessOrEqual(run, credits, 1)
	}
}

func TestRetryAfterACrashFindsUnfinishedWork(t *testing.T) {
	for lockName, lock := range map[string]locker{
		"SETNX": withSetNX(10 * time.Second), "WithLock": withStage5(0), "WithLock that waits": withStage5(2 * time.Second),
	} {
		for _, maxPause := range []time.Duration{time.Second, 0, 9 * time.Second, time.Minute} {
			t.Run(lockName+"/"+maxPause.String(), func(t *testing.T) {
				if maxPause != time.Second {
					testlevel.Long(t)
				}
				test, options := deliveredTwice(lock, creditThenMark), []Option{MaxPause(maxPause), Faults(1, Crash)}
				if maxPause == time.Minute { // a pause alone would be a simpler failure
					options = append(options, Replay(resultOf(t, test, crashTest...).Schedule))
				}
				found := resultOf(t, test, options...)
				requireLateStart(t, found, options...)

				again := resultOf(t, test, append(options, Replay(found.Schedule))...)
				requireLateStart(t, again, options...)
				require.Equal(t, timeline(found), timeline(again))
			})
		}
	}
}

func requireLateStart(t *testing.T, result appcheck.Result, options ...Option) {
	t.Helper()
	require.NotEmpty(t, result.Failure)
	require.Equal(t, "a run fails if a process crashes and B starts 10.001s later\n(locktest.Faults(0) excludes this run)\n",
		describeNeeds(result, boundsOf(options...)))
	require.Contains(t, timeline(result), "B starts 10.001s later")
	require.NotContains(t, timeline(result), "paused")
	require.False(t, exceedsMaxPause(result, boundsOf(options...)))
}

// MaxPause wouldn't exclude the run, so it must not be suggested to a test without that option either.
func TestLateStartWithoutMaxPause(t *testing.T) {
	test := deliveredTwice(withSetNX(10*time.Second), creditThenMark)
	options := []Option{Faults(1, Crash), Replay(resultOf(t, test, crashTest...).Schedule)}
	requireLateStart(t, resultOf(t, test, options...), options...)
}

// A has finished, and B is held back until the mark expires.
func TestLateStartWithoutACrashIsAPause(t *testing.T) {
	result := resultOf(t, deliveredTwice(withSetNX(10*time.Second), creditThenMark), Replay("AAAAAtB"))
	require.Contains(t, timeline(result), "B paused for 3600.001s")
	require.Contains(t, describeNeeds(result, boundsOf(crashTest...)), "excludes such a pause")
	require.True(t, exceedsMaxPause(result, boundsOf(crashTest...)))
}

func TestLongestLease(t *testing.T) {
	for ttl, found := range map[time.Duration]bool{15 * time.Minute: true, 16 * time.Minute: false} {
		result := resultOf(t, deliveredTwice(withSetNX(ttl), creditThenMark), crashTest...)
		require.Equal(t, found, result.Failure != "", ttl)
	}
}

func TestCrashTestPassesIfTheMarkComesFirst(t *testing.T) {
	Explore(t, deliveredTwice(withSetNX(10*time.Second), markThenCredit), crashTest...)
	if testlevel.IsLong() {
		Explore(t, deliveredTwice(withStage5(0), markThenCredit), crashTest...)
	}
}

// A key that is never deleted stands for a period, and the next period may run the job again.
func TestCrashTestDoesNotWaitForTheNextPeriod(t *testing.T) {
	Explore(t, func(run *Run) {
		jobs := 0
		for range 2 {
			run.Process(func(ctx context.Context, client *redis.Client) {
				if client.SetNX(ctx, "job", 1, time.Minute).Val() {
					Step(ctx, "run the job")
					jobs++
					Step(ctx, "report the result")
				}
			})
		}
		run.Wait()
		require.LessOrEqual(run, jobs, 1)
	}, crashTest...)
}

// An idempotency key is deleted after a failure and kept after a success, so it is no lease.
func TestCrashTestDoesNotWaitForARecordToExpire(t *testing.T) {
	for name, c := range map[string]struct {
		kept     time.Duration
		declines int  // of the first attempts
		responds bool // the process can crash after the charge
		faults   Fault
	}{
		"deleted after a decline":      {24 * time.Hour, 1, true, Crash},
		"deleted after a fault":        {10 * time.Minute, 0, true, Crash | LostRequest},
		"kept by a process that lives": {10 * time.Minute, 1, false, Crash},
	} {
		t.Run(name, func(t *testing.T) {
			Explore(t, func(run *Run) {
				charges, attempts := 0, 0
				for range 3 {
					run.Process(func(ctx context.Context, client *redis.Client) {
						if !client.SetNX(ctx, "request:1", 1, c.kept).Val() {
							return
						}
						if attempts++; attempts <= c.declines || client.Incr(ctx, "audit").Err() != nil {
							client.Del(ctx, "request:1")
							return
						}
						Step(ctx, "charge")
						charges++
						if c.responds {
							Step(ctx, "respond")
						}
					})
				}
				run.Wait()
				require.LessOrEqual(run, charges, 1)
			}, MaxPause(time.Second), Faults(1, c.faults), Preemptions(1))
		})
	}
}

// Only a pause makes the audit time out, so the key is deleted in no ordinary run.
func TestCrashTestDoesNotWaitForARecordThatATimeoutDeletes(t *testing.T) {
	Explore(t, func(run *Run) {
		charges := 0
		for range 2 {
			run.Process(func(ctx context.Context, client *redis.Client) {
				if !client.SetNX(ctx, "request:1", 1, 10*time.Minute).Val() {
					return
				}
				limited, cancel := context.WithTimeout(ctx, 500*time.Millisecond)
				defer cancel()
				if client.Incr(limited, "audit").Err() != nil {
					client.Del(ctx, "request:1")
					return
				}
				Step(ctx, "charge")
				charges++
				Step(ctx, "respond")
			})
		}
		run.Wait()
		require.LessOrEqual(run, charges, 1)
	}, crashTest...)
}
