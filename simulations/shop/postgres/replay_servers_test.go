//go:build unix

package postgres

import (
	"slices"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/schedule"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
	"redislocklab/simulations/trace"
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
