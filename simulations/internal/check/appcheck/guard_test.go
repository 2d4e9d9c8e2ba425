package appcheck

import (
	"context"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestRefusals(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	idle := func(ctx context.Context, _ *redis.Client) { Step(ctx, "idle") }
	runs := 0
	for name, c := range map[string]struct {
		program Program
		want    string
	}{
		"a random delay at the end": {processes(idle, func(context.Context, *redis.Client) { time.Sleep(rand.N(time.Second)) }), "random delays"},
		"a random delay after a conflict": {lastTicket(2, func(ctx context.Context, client *redis.Client, db *database) {
			polling(1+rand.N(time.Second), sell)(ctx, client, db)
		}), "random delays"},
		"data that outlives a run": {processes(idle, func(ctx context.Context, _ *redis.Client) {
			if runs++; runs == 1 {
				Step(ctx, "once")
			}
		}), "outlives a run"},
		"a mutex": {func(run *Run) {
			var mu sync.Mutex
			lastTicket(2, func(ctx context.Context, client *redis.Client, db *database) {
				mu.Lock()
				defer mu.Unlock()
				sell(ctx, client, db)
			})(run)
		}, `sync.Mutex at guard_test.go:\d+`},
		"HTTP": {processes(func(ctx context.Context, _ *redis.Client) {
			request, _ := http.NewRequestWithContext(ctx, "GET", server.URL, nil)
			_, _ = (&http.Client{Transport: &http.Transport{}}).Do(request)
		}), `real network connection at guard_test.go:\d+`},
		"a socket": {processes(func(context.Context, *redis.Client) {
			if conn, err := net.Dial("tcp", server.Listener.Addr().String()); err == nil {
				_, _ = conn.Read(make([]byte, 1))
				<-never
			}
		}), `real network connection at guard_test.go:\d+`},
		"a loop of steps": {processes(func(ctx context.Context, _ *redis.Client) {
			for {
				Step(ctx, "look")
			}
		}), "needs a sleep"},
		"a goroutine without the context": {processes(func(context.Context, *redis.Client) {
			go Step(context.Background(), "write")
		}), "cannot tell which process called it"},
		"the client of the setup": {func(run *Run) {
			processes(func(ctx context.Context, _ *redis.Client) { run.Redis().Incr(ctx, "n") })(run)
		}, `run.Redis's client at guard_test.go:\d+`},
		"one of a few delays": {processes(idle, func(ctx context.Context, _ *redis.Client) {
			for range 10 {
				time.Sleep(time.Duration(1+rand.N(3)) * time.Second)
				Step(ctx, "retry")
			}
		}), "random delays"},
		"a copy of the client": {processes(func(ctx context.Context, client *redis.Client) {
			client.WithTimeout(time.Second).Incr(ctx, "n")
		}), `guard_test.go:\d+ does not count as a step`},
		"an unknown command": {processes(func(ctx context.Context, client *redis.Client) { client.Wait(ctx, 1, 0) }), "does not support WAIT"},
		"no Wait":            {func(run *Run) { run.Process(idle) }, "run.Wait once"},
		"a second Wait":      {func(run *Run) { processes(idle)(run); run.Wait() }, "run.Wait once"},
		"no process":         {processes(), "one to four"},
		"five processes":     {processes(idle, idle, idle, idle, idle), "one to four"},
		"a blocked test":     {func(*Run) { <-make(chan int) }, `blocked forever at guard_test.go:\d+`},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "a mutex" && name != "a socket" && name != "HTTP" {
				testlevel.Long(t)
			}
			_, err := Explore(t, c.program, within(0, 0))
			require.Error(t, err)
			require.Regexp(t, c.want, err.Error())
		})
	}
}

func TestChannelFromOutside(t *testing.T) {
	testlevel.Long(t)
	_, err := Explore(t, processes(func(context.Context, *redis.Client) { <-never }), DefaultBounds())
	require.ErrorContains(t, err, "not simulated")
}

// After an expiry, the ticker and the stop of this watchdog are both ready.
func TestSelectAfterAnExpiry(t *testing.T) {
	testlevel.Long(t)
	watched := func(ctx context.Context, client *redis.Client) {
		client.Set(ctx, "key", "", ttl)
		stop := make(chan struct{})
		defer close(stop)
		go func() {
			for ticks := time.Tick(3 * time.Second); ; {
				select {
				case <-ticks:
					client.Expire(ctx, "key", ttl)
				case <-stop:
					return
				}
			}
		}()
		Step(ctx, "work")
	}
	for range 100 { // an exploration can see the same outcome every time
		result := explore(t, processes(watched, watched), within(1, 0))
		require.Empty(t, result.Failure)
		if result.Random {
			return
		}
	}
	t.Fatal("no exploration has noticed the select")
}

// never is from outside of all bubbles.
var never = make(chan struct{})

func TestClientOfAnotherProcess(t *testing.T) {
	testlevel.Long(t)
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
	testlevel.Long(t)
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
