//go:build unix

package postgres

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/shop/postgres/internal/pgtest"
	"redislocklab/simulations/trace"
)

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
