//go:build unix && long

package realredis_test

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/locks"
	renewal "redislocklab/stage5_renewal"
)

// Each waiter has a connection for its subscription, which PoolSize does not limit, and pings the server on it.
func TestConnectionsOfWaiters(t *testing.T) {
	t.Parallel()
	const waiters = 20
	server := realredis.Start(t)
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	observer := autoClose(t, server.Client())
	client := autoClose(t, redis.NewClient(&redis.Options{Addr: server.Addr(), PoolSize: 2}))
	subject := beyond.Columns()[3]
	require.True(t, contract.Takes(t, subject.New(observer, "order"), time.Minute))
	for range waiters {
		go func() { _ = subject.New(client, "order").(locks.Waiter).Lock(ctx, time.Minute) }()
	}
	subscriptions := func() int {
		list := observer.Do(ctx, "CLIENT", "LIST", "TYPE", "pubsub").Val()
		return strings.Count(list.(string), "\n")
	}
	require.Eventually(t, func() bool { return subscriptions() == waiters }, limit, tick)
	require.NoError(t, observer.ConfigResetStat(ctx).Err())
	time.Sleep(7500 * time.Millisecond)
	pings := observer.InfoMap(ctx, "commandstats").Val()["Commandstats"]["cmdstat_ping"]
	t.Logf("%d waiters have %d connections for their subscriptions, and sent in 7.5s: ping %s", waiters, subscriptions(), pings)
	require.Contains(t, pings, "calls=40,", "every 3s")
}

// A proxy that does not support SUBSCRIBE closes the connection, and the client of each waiter opens the next one. The
// waiter polls, and still acquires the lock.
func TestProxyClosesSubscriptions(t *testing.T) {
	t.Parallel()
	server := realredis.Start(t)
	connection := newProxy(t, server)
	connection.cutAfter = func(request string) bool { return strings.Contains(request, "\r\nsubscribe\r\n") }
	subject := beyond.Columns()[3]
	holder := subject.New(autoClose(t, server.Client()), "order")
	waiter := subject.New(autoClose(t, redis.NewClient(&redis.Options{Addr: connection.Addr().String()})), "order")
	require.True(t, contract.Takes(t, holder, time.Minute))
	acquired := lockAsync(waiter.(locks.Waiter), 5*time.Second)
	since := time.Now()
	require.Eventually(t, func() bool { return connection.accepted.Load() > 10 }, 10*time.Second, tick)
	t.Logf("one waiter has opened %d connections in %.1fs", connection.accepted.Load(), time.Since(since).Seconds())
	require.NoError(t, holder.Unlock(t.Context()))
	start := time.Now()
	require.NoError(t, await(acquired))
	t.Logf("it has acquired the lock %.1fs after the release", time.Since(start).Seconds())
	require.NoError(t, waiter.Unlock(t.Context()))
}

// After a waiter was killed, a release wakes the next one at once.
func TestAWaiterIsKilled(t *testing.T) {
	server := realredis.Start(t)
	client := autoClose(t, server.Client())
	holder, next := renewal.New(client, "soak"), renewal.New(autoClose(t, server.Client()), "soak")
	require.NoError(t, holder.Lock(within(t, limit), 10*lease)) // so long that no waiter retries by itself
	events, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)      // not needed
	require.NoError(t, err)
	waiter := launch(t, "locker", server, autoClose(t, events), 1, time.Hour)
	awaitQueue(t, client, "lock:{soak}", 1)
	nextLocks := lockAsync(next, lease)
	awaitQueue(t, client, "lock:{soak}", 2)
	waiter.kill(events)
	// The server must have noticed the closed connection.
	require.Eventually(t, func() bool { return len(client.PubSubChannels(context.Background(), "lock:*").Val()) == 1 }, limit, tick)
	start := time.Now()
	require.NoError(t, holder.Unlock(context.Background()))
	require.NoError(t, await(nextLocks))
	require.Less(t, time.Since(start), 5*lease, "long before the lease ends")
	require.NoError(t, next.Unlock(context.Background()))
	awaitNoKeys(t, server)
}
