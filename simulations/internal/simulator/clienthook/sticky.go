package clienthook

import (
	"context"
	"errors"
	"sync/atomic"

	"github.com/redis/go-redis/v9"
)

// Conn is the connection of a command or a pipeline.
type Conn struct {
	Broken bool // a Tx had it until a network error, so the commands fail at once

	tx      *txConn         // nil if the connection comes from the pool, except for a raw WATCH
	watches bool            // the commands contain a WATCH
	ctx     context.Context // the commands' context, whose values later hooks may need
}

// Reserved reports whether a Tx has the connection. go-redis then sends the commands even if their context is done.
func (c Conn) Reserved() bool { return c.tx != nil && c.tx.reserved.Load() }

// Sticky is like Reserved, but includes the WATCH that reserves the connection. go-redis never resends a Tx's commands.
// It may resend a raw WATCH, but the simulation does not.
func (c Conn) Sticky() bool { return c.watches || c.Reserved() }

// Break gives up a sticky connection because of a network error, and reports whether it was one.
//
// To make go-redis close the real connection, it sends an UNWATCH and reads the reply, OK, as an integer. The command
// reaches Redis and fails only in the client. Later hooks see an UNWATCH without arguments, and its parse error.
func (c Conn) Break(err error) bool {
	if !c.Sticky() {
		return false
	}
	c.tx.brokenBy.Store(&err)
	if c.tx.reserved.Swap(false) || c.tx.pooled {
		ctx := context.WithoutCancel(c.ctx)
		_ = c.tx.next(ctx, redis.NewIntCmd(ctx, "unwatch"))
	}
	return true
}

// Fail is like the function Fail, for a network error, which also breaks a sticky connection.
func (c Conn) Fail(cmds []redis.Cmder, err error) error {
	c.Break(err)
	return Fail(cmds, err)
}

// txConn is the state of one Tx's connection.
type txConn struct {
	next     redis.ProcessHook // sends a command even if the connection is broken
	pooled   bool              // a raw WATCH took it from the pool, so an earlier WATCH may still be active on it
	reserved atomic.Bool       // it has carried a reply and is not broken
	brokenBy atomic.Pointer[error]
}

// carry calls send, which sends the commands, unless the connection is broken.
func (c *txConn) carry(cmds []redis.Cmder, send func() error) error {
	if err := c.brokenBy.Load(); err != nil {
		return Fail(cmds, *err)
	}
	err := send()
	if err == nil || errors.As(err, new(redis.Error)) {
		c.reserved.Store(true)
	}
	return err
}
