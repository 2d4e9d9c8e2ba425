//go:build unix && long

package realredis_test

import (
	"context"
	"fmt"
	"net"
	"regexp"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/simulator/realredis"
)

// receipt matches the keys that Unlock leaves for one TTL: "lock:{order}:" and a token.
var receipt = regexp.MustCompile(`^lock:\{.*}:[A-Z2-7]{26}$`)

// Every race has the same verdict on real servers as in the simulation. TestFailover has the race that stops
// servers.
func TestVerdictsOfAllRaces(t *testing.T) {
	var servers []realredis.Redis
	for range 3 {
		servers = append(servers, asRedis(realredis.Start(t)))
	}
	var begun, played atomic.Int64
	for _, scenario := range simulations.Scenarios() {
		if scenario.OwnServers {
			continue
		}
		for i, subject := range beyond.Columns() {
			t.Run(scenario.Name+"/"+subject.Name, func(t *testing.T) {
				t.Parallel()
				skipWithoutDelex(t, subject, servers[0].Connect)
				lease := realredis.Lease(scenario)
				if subject.Nodes > 1 { // each server must reply within a tenth of the lease, which is short for a busy machine
					lease *= 3
				}
				begun.Add(1)
				report := playInTime(t, scenario, subject, lease, servers[:max(1, subject.Nodes)]...)
				played.Add(1)
				report.Require(t, simulations.Cell(scenario.Name, i), scenario.About)
			})
		}
	}
	t.Cleanup(func() { // after the parallel tests, and before the servers end
		require.GreaterOrEqual(t, played.Load(), begun.Load()*9/10, "too many races were skipped, because the machine was too slow")
		for _, server := range servers {
			client := server.Connect()
			defer client.Close()
			keys, err := client.Keys(context.Background(), "*").Result() // t.Context is cancelled here
			require.NoError(t, err)
			keys = slices.DeleteFunc(keys, receipt.MatchString)
			require.Empty(t, keys, "a key is left behind")
		}
	})
}

// asRedis returns the server as Play needs it.
func asRedis(s *realredis.Server) realredis.Redis {
	return realredis.Redis{Connect: func() redis.UniversalClient { return s.Client() }}
}

// failoverServers is a *Pair, *Sentinel or *Cluster.
type failoverServers interface {
	Client() redis.UniversalClient
	Detach(key string)
	Failover()
}

// The failover race has the same verdicts with plain replication, Sentinel and Cluster. The lease is long,
// because Sentinel and Cluster need some seconds.
func TestFailover(t *testing.T) {
	scenario, err := simulations.FindScenario("failover", simulations.Scenarios())
	require.NoError(t, err)
	for name, start := range map[string]func(t *testing.T) failoverServers{
		"plain":    func(t *testing.T) failoverServers { return realredis.StartPair(t) },
		"sentinel": func(t *testing.T) failoverServers { return realredis.StartSentinel(t) },
		"cluster":  func(t *testing.T) failoverServers { return realredis.StartCluster(t, true) },
	} {
		for i, subject := range beyond.Columns() {
			t.Run(name+"/"+subject.Name, func(t *testing.T) {
				t.Parallel()
				group := start(t)
				skipWithoutDelex(t, subject, group.Client)
				servers := []realredis.Redis{{Connect: group.Client, Detach: group.Detach, Failover: group.Failover}}
				for range subject.Nodes - 1 {
					servers = append(servers, asRedis(realredis.Start(t)))
				}
				report, err := realredis.Play(t, scenario, subject, time.Minute, servers...)
				fmt.Fprintf(t.Output(), "\n%s on %s, %s: %s\n\n%s", scenario.Name, subject.Name, name, report.Verdict, report)
				require.NoError(t, err)
				report.Require(t, simulations.Cell(scenario.Name, i), scenario.About)
			})
		}
	}
}

const lockKey = "lock:{order}"

// WAIT returns how many replicas have received the writes of a connection. Even if there are none, the write
// stays visible until a failover loses it.
func TestWaitUndoesNothing(t *testing.T) {
	t.Parallel()
	pair := realredis.StartPair(t)
	a, b, ctx := autoClose(t, pair.Client()), autoClose(t, pair.Client()), t.Context()
	pair.Detach(lockKey)
	pipe := a.Pipeline() // WAIT applies to the writes of its own connection
	set := pipe.SetNX(ctx, lockKey, "A", time.Hour)
	replicas := pipe.Do(ctx, "WAIT", 1, 100)
	_, err := pipe.Exec(ctx)
	require.NoError(t, err)
	require.True(t, set.Val())
	require.EqualValues(t, 0, replicas.Val())
	t.Log("A: SET NX -> OK, WAIT 1 100 -> 0: no replica has the key")

	require.False(t, b.SetNX(ctx, lockKey, "B", time.Hour).Val())
	t.Log("B: SET NX -> nil: Redis keeps the key although WAIT returned 0")

	pair.Failover()
	require.True(t, b.SetNX(ctx, lockKey, "B", time.Hour).Val())
	t.Log("after the failover, B: SET NX -> OK, and A still has its OK")
}

// With min-replicas-to-write, a primary refuses writes some time after the last sign of a replica. Until
// then it accepts writes that a failover loses.
func TestWaitingForReplicasLeavesAGap(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	primary := realredis.Start(t, "--min-replicas-to-write", "1", "--min-replicas-max-lag", "1")
	link := newProxy(t, primary)
	replica := realredis.Start(t, "--replicaof", "127.0.0.1", fmt.Sprint(link.Addr().(*net.TCPAddr).Port))
	client, replicaClient := autoClose(t, primary.Client()), autoClose(t, replica.Client())
	require.Eventually(t, func() bool { return client.Set(ctx, "before", "A", 0).Err() == nil }, limit, tick)
	require.Eventually(t, func() bool { return replicaClient.Get(ctx, "before").Val() == "A" }, limit, tick)

	link.killConnections()
	start := time.Now()
	require.NoError(t, client.SetNX(ctx, lockKey, "A", time.Hour).Err())
	t.Log("the network drops all packets to the replica, and A: SET NX -> OK")
	var refused error
	require.Eventually(t, func() bool {
		refused = client.Set(context.Background(), "later", "A", 0).Err()
		return refused != nil
	}, limit, tick)
	require.ErrorContains(t, refused, "NOREPLICAS")
	t.Logf("%.1fs later: %v", time.Since(start).Seconds(), refused)

	primary.Kill()
	require.NoError(t, replicaClient.Do(ctx, "REPLICAOF", "NO", "ONE").Err())
	require.Equal(t, "A", replicaClient.Get(ctx, "before").Val())
	require.ErrorIs(t, replicaClient.Get(ctx, lockKey).Err(), redis.Nil)
	t.Log("after the failover, A's lock is lost, although Redis had accepted it")
}
