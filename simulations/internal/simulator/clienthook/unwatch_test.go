package clienthook_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/embedded"
)

// watchers has the ways to watch the key "guard". Only a Tx ends its WATCH before it returns.
var watchers = map[string]func(context.Context, *redis.Client) error{
	"a Tx": func(ctx context.Context, client *redis.Client) error {
		return client.Watch(ctx, func(tx *redis.Tx) error { return tx.Exists(ctx, "guard").Err() }, "guard")
	},
	"a Tx whose context is cancelled": func(ctx context.Context, client *redis.Client) error {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		return client.Watch(ctx, func(tx *redis.Tx) error {
			cancel()
			return incrementIn(ctx, tx.Pipeline())
		}, "guard")
	},
	"a raw WATCH": func(ctx context.Context, client *redis.Client) error {
		return client.Do(ctx, "watch", "guard").Err()
	},
	"two raw WATCHes": func(ctx context.Context, client *redis.Client) error {
		if err := client.Do(ctx, "watch", "guard").Err(); err != nil {
			return err
		}
		return client.Do(ctx, "watch", "second").Err()
	},
	"a raw WATCH in a pipeline": func(ctx context.Context, client *redis.Client) error {
		pipeline := client.Pipeline()
		pipeline.Do(ctx, "watch", "guard")
		return incrementIn(ctx, pipeline)
	},
}

func TestFailedWatchAbortsNoLaterTransaction(t *testing.T) {
	for name, watch := range watchers {
		t.Run(name, func(t *testing.T) {
			for _, kind := range []faults.Kinds{faults.KindLostRequest, faults.KindLostReply, faults.KindReadTimeout} {
				got := explore(t, kind, func(ctx context.Context, client *redis.Client) string {
					if watch(ctx, client) == nil {
						return "no fault"
					}
					client.Incr(ctx, "guard")
					return fmt.Sprint(incrementIn(ctx, client.TxPipeline()))
				})
				require.ElementsMatch(t, []string{"no fault", "<nil>"}, got, kind)
			}
		})
	}
}

// A hook may rewrite every argument, and may rely on the values of the caller's context.
func TestHooksGetAnOrdinaryUnwatch(t *testing.T) {
	type tenant struct{}
	for name, watch := range watchers {
		t.Run(name, func(t *testing.T) {
			seen := map[string]bool{}
			hook := clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
				if cmds[0].Name() == "unwatch" {
					seen[fmt.Sprintf("%v for %v", cmds[0].Args(), ctx.Value(tenant{}))] = true
				}
				return send(ctx, cmds)
			})
			explore(t, faults.KindLostReply, func(ctx context.Context, client *redis.Client) string {
				client.AddHook(hook)
				return fmt.Sprint(watch(context.WithValue(ctx, tenant{}, "shop"), client))
			})
			require.Equal(t, map[string]bool{"[unwatch] for shop": true}, seen)
		})
	}
}

func TestWatchOfAProgramOrAfterMultiIsNotSticky(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		ctx, client, isSticky := t.Context(), connect(), false
		client.AddHook(new(clienthook.Tracker).Hook(func(_ context.Context, conn clienthook.Conn, _ []redis.Cmder, _ clienthook.Send) error {
			isSticky = conn.Sticky()
			return nil
		}))
		client.Do(ctx, "watch", "guard")
		require.True(t, isSticky)

		client.Do(clienthook.ReportDisconnect(ctx), "watch", "guard")
		require.False(t, isSticky, "a program's WATCH")

		_, err := client.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Do(ctx, "watch", "guard").Err() })
		require.NoError(t, err)
		require.False(t, isSticky, "a WATCH after MULTI")
	})
}

// B makes a deposit between A's GET and A's EXEC. A's WATCH prevents a lost update, unless its reply is lost.
func TestSavedScheduleWithARawWatch(t *testing.T) {
	program := func(run *appcheck.Run) {
		aborted := 0
		for range 2 {
			run.Process(func(ctx context.Context, client *redis.Client) {
				client.Do(ctx, "watch", "balance")
				balance, _ := client.Get(ctx, "balance").Int()
				_, err := client.TxPipelined(ctx, func(p redis.Pipeliner) error {
					return p.Set(ctx, "balance", balance+1, 0).Err()
				})
				if errors.Is(err, redis.TxFailedErr) {
					aborted++
				}
			})
		}
		run.Wait()
		run.Fail(fmt.Sprint(aborted, " aborted"))
	}
	bounds := appcheck.DefaultBounds()
	bounds.Faults, bounds.Kinds = 1, faults.KindLostReply
	for schedule, want := range map[string]string{"AABBBA": "1 aborted", "ArABBBA": "0 aborted"} {
		found, err := appcheck.Replay(t, program, bounds, schedule)
		require.NoError(t, err)
		require.Contains(t, found.Failure, want, schedule)
	}
}
