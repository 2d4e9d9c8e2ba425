package clienthook_test

import (
	"context"
	"errors"
	"maps"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/toy"
)

// roundTrips is how many transact makes if none fails.
const roundTrips = 10

// transact sends every kind of command on one Tx, whatever errors it gets. Then a second Tx changes the key that the first
// has watched, which must not abort it. The result has a character for each command: + is a success, - an error, and ! an
// aborted transaction. It calls before ahead of each command.
func transact(ctx context.Context, client redis.UniversalClient, before func(nth int)) (result string) {
	send := func(command func() error) {
		before(len(result))
		switch err := command(); {
		case err == nil:
			result += "+"
		case errors.Is(err, redis.TxFailedErr):
			result += "!"
		default:
			result += "-"
		}
	}
	increment := func(p redis.Pipeliner) error { return p.Incr(ctx, "n").Err() }
	_ = client.Watch(ctx, func(tx *redis.Tx) error {
		send(func() error { return tx.Watch(ctx, "guard").Err() })
		send(func() error { return tx.Exists(ctx, "guard").Err() })
		send(func() error { return tx.Incr(ctx, "n").Err() })
		send(func() error { _, err := tx.Pipelined(ctx, increment); return err })
		send(func() error { _, err := tx.TxPipelined(ctx, increment); return err })
		send(func() error { return tx.Watch(ctx, "guard").Err() })
		send(func() error { return tx.Unwatch(ctx).Err() })
		return nil
	})
	_ = client.Watch(ctx, func(tx *redis.Tx) error {
		send(func() error { return tx.Watch(ctx, "other").Err() })
		send(func() error { return tx.Incr(ctx, "guard").Err() })
		send(func() error { _, err := tx.TxPipelined(ctx, increment); return err })
		return nil
	})
	return result
}

func undisturbed(int) {}

// results has what a real client gets if the nth round trip fails, from 0. In the last one, none does.
var results = []string{
	"-------+++", "+------+++", "++-----+++", "+++----+++", "++++---+++", "+++++--+++", "++++++-+++",
	"+++++++---", "++++++++--", "+++++++++-", "++++++++++",
}

// lossyConn loses the next request and breaks, once loses is set.
type lossyConn struct {
	net.Conn
	loses *bool
}

func (c lossyConn) Write(data []byte) (int, error) {
	if *c.loses {
		*c.loses = false
		return len(data), c.Conn.(*net.TCPConn).CloseRead()
	}
	return c.Conn.Write(data)
}

func TestResultsAreThoseOfARealClient(t *testing.T) {
	for failing, want := range results {
		loses := false
		client := redis.NewClient(&redis.Options{
			Addr: miniredis.RunT(t).Addr(), Protocol: 2, MinRetryBackoff: -1, MaxRetryBackoff: -1,
			Dialer: func(_ context.Context, network, address string) (net.Conn, error) {
				conn, err := net.Dial(network, address)
				return lossyConn{conn, &loses}, err
			},
		})
		require.NoError(t, client.Ping(t.Context()).Err())
		require.Equal(t, want, transact(t.Context(), client, func(nth int) { loses = nth == failing }))
		require.NoError(t, client.Close())
	}
}

// explore returns the results of all runs with one fault of these kinds.
func explore(t *testing.T, kinds faults.Kinds, program func(context.Context, *redis.Client) string) []string {
	bounds, seen := appcheck.DefaultBounds(), map[string]bool{}
	bounds.Faults, bounds.Kinds = 1, kinds
	found, err := appcheck.Explore(t, func(run *appcheck.Run) {
		var result string
		run.Process(func(ctx context.Context, client *redis.Client) { result = program(ctx, client) })
		run.Wait()
		seen[result] = true
	}, bounds)
	require.NoError(t, err)
	require.Empty(t, found.Failure)
	return slices.Collect(maps.Keys(seen))
}

func TestExplore(t *testing.T) {
	program := func(ctx context.Context, client *redis.Client) string { return transact(ctx, client, undisturbed) }
	for _, kind := range []faults.Kinds{faults.KindLostRequest, faults.KindLostReply, faults.KindReadTimeout} {
		require.ElementsMatch(t, results, explore(t, kind, program), kind)
	}
	for _, kind := range []faults.Kinds{faults.KindLateRequest, faults.KindFailover, faults.KindResend} {
		require.Subset(t, results, explore(t, kind, program), kind)
	}
}

// play calls use as TryLock of process A, and returns its result and how many requests Redis has executed.
func play(t *testing.T, prepare func(*world.Actor), use func(context.Context, *world.Actor, redis.UniversalClient) string, nth int) (result string, requests int) {
	var a *world.Actor
	subject := toy.Locker{Take: func(ctx context.Context, l *toy.Locker, _ time.Duration) (bool, error) {
		result = use(ctx, a, l.Client)
		return false, nil
	}}.Subject()
	require.Nil(t, embedded.Run(t, subject, 3, nil, func(w *world.World) {
		w.RunScenario(world.Scenario{Story: func(w *world.World) {
			a = w.A
			prepare(a)
			a.TryLock(world.TTL)
			w.Advance(time.Minute)
		}}, nth)
		for _, e := range w.Trace() {
			if e.Kind == trace.Carried {
				requests++
			}
		}
	}))
	return result, requests
}

func TestRaces(t *testing.T) {
	type change func(*world.Actor)
	nothing := func(*world.Actor) {}
	for name, fault := range map[string]struct{ prepare, begin, end change }{
		"lost reply":   {(*world.Actor).LoseReplySomewhere, nothing, nothing},
		"lost request": {nothing, (*world.Actor).LoseRequest, nothing},
		"partition":    {nothing, (*world.Actor).Partition, (*world.Actor).Heal},
		"timeout":      {nothing, func(a *world.Actor) { a.SlowDown(3 * time.Second) }, func(a *world.Actor) { a.SlowDown(0) }},
	} {
		for failing, want := range results[:roundTrips] {
			got, requests := play(t, fault.prepare, func(ctx context.Context, a *world.Actor, client redis.UniversalClient) string {
				return transact(ctx, client, func(nth int) {
					switch nth {
					case failing:
						fault.begin(a)
					case failing + 1:
						fault.end(a)
					}
				})
			}, failing+1)
			require.Equal(t, want, got, name)
			require.LessOrEqual(t, requests, strings.Count(want, "+")+1, "%s: a broken connection sends nothing", name)
		}
	}
}

func TestSequences(t *testing.T) {
	for step, want := range map[string]string{"noreply": results[0], "late": results[2], "resent": results[2]} {
		var got []string
		subject := toy.Locker{Give: func(ctx context.Context, l *toy.Locker) error {
			got = append(got, transact(ctx, l.Client, undisturbed))
			return (&toy.Locker{Client: l.Client, Key: l.Key, Token: l.Token}).Unlock(ctx)
		}}.Subject()
		_, err := sequences.Replay(t, subject, sequences.DefaultBounds(), "Seq:a1.try,a1.unlock-"+step)
		require.NoError(t, err)
		require.Contains(t, got, want, step)
		require.Subset(t, results, got, step)
	}
}

func TestWire(t *testing.T) {
	for failing, want := range results {
		embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
			client := connect()
			wire := contract.NewWire(t, client)
			require.Equal(t, want, transact(t.Context(), client, func(nth int) {
				if nth == failing {
					wire.LoseReply()
				}
			}))
			if failing == 0 || failing == 7 { // the Tx has no connection yet, and a cut refuses to open one
				return
			}
			require.Equal(t, want, transact(t.Context(), client, func(nth int) {
				wire.Mend()
				if nth == failing {
					wire.Cut()
				}
			}))
		})
	}
}

// An error on another connection of the process, such as a watchdog's, neither breaks the Tx nor ends its WATCH.
func TestOtherConnectionsDoNotMatter(t *testing.T) {
	got, _ := play(t, func(*world.Actor) {}, func(ctx context.Context, a *world.Actor, client redis.UniversalClient) string {
		return transact(ctx, client, func(nth int) {
			if nth == 2 {
				client.Incr(ctx, "guard")
				a.LoseRequest()
				client.Incr(ctx, "guard")
			}
		})
	}, 1)
	require.Equal(t, "++++!+++++", got)
}

// go-redis looks at the context only when it takes a connection from the pool.
func TestTxIgnoresACancelledContext(t *testing.T) {
	const want = "+++++++---"
	program := func(ctx context.Context, client redis.UniversalClient) string {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		return transact(ctx, client, func(nth int) {
			if nth == 1 {
				cancel()
			}
		})
	}
	client := redis.NewClient(&redis.Options{Addr: miniredis.RunT(t).Addr()})
	defer client.Close()
	require.Equal(t, want, program(t.Context(), client))

	got, requests := play(t, func(*world.Actor) {}, func(ctx context.Context, _ *world.Actor, client redis.UniversalClient) string {
		return program(ctx, client)
	}, 1)
	require.Equal(t, want, got)
	require.Equal(t, strings.Count(want, "+"), requests, "the oracle must see every command")

	require.Equal(t, []string{want}, explore(t, faults.KindSlowReply, func(ctx context.Context, client *redis.Client) string {
		return program(ctx, client)
	}))
}

func TestPauseBeyondADeadlineStopsOnlyAWatch(t *testing.T) {
	got := explore(t, faults.KindPause, func(ctx context.Context, client *redis.Client) string {
		client.Set(ctx, "lease", 1, 2*time.Second) // Explore pauses a process until a key expires
		ctx, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		return transact(ctx, client, undisturbed)
	})
	require.ElementsMatch(t, []string{"----------", "+++++++---", "++++++++++"}, got)
}

// lateDeadline is a context whose deadline passes just after the first look at it.
type lateDeadline struct {
	context.Context
	seen *atomic.Bool
}

func (c lateDeadline) Err() error {
	if c.seen.Swap(true) {
		return context.DeadlineExceeded
	}
	return nil
}

// Only a Tx sends a command whose context is done, so a deadline at that instant must not make a command look like a Tx's.
func TestDeadlineDuringACommandReservesNoConnection(t *testing.T) {
	got := explore(t, faults.KindSlowReply, func(ctx context.Context, client *redis.Client) string {
		client.Incr(ctx, "n") // Explore has no variants for a first step
		if client.Incr(lateDeadline{ctx, new(atomic.Bool)}, "n").Err() != nil {
			return "not sent"
		}
		return "sent"
	})
	require.Contains(t, got, "not sent")
}
