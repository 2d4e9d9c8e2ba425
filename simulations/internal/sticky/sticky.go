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
type Tracker struct {
	usesWatch atomic.Bool // other clients are never probed, because that takes time and their hooks would see it
}

// Conn is the connection that a command or a pipeline is about to use.
type Conn struct {
	Reserved bool // a Tx has it, so go-redis never resends the commands, and sends them even if their context is done
	Broken   bool // a Tx had it until a network error, so go-redis fails the commands at once
	Sticky   bool // it is reserved, or the commands contain the WATCH that reserves it

	send clienthook.Send
}

// ConnOf returns the connection for the arguments of a clienthook.Hook. It sends nothing to Redis.
func (t *Tracker) ConnOf(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) Conn {
	watches := slices.ContainsFunc(cmds, func(cmd redis.Cmder) bool { return cmd.Name() == "watch" })
	if clienthook.ReportsDisconnect(ctx) || !watches && !t.usesWatch.Load() {
		return Conn{} // a program in another language has its own connections
	}
	t.usesWatch.Store(true)

	// The pool refuses a cancelled context, but a Tx ignores it. redis.Nil leaves the connection intact.
	probe, cancel := context.WithCancel(context.WithoutCancel(ctx))
	cancel()
	err := failWrite(probe, send, redis.Nil)
	reserved := errors.Is(err, redis.Nil)
	return Conn{Reserved: reserved, Broken: !reserved && errors.As(err, new(writeError)), Sticky: reserved || watches, send: send}
}

// Fail is clienthook.Fail for a network error. It also breaks a sticky connection.
func (c Conn) Fail(cmds []redis.Cmder, err error) error {
	if c.Sticky {
		_ = failWrite(context.Background(), c.send, err)
	}
	return clienthook.Fail(cmds, err)
}

// failWrite makes go-redis get err while it writes to the connection, before any byte has left its buffer.
func failWrite(ctx context.Context, send clienthook.Send, err error) error {
	return send(ctx, []redis.Cmder{redis.NewCmd(ctx, "ping", writeError{err})})
}

// writeError is an argument that cannot be encoded.
type writeError struct{ error }

func (e writeError) MarshalBinary() ([]byte, error) { return nil, e }
func (e writeError) Unwrap() error                  { return e.error }
