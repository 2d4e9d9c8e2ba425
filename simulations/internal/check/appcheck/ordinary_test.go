package appcheck

import (
	"context"
	"fmt"
	"maps"
	"math/rand"
	randv2 "math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/testlevel"
)

// requireRefusal requires the message with this format, and that it names a line of a test if it names any.
func requireRefusal(t *testing.T, format string, program Program, bounds Bounds) {
	t.Helper()
	_, err := Explore(t, program, bounds)
	before, after, hasLine := strings.Cut(format, "%s")
	require.ErrorContains(t, err, before)
	require.ErrorContains(t, err, after)
	require.Equal(t, hasLine, strings.Contains(err.Error(), "_test.go:"), err)
}

func withJitter(jitter func(n int) int) Program {
	return lastTicket(2, func(ctx context.Context, client *redis.Client, db *database) {
		for !client.SetNX(ctx, "lock", jitter(1e9), ttl).Val() {
			time.Sleep(time.Second + time.Duration(jitter(1000))*time.Millisecond)
		}
		sell(ctx, client, db)
		client.Del(ctx, "lock")
	})
}

func TestJitterInParallelTests(t *testing.T) {
	for expiries := range 4 {
		t.Run("", func(t *testing.T) {
			t.Parallel()
			result := explore(t, withJitter(rand.Intn), within(expiries%2, 0))
			require.Equal(t, expiries%2 == 1, result.Failure != "")
			require.True(t, result.Seeded)
			require.False(t, explore(t, lastTicket(2, withStage3(sell)), within(0, 0)).Seeded)
		})
	}
}

func TestSeedEndsWithTheExploration(t *testing.T) {
	settings := os.Getenv("GODEBUG")
	drawAfterwards := func() int64 {
		explore(t, withJitter(rand.Intn), within(0, 0))
		return rand.Int63()
	}
	require.NotEqual(t, drawAfterwards(), drawAfterwards())
	require.Equal(t, settings, os.Getenv("GODEBUG"))
}

// Whatever the explored code does, short of giving two runs for one schedule, another goroutine gets new numbers.
func TestDrawsOfANeighbourFixNoSeed(t *testing.T) {
	for name, h := range map[string]handler{"passes": withStage3(sell), "fails": sell} {
		seen, draws := map[int64]bool{}, 0
		result := explore(t, func(run *Run) {
			seen[rand.Int63()] = true // as a parallel test would, at any time
			draws++
			lastTicket(2, h)(run)
		}, within(0, 0))
		require.False(t, result.Seeded, name)
		require.Len(t, seen, draws, name)
	}
}

// Released versions print this schedule, and their seed gives this delay.
func TestSavedScheduleWithJitterReplays(t *testing.T) {
	program := pausedHolder(0, func(ctx context.Context, _ *redis.Client) {
		time.Sleep(time.Duration(1+rand.Intn(500)) * time.Millisecond)
		Step(ctx, "wake up")
	}, func(waited time.Duration) bool { return waited == 388*time.Millisecond })
	result, err := Replay(t, program, within(1, 0), "ABwA")
	require.NoError(t, err)
	require.NotEmpty(t, result.Failure)
}

func TestFailureThatTheFixedSeedLacksIsReported(t *testing.T) {
	for range 50 { // until the first run happens to fail
		result, err := Explore(t, func(run *Run) {
			processes(takesSteps(1))(run)
			if rand.Intn(2) == 0 { // with the fixed seed, it is 1
				run.Fail("tails")
			}
		}, within(0, 0))
		require.NoError(t, err)
		if result.Failure != "" {
			require.Equal(t, "A+", result.Schedule)
			return
		}
	}
	t.Fatal("no exploration has reported the failure")
}

func TestEveryUseOfRandomNumbersGetsTheSeed(t *testing.T) {
	for name, main := range map[string]function{
		"a value": func(ctx context.Context, client *redis.Client) { client.Set(ctx, "seat", rand.Intn(1e6), 0) },
		"an order": func(ctx context.Context, client *redis.Client) {
			for _, i := range rand.Perm(3) {
				client.Incr(ctx, fmt.Sprint("n", i))
			}
		},
	} {
		result := explore(t, processes(main), within(0, 0))
		require.True(t, result.Seeded, name)
		require.Empty(t, result.MapOrder, name)
	}
}

func TestJitterWithoutASeed(t *testing.T) {
	requireRefusal(t, randomDelay, withJitter(randv2.IntN), within(0, 0))
}

// Each goroutine has its own second command, but the first ones look the same.
func TestGoroutinesThatBeginAlike(t *testing.T) {
	for name, start := range map[string]func(*sync.WaitGroup, func()){
		"siblings": (*sync.WaitGroup).Go,
		"cousins":  func(all *sync.WaitGroup, f func()) { all.Go(func() { all.Go(f) }) },
	} {
		t.Run(name, func(t *testing.T) {
			seen := map[string]bool{}
			bounds := within(0, 0)
			bounds.Preemptions = Unlimited
			program := func(run *Run) {
				var order string
				var mu sync.Mutex
				note := func(i int) {
					mu.Lock()
					defer mu.Unlock()
					order += fmt.Sprint(i)
				}
				run.Process(func(ctx context.Context, client *redis.Client) {
					var all sync.WaitGroup
					for i, command := range []string{"incr", "decr", "del"} {
						start(&all, func() {
							client.Get(ctx, "user")
							note(i)
							client.Do(ctx, command, "n")
							note(i)
						})
					}
					all.Wait()
				})
				run.Wait()
				seen[order] = true
			}
			require.Empty(t, explore(t, program, bounds).Failure)
			require.ElementsMatch(t, orders([]int{2, 2, 2}, -1, Unlimited), slices.Collect(maps.Keys(seen)))

			// A run that ends early wakes all three goroutines at once. The search rarely has one, so force it for the race detector.
			_, err := Replay(t, program, bounds, "AB")
			require.EqualError(t, err, fmt.Sprintf(notEnabled, 2, "B"))
		})
	}
}

// A counter stands for a race between goroutines whose second outcome almost never happens.
func TestRareRunIsNotReliedOn(t *testing.T) {
	testlevel.Long(t)
	program := func(rareRun int) Program {
		runs := 0
		return func(run *Run) {
			runs++
			sleeper := func(ctx context.Context, _ *redis.Client) {
				Step(ctx, "begin")
				_ = rand.Int() // the code draws random numbers, but they decide nothing
				time.Sleep(time.Nanosecond)
				if runs == rareRun {
					Step(ctx, "rare")
				}
				Step(ctx, "usual")
			}
			processes(sleeper, sleeper)(run)
		}
	}
	for rareRun := range 8 {
		require.Empty(t, explore(t, program(rareRun), within(0, 0)).Failure)
	}
}

func TestOldestBlockedWorkerIsServed(t *testing.T) {
	for name, pop := range map[string]func(context.Context, *redis.Client) redis.Cmder{
		"BLPOP": func(ctx context.Context, c *redis.Client) redis.Cmder {
			return c.BLPop(ctx, time.Minute, "none", "list")
		},
		"BLMOVE": func(ctx context.Context, c *redis.Client) redis.Cmder {
			return c.BLMove(ctx, "list", "taken", "LEFT", "LEFT", time.Minute)
		},
		"XREADGROUP": func(ctx context.Context, c *redis.Client) redis.Cmder {
			return c.XReadGroup(ctx, &redis.XReadGroupArgs{Group: "g", Consumer: "c", Streams: []string{"stream", ">"}, Block: time.Minute})
		},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "BLPOP" {
				testlevel.Long(t)
			}
			winners := map[int]bool{}
			result := explore(t, func(run *Run) {
				run.Redis().XGroupCreateMkStream(context.Background(), "stream", "g", "$")
				var served []int
				for worker := range 3 {
					run.Process(func(ctx context.Context, client *redis.Client) {
						time.Sleep(time.Duration(min(2-worker, 1)) * time.Second)
						if err := pop(ctx, client).Err(); err == nil {
							served = append(served, worker)
						} else if err != redis.Nil {
							run.Fail(err.Error())
						}
					})
				}
				run.Process(func(ctx context.Context, client *redis.Client) {
					for range 2 {
						time.Sleep(2 * time.Second)
						client.Eval(ctx, `redis.call("RPUSH", "list", 1) redis.call("XADD", "stream", "*", "job", 1)`, nil)
					}
				})
				run.Wait()
				if len(served) != 2 || served[0] != 2 {
					run.Fail(fmt.Sprint("served: ", served))
					return
				}
				winners[served[1]] = true
			}, within(0, 0))
			require.Empty(t, result.Failure)
			require.False(t, result.Random)
			require.Len(t, winners, 2)
		})
	}
}

func TestOrderOfAMap(t *testing.T) {
	testlevel.Long(t)
	keys := map[string]bool{"a": true, "b": true}
	lockAll := func(order func() []string) function {
		return func(ctx context.Context, client *redis.Client) {
			for _, key := range order() {
				if !client.SetNX(ctx, key, 1, 0).Val() {
					return
				}
			}
		}
	}
	anyOrder := lockAll(func() []string { return slices.Collect(maps.Keys(keys)) })
	requireRefusal(t, mapOrder, processes(anyOrder, anyOrder), within(0, 0))

	harmless := explore(t, processes(anyOrder), within(0, 0))
	require.Empty(t, harmless.Failure)
	require.Contains(t, harmless.MapOrder, "ordinary_test.go:")

	sorted := lockAll(func() []string { return slices.Sorted(maps.Keys(keys)) })
	require.Empty(t, explore(t, processes(sorted, sorted), within(0, 0)).MapOrder)
}

func TestMutexAroundACommand(t *testing.T) {
	twoGoroutines := func(newMutex func() sync.Locker) Program {
		return processes(func(ctx context.Context, client *redis.Client) {
			var both sync.WaitGroup
			mu := newMutex()
			for range 2 {
				both.Go(func() {
					mu.Lock()
					defer mu.Unlock()
					client.Incr(ctx, "n")
				})
			}
			both.Wait()
		})
	}
	requireRefusal(t, contendedMutex, twoGoroutines(func() sync.Locker { return new(sync.Mutex) }), within(0, 0))
	require.Empty(t, explore(t, twoGoroutines(func() sync.Locker { return make(channelMutex, 1) }), within(1, faults.AllKinds)).Failure)
}

type channelMutex chan struct{}

func (m channelMutex) Lock()   { m <- struct{}{} }
func (m channelMutex) Unlock() { <-m }
