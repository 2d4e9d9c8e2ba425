package clienthook_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/simulator/embedded"
)

// otherConnections has the ways to send a request that does not use the connection of the current Tx.
var otherConnections = map[string]func(context.Context, *redis.Client) error{
	"a command": func(ctx context.Context, client *redis.Client) error { return client.Incr(ctx, "other").Err() },
	"a script": func(ctx context.Context, client *redis.Client) error {
		return redis.NewScript("return redis.call('INCR', KEYS[1])").Run(ctx, client, []string{"other"}).Err()
	},
	"a pipeline":    func(ctx context.Context, client *redis.Client) error { return incrementIn(ctx, client.Pipeline()) },
	"a transaction": func(ctx context.Context, client *redis.Client) error { return incrementIn(ctx, client.TxPipeline()) },
	"a goroutine": func(ctx context.Context, client *redis.Client) error {
		done := make(chan error)
		go func() { done <- client.Incr(ctx, "other").Err() }()
		return <-done
	},
	"a pipeline after AddHook": func(ctx context.Context, client *redis.Client) error {
		client.AddHook(new(commandLog))
		return incrementIn(ctx, client.Pipeline())
	},
	"a new Conn": func(ctx context.Context, client *redis.Client) error {
		conn := client.Conn()
		defer conn.Close()
		return conn.Incr(ctx, "other").Err()
	},
	"a second Tx": func(ctx context.Context, client *redis.Client) error {
		return client.Watch(ctx, func(tx *redis.Tx) error { return incrementIn(ctx, tx.TxPipeline()) }, "other")
	},
}

func incrementIn(ctx context.Context, pipeline redis.Pipeliner) error {
	pipeline.Incr(ctx, "other")
	_, err := pipeline.Exec(ctx)
	return err
}

// duringWatch calls other between two requests of a Tx. It returns which of the three have failed.
func duringWatch(ctx context.Context, client *redis.Client, other func(context.Context, *redis.Client) error) string {
	var failed []string
	note := func(name string, err error) {
		if err != nil {
			failed = append(failed, name)
		}
	}
	note("watch", client.Watch(ctx, func(tx *redis.Tx) error {
		note("read", tx.Exists(ctx, "guard").Err())
		note("other", other(ctx, client))
		note("exec", incrementIn(ctx, tx.TxPipeline()))
		return nil
	}, "guard"))
	return fmt.Sprint(failed)
}

func TestDeadlineStopsOtherConnectionsDuringAWatch(t *testing.T) {
	for name, other := range otherConnections {
		withTimeout := func(timeout time.Duration) func(context.Context, *redis.Client) string {
			return func(ctx context.Context, client *redis.Client) string {
				return duringWatch(ctx, client, func(ctx context.Context, client *redis.Client) error {
					ctx, cancel := context.WithTimeout(ctx, timeout)
					defer cancel()
					return other(ctx, client)
				})
			}
		}
		t.Run(name, func(t *testing.T) {
			client := redis.NewClient(&redis.Options{Addr: miniredis.RunT(t).Addr()})
			defer client.Close()
			require.Equal(t, "[other]", withTimeout(0)(t.Context(), client), "a real client")
			require.Equal(t, []string{"[other]"}, explore(t, faults.KindPause, withTimeout(0)))
			require.ElementsMatch(t, []string{"[]", "[other]"}, explore(t, faults.KindPause, withTimeout(time.Second)))
		})
	}
}

func TestFaultBreaksOnlyItsConnection(t *testing.T) {
	for name, other := range otherConnections {
		t.Run(name, func(t *testing.T) {
			for _, kind := range []faults.Kinds{faults.KindLostRequest, faults.KindLostReply, faults.KindReadTimeout} {
				got := explore(t, kind, func(ctx context.Context, client *redis.Client) string { return duringWatch(ctx, client, other) })
				require.ElementsMatch(t, []string{"[]", "[watch]", "[read exec]", "[other]", "[exec]"}, got, kind)
			}
		})
	}
}

func TestNothingIsResentOrLateDuringAWatch(t *testing.T) {
	got := explore(t, faults.KindResend|faults.KindLateRequest, func(ctx context.Context, client *redis.Client) (result string) {
		_ = client.Watch(ctx, func(tx *redis.Tx) error {
			err := client.Incr(ctx, "n").Err()
			if n, readErr := tx.IncrBy(ctx, "n", 0).Result(); readErr == nil {
				result = fmt.Sprint(err == nil, n)
			}
			return nil
		}, "guard")
		return result
	})
	require.Contains(t, got, "true 1")
	require.Subset(t, []string{"", "true 1", "false 0"}, got)
}

func TestBrokenConnectionDoesNotReturnToThePool(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		ctx, client := t.Context(), connect()
		wire := contract.NewWire(t, client)
		client.Incr(ctx, "n")
		require.ErrorIs(t, client.Watch(ctx, func(tx *redis.Tx) error {
			tx.Select(ctx, 1)
			defer tx.Select(ctx, 0)
			wire.LoseReply()
			return tx.Get(ctx, "n").Err()
		}, "guard"), contract.ErrCut)
		require.Equal(t, "1", client.Get(ctx, "n").Val())
	})
}

// A real Conn would break here, but saved schedules rely on these results.
func TestConnCountsAsThePoolWithoutAWatch(t *testing.T) {
	got := explore(t, faults.KindLostReply, func(ctx context.Context, client *redis.Client) string {
		conn := client.Conn()
		defer conn.Close()
		return fmt.Sprint(conn.Incr(ctx, "n").Val(), conn.Incr(ctx, "n").Val())
	})
	require.ElementsMatch(t, []string{"1 2", "0 2", "1 0"}, got)
}

// The schedule lets the deadline of a command in the pool pass during a WATCH.
func TestSavedScheduleWithADeadlineDuringAWatch(t *testing.T) {
	found, err := appcheck.Replay(t, func(run *appcheck.Run) {
		var failed string
		run.Process(func(ctx context.Context, client *redis.Client) {
			failed = duringWatch(ctx, client, func(ctx context.Context, client *redis.Client) error {
				ctx, cancel := context.WithTimeout(ctx, time.Second)
				defer cancel()
				return client.Incr(ctx, "other").Err()
			})
		})
		run.Wait()
		run.Fail(failed)
	}, appcheck.DefaultBounds(), "AAdAmA")
	require.NoError(t, err)
	require.Contains(t, found.Failure, "[other]")
}

// commandLog records the single commands of a client. Unlike clienthook.Hook, it also sees PING.
type commandLog struct{ names []string }

func (*commandLog) DialHook(next redis.DialHook) redis.DialHook { return next }

func (*commandLog) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

func (l *commandLog) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		if cmd.Name() != "hello" {
			l.names = append(l.names, cmd.Name())
		}
		return next(ctx, cmd)
	}
}

func TestHooksSeeOnlyTheProgramsCommandsAndOneUnwatch(t *testing.T) {
	got := explore(t, faults.KindLostReply, func(ctx context.Context, client *redis.Client) string {
		log := new(commandLog)
		client.AddHook(log)
		cancelled, cancel := context.WithCancel(ctx)
		cancel()
		_ = client.Watch(ctx, func(tx *redis.Tx) error { return tx.Incr(cancelled, "n").Err() }, "n")
		client.Decr(ctx, "n")
		return fmt.Sprint(log.names)
	})
	require.ElementsMatch(t, []string{"[watch incr unwatch decr]", "[watch unwatch decr]", "[watch incr unwatch unwatch decr]"}, got)
}

// The first reply reserves a connection, whether or not its command is a WATCH.
func TestConnBreaksLikeATx(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		ctx, client, wire := t.Context(), connect().(*redis.Client), new(contract.Wire) // the zero Wire must work too
		client.AddHook(wire)
		require.NoError(t, otherConnections["a second Tx"](ctx, client))
		conn := client.Conn()
		defer conn.Close()
		require.ErrorIs(t, conn.Get(ctx, "n").Err(), redis.Nil)
		wire.LoseReply()
		require.ErrorIs(t, conn.Incr(ctx, "n").Err(), contract.ErrCut)

		require.ErrorIs(t, conn.Ping(ctx).Err(), contract.ErrCut)
		require.ErrorIs(t, conn.Incr(ctx, "n").Err(), contract.ErrCut)
		require.Equal(t, "1", client.Get(ctx, "n").Val())
	})
}

// afterProcessHook calls a function between go-redis's requests for a hook's two kinds of functions.
type afterProcessHook struct {
	redis.Hook
	call func()
}

func (h *afterProcessHook) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	defer h.call()
	return h.Hook.ProcessHook(next)
}

// A Tx's commands and its pipelines must share one state, even if another goroutine creates a Tx while go-redis is halfway
// through creating the first one.
func TestConcurrentTransactionsKeepTheirConnections(t *testing.T) {
	for _, firstBreaks := range []bool{true, false} {
		embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
			ctx, client, wire := t.Context(), connect(), new(contract.Wire)
			hook := &afterProcessHook{wire, func() {}}
			client.AddHook(hook)
			update := func(breaks bool) error {
				return client.Watch(ctx, func(tx *redis.Tx) error {
					if breaks {
						wire.LoseReply()
					}
					tx.Watch(ctx, "guard")
					return incrementIn(ctx, tx.TxPipeline())
				})
			}
			second := errors.New("the second Tx did not run")
			hook.call = func() {
				hook.call = func() {}
				done := make(chan error)
				go func() { done <- update(!firstBreaks) }()
				second = <-done
			}
			first := update(firstBreaks)

			broken, intact := second, first
			if firstBreaks {
				broken, intact = first, second
			}
			require.ErrorIs(t, broken, contract.ErrCut)
			require.NoError(t, intact)
		})
	}
}

func TestWireInsideOtherHooksRecognizesATx(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client, wire := connect(), new(contract.Wire)
		client.AddHook(&afterProcessHook{&afterProcessHook{wire, func() {}}, func() {}})
		require.Equal(t, results[1], transact(t.Context(), client, func(nth int) {
			if nth == 1 {
				wire.LoseReply()
			}
		}))
	})
}
