//go:build unix && long

package realredis_test

import (
	"context"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/realredis"
	renewal "redislocklab/stage5_renewal"
)

// After a waiter was killed, a release wakes the next one at once.
func TestAWaiterIsKilled(t *testing.T) {
	server := realredis.Start(t)
	client := autoClose(t, server.Client())
	holder, next := renewal.New(client, "soak"), renewal.New(autoClose(t, server.Client()), "soak")
	require.NoError(t, holder.Lock(context.Background(), 10*lease)) // so long that no waiter retries by itself
	events, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)          // not needed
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
