package appcheck

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/faults"
	"redislocklab/simulations/internal/testlevel"
)

func TestClientOfAnotherProcess(t *testing.T) {
	testlevel.Normal(t)
	for name, send := range map[string]function{
		"with the context":    func(ctx context.Context, c *redis.Client) { c.Incr(ctx, "n") },
		"without the context": func(_ context.Context, c *redis.Client) { c.Incr(context.Background(), "n") },
		"in a goroutine": func(_ context.Context, c *redis.Client) {
			var one sync.WaitGroup
			one.Go(func() { c.Incr(context.Background(), "n") })
			one.Wait()
		},
	} {
		t.Run(name, func(t *testing.T) {
			thrice := func(shares bool) Program {
				var shared *redis.Client
				f := func(ctx context.Context, client *redis.Client) {
					shared = client
					for range 3 {
						if shares {
							client = shared
						}
						send(ctx, client)
					}
				}
				return processes(f, f)
			}
			for _, bounds := range []Bounds{within(0, 0), within(0, faults.KindLostReply)} {
				require.Equal(t, explore(t, thrice(false), bounds).Runs, explore(t, thrice(true), bounds).Runs)
			}
			require.Empty(t, explore(t, thrice(false), within(0, faults.KindCrash)).Failure)
			requireRefusal(t, sharedClient, thrice(true), within(0, faults.KindCrash))

			var ofFirstRun *redis.Client
			requireRefusal(t, sharedClient, processes(func(ctx context.Context, client *redis.Client) {
				if ofFirstRun == nil {
					ofFirstRun = client
				}
				send(ctx, ofFirstRun)
			}), within(0, 0))
		})
	}
}

func TestSharedClientHidesNoBug(t *testing.T) {
	testlevel.Normal(t)
	increments := func(after time.Duration) function {
		return func(ctx context.Context, client *redis.Client) {
			time.Sleep(after)
			n, _ := client.Get(ctx, "n").Int()
			client.Set(ctx, "n", n+1, 0)
		}
	}
	publishes := func(ctx context.Context, client *redis.Client) {
		client.Set(ctx, "ready", 1, 0)
		client.Publish(ctx, "news", 1)
	}
	checksThenSubscribes := func(ctx context.Context, client *redis.Client) {
		if client.Exists(ctx, "ready").Val() == 0 {
			news := client.Subscribe(ctx, "news")
			defer news.Close()
			select {
			case <-news.Channel():
			case <-time.After(time.Second):
				return
			}
		}
		client.Set(ctx, "n", 2, 0)
	}
	for name, c := range map[string]struct {
		a, b     function
		expiries int
	}{
		"race behind a sleep": {increments(0), increments(time.Millisecond), 1},
		"missed message":      {publishes, checksThenSubscribes, 0},
	} {
		schedule := func(shares bool) string {
			return explore(t, func(run *Run) {
				var first *redis.Client
				with := func(f function) function {
					return func(ctx context.Context, client *redis.Client) {
						if first == nil {
							first = client
						}
						Step(ctx, "begin")
						if shares {
							client = first
						}
						f(ctx, client)
					}
				}
				processes(with(c.a), with(c.b))(run)
				if run.Redis().Get(context.Background(), "n").Val() != "2" {
					run.Fail("wrong")
				}
			}, within(c.expiries, 0)).Schedule
		}
		require.NotEmpty(t, schedule(false), name)
		require.Equal(t, schedule(false), schedule(true), name)
	}
}
