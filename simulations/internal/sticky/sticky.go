// Package sticky makes a simulated network error break the connection of a redis.Tx, as a real one does. go-redis then
// fails every later command of that Tx without sending it, and closes the connection, which ends its WATCH.
package sticky

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/clienthook"
)

// Tracker finds out which connection the commands of one client use. Its zero value is ready for use.
//
// A hook cannot see that connection, so the tracker probes it with a PING that is never sent. Hooks that were added later
// see the probe, so it is made only for a client that uses WATCH, and only after a fault or with a context that is done.
type Tracker struct{ usesWatch, hasBroken atomic.Bool }

// Conn is the connection of a command or a pipeline.
type Conn struct {
	Broken bool // a Tx had it until a network error, so go-redis fails the commands at once

	tracker *Tracker // nil: no Tx can have it
	watches bool     // the commands contain a WATCH
	send    clienthook.Send
}

// ConnOf returns the connection for the arguments of a clienthook.Hook.
func (t *Tracker) ConnOf(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) Conn {
	watches := slices.ContainsFunc(cmds, func(cmd redis.Cmder) bool { return cmd.Name() == "watch" })
	if clienthook.ReportsDisconnect(ctx) || !watches && !t.usesWatch.Load() {
		return Conn{} // a program in another language has its own connections
	}
	t.usesWatch.Store(true)
	c := Conn{tracker: t, watches: watches, send: send}
	if t.hasBroken.Load() {
		err := c.probe()
		c.Broken = !errors.Is(err, redis.Nil) && errors.As(err, new(writeError))
	}
	return c
}

// Reserved reports whether a Tx has the connection. go-redis then sends the commands even if their context is done.
func (c Conn) Reserved() bool { return c.tracker != nil && errors.Is(c.probe(), redis.Nil) }

// Sticky is like Reserved, but includes the WATCH that reserves the connection. go-redis never resends such commands.
func (c Conn) Sticky() bool { return c.watches || c.Reserved() }

// Break makes go-redis give up a sticky connection because of a network error, and reports whether it was one.
func (c Conn) Break(err error) bool {
	if !c.Sticky() {
		return false
	}
	c.tracker.hasBroken.Store(true)
	_ = failWrite(context.Background(), c.send, err)
	return true
}

// Fail is clienthook.Fail for a network error, which also breaks a sticky connection.
func (c Conn) Fail(cmds []redis.Cmder, err error) error {
	c.Break(err)
	return clienthook.Fail(cmds, err)
}

// probe returns redis.Nil if a Tx has the connection, because that ignores a cancelled context, unlike the pool. This error
// leaves the connection intact. If it is broken already, probe returns the writeError that broke it.
func (c Conn) probe() error {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	return failWrite(ctx, c.send, redis.Nil)
}

// failWrite makes go-redis get err while it writes to the connection, before any byte has left its buffer.
func failWrite(ctx context.Context, send clienthook.Send, err error) error {
	return send(ctx, []redis.Cmder{redis.NewCmd(ctx, "ping", writeError{err})})
}

// writeError is an argument that cannot be encoded.
type writeError struct{ error }

func (e writeError) MarshalBinary() ([]byte, error) { return nil, e }
func (e writeError) Unwrap() error                  { return e.error }
