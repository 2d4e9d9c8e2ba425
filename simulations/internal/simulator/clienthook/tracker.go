package clienthook

import (
	"context"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/stacktrace"
)

// Tracker knows which connection each command of one client uses. Its zero value is ready for use.
//
// A hook cannot see the connection, but go-redis asks it for new functions for every Tx, and those hold the connection's
// state. If AddHook is called on a Tx, that state is lost, and its later commands count as the pool's.
type Tracker struct {
	usesWatch atomic.Bool // until it is set, all commands count as the pool's, which saved schedules rely on
	hasTx     atomic.Bool // until it is set, ProcessPipelineHook can skip the slow createsTx
	newest    sync.Map    // maps a goroutine's number to the *txConn that it created last
}

// Handler is like Hook, but also gets the commands' connection.
type Handler func(ctx context.Context, conn Conn, cmds []redis.Cmder, send Send) error

// Hook returns a hook that passes the client's commands to handle.
func (t *Tracker) Hook(handle Handler) redis.Hook { return &hook{t, handle} }

type hook struct {
	*Tracker
	handle Handler
}

// DialHook changes nothing.
func (h *hook) DialHook(next redis.DialHook) redis.DialHook { return next }

// ProcessHook handles single commands.
func (h *hook) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	if !createsTx() {
		return h.on(nil).ProcessHook(next)
	}
	tx := &txConn{next: next}
	h.hasTx.Store(true)
	h.newest.Store(stacktrace.CurrentGoroutine(), tx)
	return h.on(tx).ProcessHook(func(ctx context.Context, cmd redis.Cmder) error {
		return tx.carry([]redis.Cmder{cmd}, func() error { return next(ctx, cmd) })
	})
}

// ProcessPipelineHook handles pipelines and transactions. go-redis calls it just after ProcessHook, in the same goroutine.
func (h *hook) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	var tx *txConn
	if h.hasTx.Load() && createsTx() {
		newest, _ := h.newest.Load(stacktrace.CurrentGoroutine())
		tx, _ = newest.(*txConn)
	}
	if tx == nil {
		return h.on(nil).ProcessPipelineHook(next)
	}
	return h.on(tx).ProcessPipelineHook(func(ctx context.Context, cmds []redis.Cmder) error {
		return tx.carry(cmds, func() error { return next(ctx, cmds) })
	})
}

// on returns the hook for the commands of tx, or for those of the pool if tx is nil.
func (h *hook) on(tx *txConn) Hook {
	return func(ctx context.Context, cmds []redis.Cmder, send Send) error {
		watches := slices.ContainsFunc(cmds, func(cmd redis.Cmder) bool { return cmd.Name() == "watch" })
		if tx == nil && watches {
			return h.handleRawWatch(ctx, cmds, send)
		}
		if tx == nil || !watches && !h.usesWatch.Load() {
			return h.handle(ctx, Conn{}, cmds, send)
		}
		h.usesWatch.Store(true)
		return h.handle(ctx, Conn{Broken: tx.brokenBy.Load() != nil, tx: tx, watches: watches, ctx: ctx}, cmds, send)
	}
}

// handleRawWatch handles a WATCH that is sent without a Tx. It must end with its connection too, so these commands count
// as a Tx of their own. Break reaches that connection because the pool hands out the one that was used last.
func (h *hook) handleRawWatch(ctx context.Context, cmds []redis.Cmder, send Send) error {
	// A program in another language has its own connections, and Redis refuses a WATCH after MULTI.
	if ReportsDisconnect(ctx) || cmds[0].Name() == "multi" {
		return h.handle(ctx, Conn{}, cmds, send)
	}
	tx := &txConn{
		next:   func(ctx context.Context, cmd redis.Cmder) error { return send(ctx, []redis.Cmder{cmd}) },
		pooled: true,
	}
	sendUnlessBroken := func(ctx context.Context, cmds []redis.Cmder) error {
		return tx.carry(cmds, func() error { return send(ctx, cmds) })
	}
	return h.handle(ctx, Conn{tx: tx, watches: true, ctx: ctx}, cmds, sendUnlessBroken)
}

// createsTx reports whether go-redis is asking for a new Tx's functions. It also asks in AddHook, in WithTimeout and for
// each handshake, and only the stack tells these apart. This runs for every simulated client, so it resolves no lines.
func createsTx() bool {
	const client = stacktrace.ClientLibrary + "v9.(*Client)."
	var callers [10]uintptr // go-redis has four frames here, and ours may be in a contract.Wire inside other hooks
	return slices.ContainsFunc(callers[:runtime.Callers(3, callers[:])], func(returnAddress uintptr) bool {
		function := runtime.FuncForPC(returnAddress - 1).Name()
		return function == client+"newTx" || function == client+"Conn"
	})
}
