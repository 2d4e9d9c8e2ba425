package external

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/resp"
)

// execute sends a request through the hooks of the simulated client, which may lose it, or end this goroutine. A lost
// reply is an error reply to the program: if its connection broke, many clients would connect and send the command again
// by themselves, after a random time. The simulated client has already done that.
func execute(ctx context.Context, server *upstream, r *request) reply {
	for _, command := range r.commands {
		if err := realredis.GuardServer(command); err != nil && server.isReal { // the user's server also has a guard for keys
			return reply{err: r.from.process.reject(err.Error()).Error()}
		}
	}
	if r.queued {
		return reply{values: []any{queue(server, r)}}
	}
	x := &exchange{server: server, request: r, replies: map[redis.Cmder]resp.Encoded{}}
	ctx = clienthook.ReportDisconnect(context.WithoutCancel(ctx)) // the program does not know the context of the call
	err := x.run(context.WithValue(ctx, exchangeKey{}, x))
	switch {
	case errors.Is(err, clienthook.ErrDisconnected):
		return reply{disconnect: true}
	case isNetworkError(err):
		return reply{err: "ERR " + err.Error(), arrived: len(x.replies) > 0}
	case r.transaction:
		return reply{values: []any{x.replyTo(x.cmds[len(x.cmds)-1], err)}, first: err}
	}
	var values []any
	for _, cmd := range x.cmds {
		values = append(values, x.replyTo(cmd, err))
	}
	return reply{values: values, first: err}
}

// queue returns the reply to a command after MULTI. If the server cannot be reached, the program learns that at EXEC.
func queue(server *upstream, r *request) any {
	if l, err := server.linkOf(r.from); err == nil {
		if reply, err := l.queue(r.commands); err == nil {
			return reply.Text
		}
	}
	return resp.Status("QUEUED")
}

// exchange is a request on its way through the hooks.
type exchange struct {
	*request
	server  *upstream
	cmds    []redis.Cmder // as the hooks see the request
	replies map[redis.Cmder]resp.Encoded
}

// exchangeKey is that of the exchange in the context of its commands.
type exchangeKey struct{}

// run passes the commands to the hooks, in the form in which go-redis has those of a lock in Go.
func (x *exchange) run(ctx context.Context) error {
	for _, command := range x.commands {
		args := []any{strings.ToLower(command[0])}
		for _, arg := range command[1:] {
			args = append(args, arg)
		}
		x.cmds = append(x.cmds, redis.NewCmd(ctx, args...))
	}
	if x.transaction {
		x.cmds = slices.Concat([]redis.Cmder{redis.NewStatusCmd(ctx, "multi")}, x.cmds, []redis.Cmder{redis.NewSliceCmd(ctx, "exec")})
	}
	if len(x.cmds) == 1 {
		return x.server.client.Process(ctx, x.cmds[0])
	}
	pipeline := x.server.client.Pipeline()
	_ = pipeline.BatchProcess(ctx, x.cmds...)
	_, err := pipeline.Exec(ctx)
	return err
}

// sendOverLink sends the commands of an exchange, and leaves all others to the client. It returns the first error.
func sendOverLink(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) (first error) {
	x, _ := ctx.Value(exchangeKey{}).(*exchange)
	if x == nil || !slices.Contains(x.cmds, cmds[0]) {
		return send(ctx, cmds)
	}
	l, err := x.server.linkOf(x.from)
	if err != nil {
		return clienthook.Fail(cmds, err)
	}
	if x.transaction {
		return x.exec(l)
	}
	for _, cmd := range cmds {
		reply, err := l.send(x.commands[slices.Index(x.cmds, cmd)]...)
		if err != nil {
			return clienthook.Fail(cmds, err)
		}
		x.replies[cmd] = reply.Text
		store(cmd.(*redis.Cmd), reply.Value)
		first = cmp.Or(first, cmd.Err())
	}
	return first
}

// exec executes the transaction. Like go-redis, it returns the error of the first command.
func (x *exchange) exec(l *link) error {
	reply, err := l.exec(x.commands)
	if err != nil {
		return clienthook.Fail(x.cmds, err)
	}
	x.replies[x.cmds[len(x.cmds)-1]] = reply.Text
	switch values := reply.Value.(type) {
	case resp.Error:
		return clienthook.Fail(x.cmds, values)
	case []any:
		for i, value := range values[:min(len(values), len(x.commands))] {
			store(x.cmds[i+1].(*redis.Cmd), value)
		}
		return x.cmds[1].Err()
	}
	return clienthook.Fail(x.cmds, redis.TxFailedErr)
}

// replyTo returns what the program gets for a command. first is the first error of the request.
func (x *exchange) replyTo(cmd redis.Cmder, first error) any {
	text, sent := x.replies[cmd]
	switch err := cmd.Err(); {
	case isNetworkError(err):
		return errors.New("ERR " + err.Error())
	case sent:
		return text
	case cmd.Name() == "evalsha" && !refusesWrite(first): // a real server does not get it before the run has seen the text of the script
		return resp.Error("NOSCRIPT No matching script. Please use EVAL.")
	default:
		return cmp.Or(err, first, error(redis.ErrClosed))
	}
}

// refusesWrite reports whether the error is about the state of the server, and not about the command.
func refusesWrite(err error) bool {
	return redis.HasErrorPrefix(err, "READONLY") || redis.HasErrorPrefix(err, "OOM")
}

// isNetworkError reports whether there is no reply of Redis.
func isNetworkError(err error) bool {
	answered := redis.Error(nil)
	return err != nil && !errors.Is(err, redis.Nil) && !errors.As(err, &answered)
}
