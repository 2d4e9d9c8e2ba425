//go:build unix && long

package realredis_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/beyond/quorum"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/locks"
)

// The race "dead-connection" on a client with default options, whose read timeout is as long as the lease.
func TestDefaultClientHasADeadConnection(t *testing.T) {
	t.Parallel()
	const ttl = 5 * time.Second
	server := realredis.Start(t)
	for _, subject := range beyond.Columns()[4:6] {
		t.Run(subject.Name, func(t *testing.T) {
			t.Parallel()
			ctx, connection := context.Background(), newProxy(t, server)
			client := autoClose(t, redis.NewClient(&redis.Options{Addr: connection.Addr().String()}))
			lock := subject.New(client, subject.Name)
			require.True(t, contract.Takes(t, lock, ttl))
			connection.killConnections()
			time.Sleep(ttl + ttl/2)
			require.NoError(t, context.Cause(lock.(locks.LossNotifier).Context()))
			require.Greater(t, connection.accepted.Load(), connection.dead.Load(), "a renewal has opened a new connection")
			require.NoError(t, lock.Unlock(ctx))
			require.Zero(t, client.Exists(ctx, subject.KeyOf(subject.Name)).Val())
		})
	}
}

// The connections to all three nodes die. quorum keeps its lock only with a short read timeout, as its comment says.
func TestQuorumHasDeadConnections(t *testing.T) {
	t.Parallel()
	const ttl = 4 * time.Second
	servers := []*realredis.Server{realredis.Start(t), realredis.Start(t), realredis.Start(t)}
	for readTimeout, want := range map[time.Duration]error{0: quorum.ErrLost, ttl / 4: nil} { // 0 is the default
		t.Run(fmt.Sprint(readTimeout), func(t *testing.T) {
			t.Parallel()
			var connections []*proxy
			var clients []redis.UniversalClient
			for _, server := range servers {
				connection := newProxy(t, server)
				client := autoClose(t, redis.NewClient(&redis.Options{Addr: connection.Addr().String(), ReadTimeout: readTimeout}))
				connections, clients = append(connections, connection), append(clients, client)
			}
			lock := quorum.New(clients, t.Name())
			require.True(t, contract.Takes(t, lock, ttl))
			for _, server := range servers { // TryLock does not wait for the last node
				observer := autoClose(t, server.Client())
				hasKey := func() bool { return observer.Exists(t.Context(), "lock:{"+t.Name()+"}").Val() == 1 }
				require.Eventually(t, hasKey, ttl, time.Millisecond)
			}
			for _, connection := range connections {
				connection.killConnections()
			}
			select {
			case <-lock.Context().Done():
			case <-time.After(ttl + ttl/2):
			}
			require.Equal(t, want, context.Cause(lock.Context()))
		})
	}
}

// The connection of Unlock itself is dead. Unlock waits for the read timeout, and then uses another connection. If the
// lease is shorter than that, Unlock returns an error when the lease has ended.
func TestUnlockOnADeadConnection(t *testing.T) {
	t.Parallel()
	const readTimeout = time.Second
	server := realredis.Start(t)
	for _, subject := range beyond.Columns()[3:6] {
		for ttl, released := range map[time.Duration]bool{3 * readTimeout: true, readTimeout / 2: false} {
			t.Run(fmt.Sprint(subject.Name, " ", ttl), func(t *testing.T) {
				t.Parallel()
				connection := newProxy(t, server)
				client := autoClose(t, redis.NewClient(&redis.Options{Addr: connection.Addr().String(), ReadTimeout: readTimeout}))
				lock := subject.New(client, t.Name())
				require.True(t, contract.Takes(t, lock, ttl))
				connection.killConnections()
				start := time.Now()
				err := lock.Unlock(t.Context())
				t.Logf("after %.1fs: %v", time.Since(start).Seconds(), err)
				require.Equal(t, released, err == nil)
				require.GreaterOrEqual(t, time.Since(start), readTimeout)
			})
		}
	}
}

// The program keeps all connections of its client busy, so a lock that uses the same client cannot renew its lease. A
// lock with a separate client can.
func TestAllConnectionsOfTheClientAreBusy(t *testing.T) {
	t.Parallel()
	server := realredis.Start(t)
	for _, subject := range beyond.Columns()[4:6] {
		t.Run(subject.Name, func(t *testing.T) {
			t.Parallel()
			ctx, poolSize := t.Context(), 2
			connect := func() *redis.Client {
				return autoClose(t, redis.NewClient(&redis.Options{Addr: server.Addr(), PoolSize: poolSize}))
			}
			program := connect()
			shared, separate := subject.New(program, subject.Name+" shared"), subject.New(connect(), subject.Name+" separate")
			require.True(t, contract.Takes(t, shared, lease))
			require.True(t, contract.Takes(t, separate, lease))
			for range poolSize {
				go program.BLPop(ctx, 3*lease, "jobs")
			}
			time.Sleep(2 * lease)
			loss, failed := context.Cause(shared.(locks.LossNotifier).Context()), shared.Unlock(ctx)
			t.Logf("the program's client: %v; Unlock: %v", loss, failed)
			require.ErrorContains(t, loss, "lost")
			require.Error(t, failed)
			require.NoError(t, separate.(locks.LossNotifier).Context().Err())
			require.NoError(t, separate.Unlock(ctx))
			t.Log("a separate client: the lock is kept")
		})
	}
}
