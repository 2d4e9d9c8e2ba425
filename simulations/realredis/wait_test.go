//go:build unix && long

package realredis_test

import (
	"context"
	"fmt"
	"net"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/realredis"
)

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
