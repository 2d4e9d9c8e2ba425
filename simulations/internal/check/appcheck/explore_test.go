package appcheck

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/testlevel"
)

type function = func(ctx context.Context, client *redis.Client)

// processes is a program without assertions.
func processes(all ...function) Program {
	return func(run *Run) {
		for _, f := range all {
			run.Process(f)
		}
		run.Wait()
	}
}

// orders returns the interleavings of processes with so many steps left, with at most so many preemptions.
func orders(left []int, last, preemptions int) (all []string) {
	if slices.Max(left) == 0 {
		return []string{""}
	}
	for p := range left {
		remaining := preemptions
		if last >= 0 && p != last && left[last] > 0 {
			remaining--
		}
		if left[p] > 0 && remaining >= 0 {
			left[p]--
			for _, rest := range orders(left, p, remaining) {
				all = append(all, fmt.Sprint(p)+rest)
			}
			left[p]++
		}
	}
	return all
}

// The processes look alike, and their steps change nothing that the explorer can see.
func TestEveryInterleavingIsTriedOnce(t *testing.T) {
	for seed := range testlevel.Choose[uint64](4, 12) {
		random := rand.New(rand.NewPCG(seed, 0))
		lengths := make([]int, 2+seed%3)
		for i := range lengths {
			lengths[i] = 1 + random.IntN(6-len(lengths))
		}
		bounds, commands := DefaultBounds(), random.Uint64()
		bounds.Preemptions = []int{Unlimited, 2, 0, 1}[seed%4]
		var seen []string
		result := explore(t, func(run *Run) {
			order := ""
			for p, length := range lengths {
				run.Process(func(ctx context.Context, client *redis.Client) {
					for i := range length {
						if commands>>i&1 == 1 {
							client.Get(ctx, "key")
						} else {
							Step(ctx, "")
						}
						order += fmt.Sprint(p)
					}
				})
			}
			run.Wait()
			seen = append(seen, order)
		}, bounds)
		want := orders(lengths, -1, bounds.Preemptions)
		slices.Sort(seen)
		require.Equal(t, want, slices.Compact(seen), "seed %d", seed)
		require.Equal(t, len(want), result.Runs, "seed %d", seed)
	}
}

func TestGoroutinesOfOneProcessInterleave(t *testing.T) {
	result := explore(t, func(run *Run) {
		db := &database{left: 1}
		run.Process(func(ctx context.Context, _ *redis.Client) {
			var both sync.WaitGroup
			both.Go(func() { Step(ctx, "first"); db.sold = 1 })
			both.Go(func() { Step(ctx, "second"); db.sold = 2 })
			both.Wait()
		})
		run.Wait()
		if db.sold != 2 {
			run.Fail("overtaken")
		}
	}, DefaultBounds())
	require.Equal(t, "AA2A", result.Schedule)
}

func TestTimelineHasKeysValuesAndLines(t *testing.T) {
	testlevel.Long(t)
	text := timeline(explore(t, lastTicket(2, withStage5(sell)), within(1, 0)))
	for _, row := range []string{
		`0s  A lock.lua lock:\{ticket\} -> acquired +handlers_test.go:\d+`,
		`0s  A read -> 1 +handlers_test.go:\d+`,
		`10s  \* lock:\{ticket\} expires`,
		`10.001s     B write +handlers_test.go:\d+`,
	} {
		require.Regexp(t, row, text)
	}
}

func TestDataInRedis(t *testing.T) {
	for name, c := range map[string]struct {
		increment function
		timeline  string
	}{
		"GET and SET": {func(ctx context.Context, client *redis.Client) {
			n, _ := client.Get(ctx, "visits:2024-01-01").Int()
			client.Set(ctx, "visits:2024-01-01", n+1, 0)
		}, "SET visits:2024-01-01 41 -> OK"},
		"WATCH": {func(ctx context.Context, client *redis.Client) {
			for client.Watch(ctx, func(tx *redis.Tx) error {
				n, _ := tx.Get(ctx, "visits:2024-01-01").Int()
				_, err := tx.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Set(ctx, "visits:2024-01-01", n+1, 0).Err() })
				return err
			}, "visits:2024-01-01") == redis.TxFailedErr {
			}
		}, ""},
	} {
		result := explore(t, func(run *Run) {
			run.Redis().Set(context.Background(), "visits:2024-01-01", 40, 0)
			processes(c.increment, c.increment)(run)
			if run.Redis().Get(context.Background(), "visits:2024-01-01").Val() != "42" {
				run.Fail("lost update")
			}
		}, within(1, 0))
		require.Equal(t, c.timeline == "", result.Failure == "", name)
		require.Contains(t, timeline(result), c.timeline)
	}
}

func TestPanicIsAFailure(t *testing.T) {
	result := explore(t, processes(
		func(ctx context.Context, client *redis.Client) { client.Set(ctx, "name", "x", 0) },
		func(ctx context.Context, client *redis.Client) { _ = client.Get(ctx, "name").Val()[0] },
	), DefaultBounds())
	require.Regexp(t, `^process B panics at explore_test.go:\d+: .*index out of range`, result.Failure)
	require.Contains(t, timeline(result), "GET name -> nil")
	require.Contains(t, explore(t, func(*Run) { panic("setup") }, DefaultBounds()).Failure, "the test panics at explore_test.go")
}

func TestWorkLimit(t *testing.T) {
	bounds := DefaultBounds()
	bounds.MaxSteps = 20
	result, err := Explore(t, lastTicket(2, withToken(true)), bounds)
	require.NoError(t, err)
	require.True(t, result.Stopped)
}

func TestReplayRejectsOtherSchedules(t *testing.T) {
	for text, want := range map[string]string{
		"A B": "is not a schedule", "AC": "step 2, C,", "A0": "step 1, A0,", "At": "step 2, t,", "Ar": "step 1, Ar,",
		"AABB": "step 4, B,", strings.Repeat("y", 500): "y…",
	} {
		_, err := Replay(t, lastTicket(2, sell), DefaultBounds(), text)
		require.ErrorContains(t, err, want)
	}
}

func TestGoroutinesWithSimilarCommands(t *testing.T) {
	for values, orders := range map[string]int{"abc": 6, "aa": 1} {
		seen := map[string]bool{}
		result := explore(t, func(run *Run) {
			processes(func(ctx context.Context, client *redis.Client) {
				var all sync.WaitGroup
				for _, value := range values {
					all.Go(func() { client.Append(ctx, "key", string(value)) })
				}
				all.Wait()
			})(run)
			seen[run.Redis().Get(context.Background(), "key").Val()] = true
		}, DefaultBounds())
		require.Len(t, seen, orders)
		require.Equal(t, values == "aa", result.Ambiguous)
	}
}

// Only the text of the missing script belongs to the step of its EVALSHA.
func TestOtherScriptIsAStep(t *testing.T) {
	f := func(ctx context.Context, client *redis.Client) {
		client.EvalSha(ctx, strings.Repeat("0", 40), nil)
		client.Eval(ctx, "return 1", nil)
	}
	require.Equal(t, 6, explore(t, processes(f, f), DefaultBounds()).Runs)
}

func TestLateStartIsShownUnlessAnotherPauseExplainsIt(t *testing.T) {
	for _, c := range []struct {
		at, lasts time.Duration // of the late start
		shown     bool
	}{{2, 3, false}, {3, 1, false}, {0, 1, true}, {0, 5, true}, {2, 4, true}} {
		late := trace.Event{Kind: trace.Stopped, Actor: "B", At: c.at, Lasts: c.lasts}
		all := trace.Trace{{Kind: trace.Stepped, Actor: "A"}, late, {Kind: trace.Stopped, Actor: "A", At: 2, Lasts: 3}}
		require.Equal(t, c.shown, len(withoutLateStarts(all)) == len(all), "%+v", c)
	}
}
