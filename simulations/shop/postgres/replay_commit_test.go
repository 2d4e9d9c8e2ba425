//go:build unix

package postgres

import (
	"context"
	"database/sql"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
)

// failsAfterEffect follows a commit in the model's trace if its reply is lost.
const failsAfterEffect = "gets an error, but the call took effect"

var errBroken = errors.New("the connection to PostgreSQL is broken")

// breakableConn is a connection to PostgreSQL that can break for the driver while the server still waits for a message.
type breakableConn struct {
	net.Conn
	p       *process
	message []byte        // the one at which it broke; nil: it works
	closed  chan struct{} // by the driver, after it broke
	mu      sync.Mutex
}

func (c *breakableConn) isBroken() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.message != nil
}

func (c *breakableConn) Write(message []byte) (int, error) {
	if c.isBroken() {
		return 0, errBroken
	}
	broken := c.p.breakNext.Swap(nil)
	if broken == nil {
		return c.Conn.Write(message)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.message = slices.Clone(message)
	*broken <- c
	return len(message), c.SetReadDeadline(time.Now()) // after a slow write, pgx is reading already
}

func (c *breakableConn) Read(reply []byte) (int, error) {
	if c.isBroken() {
		return 0, errBroken
	}
	return c.Conn.Read(reply)
}

func (c *breakableConn) Close() error {
	if !c.isBroken() {
		return c.Conn.Close()
	}
	select {
	case c.closed <- struct{}{}:
	default:
	}
	return nil
}

// openBreakable returns the pool of a process. Each statement is one message, so that it breaks as a whole.
func (r *realRun) openBreakable(p *process) *sql.DB {
	config, err := pgx.ParseConfig(r.schema.URL(p.application))
	require.NoError(r.t, err)
	config.DefaultQueryExecMode = pgx.QueryExecModeExec
	config.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}
		return &breakableConn{Conn: conn, p: p, closed: make(chan struct{}, 1)}, nil
	}
	never := func(context.Context, stdlib.ShouldPingParams) bool { return false }
	pool := stdlib.OpenDB(*config, stdlib.OptionShouldPing(never))
	r.t.Cleanup(func() { _ = pool.Close() })
	return pool
}

// breakAt sends the statement of an event, and breaks its connection on the way. The handler gets the driver's error.
func (r *realRun) breakAt(e trace.Event) *breakableConn {
	s, broken := r.awaitStep(e, e.Call), make(chan *breakableConn, 1)
	r.actor(e).breakNext.Store(&broken)
	s.proceed <- nil
	r.await(e.Call+" to fail", func() bool { return len(s.result) > 0 })
	require.NotEmpty(r.t, broken, "%s has sent nothing", e.Call)

	c := <-broken
	r.actor(e).broken = c
	r.t.Cleanup(func() { _ = c.Conn.Close() })
	// Before it closes, pgx asks the server to cancel. That request must not meet the late statement by chance.
	r.await("the driver to give the connection up", func() bool { return len(c.closed) > 0 })
	require.NoError(r.t, c.SetDeadline(time.Time{})) // the driver has set one
	return c
}

// hangUp returns when the server has answered all messages, rolled back what is left, and closed the connection.
func (r *realRun) hangUp(c *breakableConn) {
	require.NoError(r.t, c.SetReadDeadline(time.Now().Add(limit)))
	require.NoError(r.t, c.Conn.(*net.TCPConn).CloseWrite())
	_, err := io.ReadAll(c.Conn)
	require.NoError(r.t, err)
}

// deliver lets the statement of a broken connection arrive. No process gets its result, so only the data is compared.
func (r *realRun) deliver(c *breakableConn, e trace.Event) {
	_, err := c.Conn.Write(c.message)
	require.NoError(r.t, err)
	r.hangUp(c)
	if e.Call == "commit" {
		require.Equal(r.t, e.Command.Reply.Text, r.committed())
	}
}
