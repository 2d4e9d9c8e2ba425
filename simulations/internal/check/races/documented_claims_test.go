package races_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
	renewal "redislocklab/stage5_renewal"
)

// Statements of choosing-a-lock.md and redis-configuration.md in simulations/docs that no race shows. Each test prints
// its run.

var stage3, stage5 = simulations.Stages()[2], simulations.Stages()[4]

// run prints a run of a scenario that is not one of the races, and requires its verdict.
func run(t *testing.T, title string, lock locks.Subject, want verdict.Verdict, scenario func(w *world.World)) {
	t.Helper()
	report := simulations.Play(t, world.Scenario{About: oracle.Exclusion, Story: scenario}, lock)
	fmt.Fprintf(t.Output(), "\n%s, %s\n\n%s\n", title, lock.Name, report)
	report.Require(t, want, oracle.Exclusion)
}

func TestRestartWithoutData(t *testing.T) {
	run(t, "Redis restarts, and has nothing on its disk", stage5, verdict.Broken, func(w *world.World) {
		w.A.TryLock(world.TTL)
		w.MustOwn(w.A)
		w.Redis[0].Crash()
		w.Redis[0].Restart()
		w.B.TryLock(world.TTL)
	})
}

func TestClockJumps(t *testing.T) {
	run(t, "the clock of Redis jumps ahead", stage5, verdict.Broken, func(w *world.World) {
		w.A.TryLock(world.TTL)
		w.MustOwn(w.A)
		w.Redis[0].JumpClock(world.TTL)
		w.B.TryLock(world.TTL)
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
			if taken, err := lock.TryLock(ctx, world.TTL); !taken {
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
		redisServer.FastForward(world.TTL)
	}

	err := request(func(r *http.Request, disconnect func()) error {
		return renewal.WithLock(r.Context(), client, "order", world.TTL, 0, func(ctx context.Context) error {
			disconnect()
			<-ctx.Done()
			return ctx.Err()
		})
	})
	log("%s, WithLock(r.Context()): the work ends with: %v", stage5.Name, err)
	require.ErrorIs(t, err, context.Canceled)

	require.True(t, contract.Takes(t, stage3.New(client, "order"), world.TTL))
	err = request(func(r *http.Request, disconnect func()) error {
		disconnect()
		return renewal.New(client, "order").Lock(r.Context(), world.TTL)
	})
	log("%s, Lock(r.Context()) while another has it: %v", stage5.Name, err)
	require.ErrorIs(t, err, context.Canceled)
}

// Two processes that change rows of a database, for the common questions in choosing-a-lock.md.

// process holds a lock for each row that it uses, and prints what it does.
type process struct {
	t     *testing.T
	name  string
	since time.Time
	redis redis.UniversalClient
	held  []*renewal.Lock
}

func (p *process) log(format string, args ...any) {
	fmt.Fprintf(p.t.Output(), "%7s  %s %s\n", time.Since(p.since), p.name, fmt.Sprintf(format, args...))
}

// lock waits for the lock of a row, for limit at most, and reports whether it has acquired it.
func (p *process) lock(row string, limit time.Duration) bool {
	ctx, cancel := context.WithTimeout(p.t.Context(), limit)
	defer cancel()
	lock := renewal.New(p.redis, row)
	if err := lock.Lock(ctx, world.TTL); err != nil {
		p.log("waits for %s in vain", row)
		return false
	}
	p.log("locks %s", row)
	p.held = append(p.held, lock)
	return true
}

func (p *process) unlock() {
	p.log("unlocks") // printed before the other process can acquire the lock
	for _, lock := range p.held {
		require.NoError(p.t, lock.Unlock(p.t.Context()))
	}
}

// runTwo runs work in process A, and a millisecond later in process B.
func runTwo(t *testing.T, title string, work func(p *process)) {
	fmt.Fprintf(t.Output(), "\n%s\n\n", title)
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		var both sync.WaitGroup
		since := time.Now()
		for _, name := range []string{"A", "B"} {
			p := &process{t: t, name: name, since: since, redis: connect()}
			both.Go(func() { work(p) })
			time.Sleep(time.Millisecond)
		}
		both.Wait()
	})
}

// Two processes need the same two rows. If they lock them in different orders, both wait.
func TestTwoLocks(t *testing.T) {
	var done atomic.Int64
	transfer := func(p *process, first, second string, limit time.Duration) {
		p.lock(first, limit)
		time.Sleep(10 * time.Millisecond)
		if p.lock(second, limit) {
			done.Add(1)
		}
		p.unlock()
	}
	runTwo(t, "A locks row 1 first, and B row 2", func(p *process) {
		if p.name == "A" {
			transfer(p, "row 1", "row 2", time.Minute)
		} else {
			transfer(p, "row 2", "row 1", time.Hour)
		}
	})
	require.EqualValues(t, 1, done.Swap(0))
	runTwo(t, "both lock row 1 first", func(p *process) { transfer(p, "row 1", "row 2", time.Minute) })
	require.EqualValues(t, 2, done.Load())
}
