package appcheck

import (
	"context"
	"fmt"
	randv2 "math/rand/v2"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

const backoff = 100 * time.Millisecond

// limitedWait tries to acquire the lock after every backoff, and gives up after the timeout.
type limitedWait func(ctx context.Context, client *redis.Client, timeout time.Duration) (acquired bool)

func pollUntil[T any](ctx context.Context, client *redis.Client, over <-chan T) (acquired bool) {
	for !client.SetNX(ctx, "lock", "held", ttl).Val() {
		select {
		case <-time.After(backoff):
		case <-over:
			return false
		}
	}
	return true
}

func untilDeadline(ctx context.Context, client *redis.Client, timeout time.Duration) bool {
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return pollUntil(limited, client, limited.Done())
}

func untilTimer(ctx context.Context, client *redis.Client, timeout time.Duration) bool {
	return pollUntil(ctx, client, time.After(timeout))
}

func untilTimerInGoroutine(ctx context.Context, client *redis.Client, timeout time.Duration) bool {
	acquired := make(chan bool)
	go func() { acquired <- untilTimer(ctx, client, timeout) }()
	return <-acquired
}

// waitsEndOnPolls has processes whose timeouts are different multiples of the backoff. A process that gives up tries once
// more, some time later. With the bug, it then works even without the lock.
func waitsEndOnPolls(n int, wait limitedWait, hasBug bool) Program {
	return func(run *Run) {
		var working atomic.Int32
		for i := range n {
			run.Process(func(ctx context.Context, client *redis.Client) {
				if !wait(ctx, client, time.Duration(i+1)*backoff) {
					time.Sleep(time.Second)
					if !client.SetNX(ctx, "lock", "held", ttl).Val() && !hasBug {
						return
					}
				}
				if working.Add(1) > 1 {
					run.Fail("two holders")
				}
				time.Sleep(2 * time.Second)
				working.Add(-1)
				client.Del(ctx, "lock")
			})
		}
		run.Wait()
	}
}

func TestTieIsNoRandomDelay(t *testing.T) {
	bounds := within(0, 0)
	bounds.Preemptions, bounds.RepeatsSmallSearch = 0, true
	for name, wait := range map[string]limitedWait{"deadline": untilDeadline, "timer": untilTimer, "goroutine": untilTimerInGoroutine} {
		for n := 2; n <= testlevel.Choose(2, 3); n++ { // with two waiters, a sleep can end at three different times
			t.Run(fmt.Sprint(name, "/", n), func(t *testing.T) {
				result, err := Explore(t, waitsEndOnPolls(n, wait, false), bounds)
				require.NoError(t, err)
				require.Empty(t, result.Failure)

				result, err = Explore(t, waitsEndOnPolls(n, wait, true), bounds)
				require.NoError(t, err)
				require.Contains(t, result.Failure, "two holders")
			})
		}
	}
}

// These ties have thousands of outcomes, but all are the same run, because the deadline keeps each last attempt from being sent.
func TestTiesWithADeadlineAreNoChoice(t *testing.T) {
	givesUpOften := func(ctx context.Context, client *redis.Client) {
		client.Set(ctx, "lock", "held", 0)
		for range 14 {
			untilDeadline(ctx, client, backoff)
			time.Sleep(time.Second)
		}
	}
	require.False(t, explore(t, processes(givesUpOften), within(0, 0)).Random)
}

// Even two different delays are refused, although a tie gives as many.
func TestJitterWithFewValuesIsRefused(t *testing.T) {
	for name, sleep := range map[string]func(context.Context, *redis.Client, time.Duration){
		"a sleep": func(_ context.Context, _ *redis.Client, d time.Duration) { time.Sleep(d) },
		"before a constant sleep": func(_ context.Context, _ *redis.Client, d time.Duration) {
			time.Sleep(d)
			time.Sleep(time.Millisecond)
		},
		"a deadline": func(ctx context.Context, _ *redis.Client, d time.Duration) {
			limited, cancel := context.WithTimeout(ctx, d)
			defer cancel()
			<-limited.Done()
		},
		"a TTL": func(ctx context.Context, client *redis.Client, d time.Duration) {
			client.Set(ctx, "cache", "", d)
			time.Sleep(time.Minute)
		},
	} {
		for _, values := range testlevel.Choose([]int{2}, []int{2, 3, 1000}) {
			t.Run(fmt.Sprint(name, "/", values), func(t *testing.T) {
				jitters := func(ctx context.Context, client *redis.Client) {
					for range 3 {
						sleep(ctx, client, time.Duration(1+randv2.IntN(values))*10*time.Millisecond)
						Step(ctx, "retry")
					}
				}
				requireRefusal(t, randomDelay, processes(jitters, jitters), within(0, 0))
			})
		}
	}
}

// exploreSleepByRun explores two processes that end with a sleep, which can depend on the number of the run. Probes have
// no number, because they are not compared with other runs.
func exploreSleepByRun(t *testing.T, sleep func(nth int)) (Result, error) {
	return exploreSleepsByRun(t, sleep, sleep)
}

// exploreSleepsByRun is like exploreSleepByRun, but each process has its own sleep.
func exploreSleepsByRun(t *testing.T, sleepA, sleepB func(nth int)) (Result, error) {
	bounds, runs := within(0, 0), 0
	bounds.RepeatsSmallSearch = true
	return Explore(t, func(run *Run) {
		if !run.x.plan.probe {
			runs++
		}
		work := func(sleep func(nth int)) func(context.Context, *redis.Client) {
			return func(ctx context.Context, _ *redis.Client) {
				Step(ctx, "read")
				Step(ctx, "write")
				sleep(runs)
			}
		}
		processes(work(sleepA), work(sleepB))(run)
	}, bounds)
}

// delayIn returns a delay that is longer in just the chosen run, so no repetition can see it again.
func delayIn(chosen, nth int) time.Duration {
	if nth == chosen {
		return 3 * backoff
	}
	return backoff
}

func TestRareJitterIsRefused(t *testing.T) {
	for _, chosen := range []int{1, 2, 5, 30} {
		_, err := exploreSleepByRun(t, func(nth int) { time.Sleep(delayIn(chosen, nth)) })
		require.EqualError(t, err, randomDelay, "in run %d", chosen)
	}
}

// chooses stands for a select with a tie. Its two cases sleep for different times, on different lines.
func chooses(first bool) {
	if first {
		time.Sleep(backoff)
		return
	}
	time.Sleep(2 * backoff)
}

// The tests below vary only the runs after this one. These are executed just once, and their sleeps come after the last
// branch of the search, so only the comparison of wake-ups can notice a difference.
const lateRun = 3 * repeatedRuns

// A's tie decides when the last part of B's sleep begins, so only every fourth run repeats the part that had the jitter.
func TestRareJitterAfterATieIsRefused(t *testing.T) {
	const withJitter = 4 * lateRun // by then, the repetitions that examine the tie are over
	tie := func(nth int) { chooses(nth <= lateRun || nth%4 == 0) }
	_, err := exploreSleepsByRun(t, tie, func(int) { time.Sleep(time.Second + backoff) })
	require.NoError(t, err, "the tie alone must not be refused")

	_, err = exploreSleepsByRun(t, tie, func(nth int) { time.Sleep(time.Second + delayIn(withJitter, nth)) })
	require.EqualError(t, err, randomDelay)
}

func TestRareOutcomeOfATieIsARandomChoice(t *testing.T) {
	for _, period := range []int{2, 64} { // one tie, and six in a row
		result, err := exploreSleepByRun(t, func(nth int) { chooses(nth <= lateRun || nth%period != 0) })
		require.NoError(t, err, "one run in %d", period)
		require.True(t, result.Random)
	}
}

// After many ties, a sleep may never recur. Here, no later run reaches it.
func TestSleepThatDoesNotRecurIsNoJitter(t *testing.T) {
	result, err := exploreSleepByRun(t, func(nth int) {
		if nth <= lateRun {
			chooses(nth != lateRun)
		}
	})
	require.NoError(t, err)
	require.True(t, result.Random)
}
