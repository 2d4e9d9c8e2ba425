// Package clienthook lets one function handle every command between a go-redis client and Redis, so
// that it can delay, lose or repeat commands. Package faultsim and the checks inject their faults with it.
// Start with Hook. With a Tracker, a simulated network error also breaks the connection of a redis.Tx or a
// redis.Conn, as a real one does: every later command on it fails without being sent, and its WATCH ends.
package clienthook

import (
	"context"
	"errors"
	"reflect"
	"slices"

	"github.com/redis/go-redis/v9"
)

// Hook handles a command of a client, or a whole pipeline: then cmds has several. It returns what the
// client returns. The handshake of a new connection is sent without it. Add it with client.AddHook.
type Hook func(ctx context.Context, cmds []redis.Cmder, send Send) error

// Send sends commands to Redis, which stores the replies in them.
type Send func(ctx context.Context, cmds []redis.Cmder) error

// handshake has the commands that go-redis sends by itself over a new connection.
var handshake = []string{"hello", "auth", "client", "select", "ping", "readonly", "cluster", "command"}

func (h Hook) handle(ctx context.Context, cmds []redis.Cmder, send Send) error {
	if slices.Contains(handshake, cmds[0].Name()) {
		return send(ctx, cmds)
	}
	return h(ctx, cmds, send)
}

// DialHook changes nothing.
func (h Hook) DialHook(next redis.DialHook) redis.DialHook { return next }

// ProcessHook handles single commands.
func (h Hook) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		return h.handle(ctx, []redis.Cmder{cmd}, func(ctx context.Context, cmds []redis.Cmder) error { return next(ctx, cmds[0]) })
	}
}

// ProcessPipelineHook handles pipelines and transactions. A transaction ends with EXEC.
func (h Hook) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return func(ctx context.Context, cmds []redis.Cmder) error { return h.handle(ctx, cmds, Send(next)) }
}

// Fail makes commands fail with err, which it returns. If they were executed, it removes their replies:
// the caller must not see them.
func Fail(cmds []redis.Cmder, err error) error {
	for _, cmd := range cmds {
		clearReply(cmd)
		cmd.SetErr(err)
	}
	return err
}

// clearReply calls SetVal, which every type of command has with a parameter of its own type.
func clearReply(cmd redis.Cmder) {
	set := reflect.ValueOf(cmd).MethodByName("SetVal")
	if !set.IsValid() {
		return
	}
	var zeros []reflect.Value
	for i := range set.Type().NumIn() {
		zeros = append(zeros, reflect.Zero(set.Type().In(i)))
	}
	set.Call(zeros)
}

// ErrDisconnected is the error of a command whose connection broke before the reply, if ReportDisconnect was used.
var ErrDisconnected = errors.New("the connection broke")

type reportsDisconnect struct{}

// ReportDisconnect returns a context for the commands of another client. If the connection breaks, that client decides
// whether to send a command again. A hook then returns ErrDisconnected instead of sending it.
func ReportDisconnect(ctx context.Context) context.Context {
	return context.WithValue(ctx, reportsDisconnect{}, true)
}

// ReportsDisconnect reports whether ctx comes from ReportDisconnect.
func ReportsDisconnect(ctx context.Context) bool { return ctx.Value(reportsDisconnect{}) != nil }
