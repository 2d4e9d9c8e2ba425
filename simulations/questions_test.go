package simulations_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/contract"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
	renewal "redislocklab/stage5_renewal"
)

// Statements of docs/choosing-a-lock.md and docs/redis-configuration.md that no race shows. Each test prints its run.

const ttl = world.TTL

var stage3, stage5 = simulations.Stages()[2], simulations.Stages()[4]

// run prints a run of a scenario that is not one of the races, and requires its verdict.
func run(t *testing.T, title string, lock locks.Subject, want verdict.Verdict, scenario func(w *world.World)) {
	t.Helper()
	report := simulations.Play(t, world.Scenario{About: judge.Exclusion, Story: scenario}, lock)
	fmt.Fprintf(t.Output(), "\n%s, %s\n\n%s\n", title, lock.Name, report)
	report.Require(t, want, judge.Exclusion)
}

func TestRestartWithoutData(t *testing.T) {
	run(t, "Redis restarts, and has nothing on its disk", stage5, verdict.Broken, func(w *world.World) {
		w.A.TryLock(ttl)
		w.MustOwn(w.A)
		w.Redis[0].Crash()
		w.Redis[0].Restart()
		w.B.TryLock(ttl)
	})
}

func TestClockJumps(t *testing.T) {
	run(t, "the clock of Redis jumps ahead", stage5, verdict.Broken, func(w *world.World) {
		w.A.TryLock(ttl)
		w.MustOwn(w.A)
		w.Redis[0].JumpClock(ttl)
		w.B.TryLock(ttl)
	})
}

// The client of an HTTP handler closes the connection while the handler holds the lock or waits for it.
func TestTheClientLeaves(t *testing.T) {
	redisServer := miniredis.RunT(t)
	client := redis.NewClient(&redis.Options{Addr: redisServer.Addr(), MaxRetries: -1})
	defer client.Close()
	request := func(handle func(r *http.Request, disconnect func()) error) (result error) {
		ctx, disconnect := context.WithCancel(t.Context())
		server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			_, _ = io.ReadAll(r.Body) // until then, net/http does not notice a disconnect
			result = handle(r, disconnect)
		}))
		defer server.Close() // waits for the handler
		r, err := http.NewRequestWithContext(ctx, http.MethodPost, server.URL, strings.NewReader("{}"))
		require.NoError(t, err)
		_, err = server.Client().Do(r)
		require.ErrorIs(t, err, context.Canceled)
		return result
	}
	log := func(format string, args ...any) { fmt.Fprintf(t.Output(), format+"\n", args...) }

	for _, test := range []struct {
		stage    locks.Subject
		detached bool
		stays    bool // the key remains after Unlock
	}{{stage3, false, true}, {stage3, true, false}, {stage5, false, false}} {
		call := "Unlock(r.Context())"
		err := request(func(r *http.Request, disconnect func()) error {
			lock, ctx := test.stage.New(client, "order"), r.Context()
			if taken, err := lock.TryLock(ctx, ttl); !taken {
				return fmt.Errorf("not taken: %w", err)
			}
			disconnect()
			<-ctx.Done()
			if test.detached {
				call, ctx = "Unlock(context.WithoutCancel(r.Context()))", context.WithoutCancel(ctx)
			}
			return lock.Unlock(ctx)
		})
		log("%s, %s: the key stays: %t; error: %v", test.stage.Name, call, redisServer.Exists("lock:{order}"), err)
		require.Equal(t, test.stays, redisServer.Exists("lock:{order}"))
		require.Equal(t, test.stays, errors.Is(err, context.Canceled))
		redisServer.FastForward(ttl)
	}

	err := request(func(r *http.Request, disconnect func()) error {
		return renewal.WithLock(r.Context(), client, "order", ttl, 0, func(ctx context.Context) error {
			disconnect()
			<-ctx.Done()
			return ctx.Err()
		})
	})
	log("%s, WithLock(r.Context()): the work ends with: %v", stage5.Name, err)
	require.ErrorIs(t, err, context.Canceled)

	require.True(t, contract.Takes(t, stage3.New(client, "order"), ttl))
	err = request(func(r *http.Request, disconnect func()) error {
		disconnect()
		return renewal.New(client, "order").Lock(r.Context(), ttl)
	})
	log("%s, Lock(r.Context()) while another has it: %v", stage5.Name, err)
	require.ErrorIs(t, err, context.Canceled)
}
