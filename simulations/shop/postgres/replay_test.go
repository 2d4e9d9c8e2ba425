//go:build unix

package postgres

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/shop"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

// Steps are recognized by their English descriptions.
func init() { i18n.Use("en") }

// replayCounterexample explores a handler in a situation, and reports whether a run fails. If so, a subtest replays
// that run on real servers. The subtest is parallel, because leases take real time.
func replayCounterexample(t *testing.T, pg *pgtest.Server, h shopcheck.Handler, s shopcheck.Situation) bool {
	result, err := shopcheck.Explore(t, h, s)
	require.NoError(t, err)
	if result.Failure == "" {
		return false
	}
	model, err := runModel(t, h, s, result.Schedule)
	require.NoError(t, err)
	require.Equal(t, result.Failure, model.Failure)
	t.Run(h.Name+"/"+s.Name, func(t *testing.T) {
		t.Parallel()
		replay(t, pg, model)
	})
	return true
}

// modelRun is what happened on the model.
type modelRun struct {
	appcheck.Result
	handler   shopcheck.Handler
	situation shopcheck.Situation
	results   []error // of the handler in each process
}

func runModel(t *testing.T, h shopcheck.Handler, s shopcheck.Situation, schedule string) (m modelRun, err error) {
	m = modelRun{handler: h, situation: s, results: make([]error, len(s.Requests))}
	h.New = func(i int) shopcheck.Buy {
		buy := m.handler.New(i)
		return func(ctx context.Context, client *redis.Client, db shop.GuardedDB, order shop.Order) error {
			m.results[i] = buy(ctx, client, db, order)
			return m.results[i]
		}
	}
	m.Result, err = shopcheck.Replay(t, h, s, schedule)
	return m, err
}

// replay repeats a run of the model on real servers. Each step, the result of each handler and the damage must be the
// same.
func replay(t *testing.T, pg *pgtest.Server, model modelRun) {
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("the model's run %s:\n%s", model.Schedule, shopcheck.Timeline(model.Result))
		}
	})
	r := newRealRun(t, pg, model, startRedis(t, pg, model))
	for i := range model.Trace {
		r.follow(i)
	}
	r.compareEnd()
}

// realRun runs the handlers on real servers, in the order of a trace.
type realRun struct {
	store
	model     modelRun
	redis     redisServers
	processes []*process
	began     time.Time
}

func newRealRun(t *testing.T, pg *pgtest.Server, model modelRun, servers redisServers) *realRun {
	r := &realRun{store: newStore(t, pg, servers.connect(), model.handler, model.situation), model: model, redis: servers}
	owners := new(sync.Map)
	for i := range model.situation.Requests {
		r.processes = append(r.processes, r.newProcess(i, owners))
	}
	r.began = time.Now()
	return r
}

// follow makes event i of the trace happen, no earlier than in the model.
func (r *realRun) follow(i int) {
	e := r.model.Trace[i]
	time.Sleep(time.Until(r.began.Add(e.At)))
	if r.redis.pair != nil && i == r.redis.firstLostWrite {
		r.detachReplica()
	}
	switch e.Kind {
	case trace.Stepped:
		r.followStep(i)
	case trace.Carried:
		r.executeCommand(i)
	case trace.Lost:
		if e.Command.Name != "" {
			r.loseRequest(e)
		} else {
			r.hangUp(r.breakAt(e))
		}
	case trace.Delayed:
		r.breakAt(e)
	case trace.ArrivedLate: // the next event is the statement
	case trace.KeyExpired:
		r.awaitExpiry(e.Call)
	case trace.Crashed:
		r.crash(r.actor(e))
	case trace.FailedOver:
		r.redis.pair.Failover()
	case trace.Stopped, trace.NotSent: // the times of the next events cause these
	case trace.ReplyLost, trace.Resent: // executeCommand has dropped the reply
	case trace.Subscribed, trace.Unsubscribed, trace.Published: // these are not steps, and happen by themselves
	default:
		r.t.Fatalf("an event of the kind %q cannot be replayed", e.Kind)
	}
}

// followStep makes event i happen, which is a step of the database.
func (r *realRun) followStep(i int) {
	tr := r.model.Trace
	e, p := tr[i], r.actor(tr[i])
	request := r.model.situation.Requests[slices.Index(r.processes, p)]
	switch {
	case e.Call == shopcheck.WorkStep(request.Works): // the time of the next step makes the work slow
	case e.Call == failsAfterEffect: // the previous event has broken the connection
	case i > 0 && tr[i-1].Kind == trace.ArrivedLate:
		r.deliver(p.broken, e)
	case i+1 < len(tr) && tr[i+1].Call == failsAfterEffect:
		r.deliver(r.breakAt(e), e)
	default:
		require.Equal(r.t, e.Command.Reply.Text, r.executeStatement(e), "%s: %s", e.Actor, e.Call)
	}
}

// compareEnd compares the results of the handlers and the damage. A handler that never ends in the model must still be
// running; such a run has no final data.
func (r *realRun) compareEnd() {
	var results []error
	for i, p := range r.processes {
		switch {
		case p.crashed:
			results = append(results, errStopped)
		case slices.Contains(r.model.Unfinished, p.name):
			require.Empty(r.t, p.result, "%s has ended", p.name)
		default:
			p.start()
			r.await(p.name+" to return", func() bool { return len(p.result) > 0 })
			err := <-p.result
			if want := r.model.results[i]; p.broken != nil && errors.Is(want, os.ErrDeadlineExceeded) {
				require.Error(r.t, err, "the result of %s", p.name) // the driver has its own errors
			} else {
				require.Equal(r.t, fmt.Sprint(want), fmt.Sprint(err), "the result of %s", p.name)
			}
			results = append(results, err)
		}
	}
	if len(results) == len(r.processes) {
		require.Equal(r.t, strings.TrimSpace(r.model.Failure), r.model.situation.Damage(r.outcome(results)))
	}
}

// limit ends a test that hangs.
const limit = time.Minute

// await returns when the condition is true.
func (r *realRun) await(what string, condition func() bool) {
	r.t.Helper()
	for end := time.Now().Add(limit); !condition(); time.Sleep(2 * time.Millisecond) {
		if time.Now().After(end) {
			r.t.Fatalf("timed out waiting for %s", what)
		}
	}
}

// process is a goroutine that runs the handler with connections of its own. It is held before each of its steps.
type process struct {
	name        string // "A"
	application string // identifies its connections in pg_stat_activity
	start, stop func()
	alive       context.Context
	result      chan error

	crashed bool
	waiting *step // a statement that was sent, and has waited for a row

	breakNext atomic.Pointer[chan *breakableConn] // if set, the next message breaks its connection, and this receives it
	broken    *breakableConn                      // nil: none has broken

	mu   sync.Mutex
	held []*step // a process with a watchdog can have several
}

// step is a Redis command or an SQL statement.
type step struct {
	description string
	loseReply   bool
	resend      bool        // the reply is lost, and the client sends the command again
	proceed     chan error  // receives nil to send the step, or the error with which it fails unsent
	result      chan string // receives the result as a trace shows it
}

var errStopped = errors.New("the process has stopped")

// newProcess prepares the process of request i. For owners, see redisHook.
func (r *realRun) newProcess(i int, owners *sync.Map) *process {
	p := &process{name: string(rune('A' + i)), application: rand.Text(), result: make(chan error, 1)}
	p.alive, p.stop = context.WithCancel(r.t.Context())

	pool := r.openBreakable(p)
	require.NoError(r.t, pool.Ping()) // connects before a lease runs
	db := newSteppedDB(p, newDatabase(pool, eventID))

	client := r.redis.connect()
	client.AddHook(p.redisHook(owners))
	context.AfterFunc(p.alive, func() { _ = client.Close() })

	buy, order := r.model.handler.New(i), r.model.situation.Requests[i].Order
	p.start = sync.OnceFunc(func() {
		go func() { p.result <- buy(p.alive, client, db, order) }()
	})
	return p
}

// hold blocks until the trace reaches this step. As in the model, the context of the handler is checked before and not
// afterwards: the pause lies between the last check and the server. The caller sends the step with p.alive.
func (p *process) hold(ctx context.Context, description string) (*step, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	s := &step{description: description, proceed: make(chan error, 1), result: make(chan string, 1)}
	p.mu.Lock()
	p.held = append(p.held, s)
	p.mu.Unlock()
	select {
	case err := <-s.proceed:
		return s, err
	case <-p.alive.Done():
		return nil, errStopped
	}
}

// take removes the oldest held step with this description. It returns nil if there is none.
func (p *process) take(description string) *step {
	p.mu.Lock()
	defer p.mu.Unlock()
	for i, s := range p.held {
		if s.description == description {
			p.held = slices.Delete(p.held, i, i+1)
			return s
		}
	}
	return nil
}

func (r *realRun) actor(e trace.Event) *process { return r.processes[e.Actor[0]-'A'] }

// awaitStep returns a step of the event's process when it is held. As in the model, a process starts with its first
// step.
func (r *realRun) awaitStep(e trace.Event, description string) (s *step) {
	p := r.actor(e)
	p.start()
	r.await(p.name+": "+description, func() bool {
		s = p.take(description)
		return s != nil
	})
	return s
}

// crash ends the connections of a process, so that PostgreSQL rolls back its transaction. No further step is sent.
func (r *realRun) crash(p *process) {
	const terminate = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = $1"
	r.await("the connections of "+p.name+" to end", func() bool {
		return len(pgtest.Column[bool](r.t, r.pool, terminate, p.application)) == 0
	})
	p.stop()
	p.crashed = true
}
