//go:build unix

package postgres

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

// redisServers is one Redis server, or a primary and its replica.
type redisServers struct {
	connect        func() *redis.Client
	pair           *realredis.Pair // nil without a failover
	firstLostWrite int             // the index of the event before which the replica is detached
}

// startRedis starts the servers for a run with at most one failover.
func startRedis(t *testing.T, pg *pgtest.Server, model modelRun) redisServers {
	server := realredis.Start(t)
	loadScripts(t, server, model.Trace)
	single := redisServers{connect: func() *redis.Client { return server.Client(patient) }}
	failover := slices.IndexFunc(model.Trace, func(e trace.Event) bool { return e.Kind == trace.FailedOver })
	if failover < 0 {
		return single
	}

	// The schedule says how many writes are lost, but not which commands write. A rehearsal on the single server shows it.
	writes := newRealRun(t, pg, model, single).writesBefore(failover)
	steps := schedule.Split(model.Schedule)
	step := slices.IndexFunc(steps, func(step string) bool { return step[:1] == schedule.Failover })
	_, nth, _ := schedule.ParseStep(steps[step])
	lost := nth + 1
	require.GreaterOrEqual(t, len(writes), lost)

	pair := realredis.StartPair(t)
	loadScripts(t, pair.Primary, model.Trace)
	loadScripts(t, pair.Replica, model.Trace)
	connect := func() *redis.Client { return pair.Client().(*redis.Client) }
	return redisServers{connect: connect, pair: pair, firstLostWrite: writes[len(writes)-lost]}
}

// patient keeps a client from timing out on a busy machine.
func patient(o *redis.Options) { o.DialTimeout, o.ReadTimeout = limit, limit }

// loadScripts loads the scripts of a trace, so that each call of a script is one command.
func loadScripts(t *testing.T, server *realredis.Server, tr trace.Trace) {
	client := server.Client(patient)
	defer client.Close()
	for _, e := range tr {
		if e.Command.Name == "eval" {
			require.NoError(t, client.ScriptLoad(t.Context(), e.Command.Args[0]).Err())
		}
	}
}

// writesBefore follows the first n events, and returns the indexes of those that change Redis.
func (r *realRun) writesBefore(n int) (writes []int) {
	changes := func() string {
		info := r.client.InfoMap(r.t.Context(), "persistence")
		require.NoError(r.t, info.Err())
		return info.Item("Persistence", "rdb_changes_since_last_save")
	}
	for i := range n {
		before := changes()
		r.follow(i)
		if changes() != before {
			writes = append(writes, i)
		}
	}
	return writes
}

// detachReplica stops the replication after all earlier writes have arrived.
func (r *realRun) detachReplica() {
	// WAIT covers only what its own connection has sent, so this connection writes last.
	conn := r.client.Conn()
	defer conn.Close()
	require.NoError(r.t, conn.Set(r.t.Context(), "replicated", 1, 0).Err())
	replicas, err := conn.Wait(r.t.Context(), 1, limit).Result()
	require.NoError(r.t, err)
	require.EqualValues(r.t, 1, replicas)
	r.redis.pair.Detach("")
}

var (
	ownerToken = regexp.MustCompile(`[A-Z2-7]{26}`)

	// remainingLease matches the milliseconds with which lock.lua refuses. They depend on the real clock.
	remainingLease = regexp.MustCompile(`^\[?[1-9]\d*`)
)

// executeCommand sends the Redis command of event i, and compares its reply.
func (r *realRun) executeCommand(i int) {
	e, rest := r.model.Trace[i], r.model.Trace[i+1:]
	for len(rest) > 0 && rest[0].Kind == trace.Published {
		rest = rest[1:]
	}
	s := r.awaitStep(e, describeCommand(e.Command.Name, e.Command.Args))
	s.loseReply = len(rest) > 0 && rest[0].Kind == trace.ReplyLost
	s.resend = len(rest) > 0 && rest[0].Kind == trace.Resent
	s.proceed <- nil
	r.await("the reply to "+s.description, func() bool { return len(s.result) > 0 })

	want, got := e.Command.Reply.Text, <-s.result
	if e.Command.Script == "lock.lua" {
		want = remainingLease.ReplaceAllString(want, "refused")
		got = remainingLease.ReplaceAllString(got, "refused")
	}
	require.Equal(r.t, want, got, "%s: %s", e.Actor, s.description)
}

// loseRequest fails the command of an event without sending it. The trace may have no label for a token that has never
// reached Redis.
func (r *realRun) loseRequest(e trace.Event) {
	description := ownerToken.ReplaceAllString(describeCommand(e.Command.Name, e.Command.Args), e.Actor+"'s")
	r.awaitStep(e, description).proceed <- faultsim.ErrNoReply
}

// awaitExpiry returns when Redis has let the key expire. A key with an owner token in its name, such as the receipt of
// a release, has another name in the trace, and is not waited for.
func (r *realRun) awaitExpiry(key string) {
	r.await(key+" to expire", func() bool {
		const noKey = time.Duration(-2)
		left, err := r.client.PTTL(r.t.Context(), key).Result()
		require.NoError(r.t, err)
		return left == noKey
	})
}

// redisHook makes each command a step. owners maps each owner token to its label in the trace: "A's".
func (p *process) redisHook(owners *sync.Map) clienthook.Hook {
	label := func(text string) string {
		return ownerToken.ReplaceAllStringFunc(text, func(token string) string {
			owner, _ := owners.LoadOrStore(token, p.name+"'s")
			return owner.(string)
		})
	}
	return func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		var args []string
		for _, arg := range cmds[0].Args()[1:] {
			args = append(args, label(faultsim.ArgText(arg)))
		}
		for {
			s, err := p.hold(ctx, describeCommand(cmds[0].Name(), args))
			if err != nil {
				return clienthook.Fail(cmds, err)
			}
			err = send(p.alive, cmds)
			s.result <- label(describeReply(cmds[0], err))
			if s.loseReply {
				return clienthook.Fail(cmds, faultsim.ErrNoReply)
			}
			if !s.resend {
				return err
			}
			cmds[0].SetErr(nil)
		}
	}
}

// describeCommand identifies a script by its SHA-1 and its first key, because the trace of the shop has no more.
func describeCommand(name string, args []string) string {
	if name != "eval" && name != "evalsha" {
		return name + " " + strings.Join(args, " ")
	}
	script := args[0]
	if name == "eval" {
		script = redis.NewScript(script).Hash()
	}
	return fmt.Sprint("script ", script, " ", args[1:min(3, len(args))])
}

func describeReply(cmd redis.Cmder, err error) string {
	switch {
	case errors.Is(err, redis.Nil):
		return ""
	case err != nil:
		return err.Error()
	}
	return fmt.Sprint(reflect.ValueOf(cmd).MethodByName("Val").Call(nil)[0]) // each type of command has its own
}
