package blocking_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	redisserver "github.com/alicebob/miniredis/v2/server"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/contract"
	"redislocklab/simulations/embedded"
	"redislocklab/simulations/locks"
)

// Tests of a waiter that is not woken and has to try again by itself.

// A waiter tries again every ten seconds, in case its wake-up was lost, and not more often.
func TestWaiterRetryInterval(t *testing.T) {
	inBothStages(t, func(t *testing.T, q queueTest) {
		holder := q.holder(t, time.Minute)
		w := q.startWaiter(t, lease)
		sent := w.wire.Sent()
		time.Sleep(59 * time.Second)
		require.Equal(t, sent+5, w.wire.Sent())
		require.EqualValues(t, 1, q.connect().LLen(t.Context(), queue).Val(), "it is in the queue once")
		require.NoError(t, holder.Unlock(t.Context()))
		requireAcquired(t, w)
	})
}

// After a crash of the holder, the waiters try again one after the other, in the order of the queue.
func TestWaitersRetryInOrder(t *testing.T) {
	inBothStages(t, func(t *testing.T, q queueTest) {
		client := q.connect()
		require.NoError(t, client.Set(t.Context(), lockKey, "of a crashed holder", lease).Err())
		first, second := q.startWaiter(t, lease), q.startWaiter(t, lease)
		sent := second.wire.Sent()
		time.Sleep(lease + time.Millisecond)
		require.True(t, acquired(t, first))
		require.Equal(t, sent, second.wire.Sent())
		time.Sleep(time.Millisecond)
		require.False(t, acquired(t, second))
		require.Equal(t, sent+1, second.wire.Sent())
		require.NoError(t, first.Unlock(t.Context()))
		requireAcquired(t, second)
	})
}

// If Redis is reachable again before the wait ends, the error of Lock does not mention the outage.
func TestResolvedErrorIsNotReported(t *testing.T) {
	inBothStages(t, func(t *testing.T, q queueTest) {
		holder := q.holder(t, time.Minute)
		w := q.startWaiter(t, time.Minute)
		w.wire.Cut()
		time.Sleep(11 * time.Second) // it tries without a reply
		w.wire.Mend()
		time.Sleep(time.Second) // and receives a reply
		w.cancel()
		err := <-w.done
		require.ErrorIs(t, err, context.Canceled)
		require.NotErrorIs(t, err, contract.ErrCut)
		require.NoError(t, holder.Unlock(t.Context()))
	})
}

// A waiter does not delete a key of another program that never expires, and tries once in each TTL.
func TestKeyWithoutTTL(t *testing.T) {
	inBothStages(t, func(t *testing.T, q queueTest) {
		client := q.connect()
		require.NoError(t, client.Set(t.Context(), lockKey, "theirs", 0).Err())
		w := q.startWaiter(t, lease)
		sent := w.wire.Sent()
		time.Sleep(10 * lease)
		require.False(t, acquired(t, w))
		require.LessOrEqual(t, w.wire.Sent(), sent+10, "once for each TTL")
		require.Equal(t, "theirs", client.Get(t.Context(), lockKey).Val())
		require.NoError(t, client.Del(t.Context(), lockKey).Err())
		require.NoError(t, <-w.done)
		require.NoError(t, w.Unlock(t.Context()))
	})
}

// A waiter with a short TTL joins the queue and leaves it. The queue must last for the waiter with the
// long TTL, because the holder renews its lease and can release the lock later than expected.
func TestQueueKeepsTheLongestTTL(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		q := queueTest{simulations.Stages()[4], connect}
		holder := q.holder(t, lease)
		for range 20 { // so that the waiter with the long TTL tries again 20ms after the lease has ended
			require.NoError(t, connect().RPush(t.Context(), queue, "dead").Err())
		}
		long, short := q.startWaiter(t, 60*lease), q.startWaiter(t, 2*time.Millisecond)
		short.cancel()
		time.Sleep(lease + 10*time.Millisecond) // no waiter has tried again yet
		require.NoError(t, holder.Unlock(t.Context()))
		requireAcquired(t, long) // woken by the release
	})
}

// If the user may not use Pub/Sub channels, waiters are not woken. A waiter then polls after each
// tenth of its TTL, or every second if that is sooner, and Unlock still succeeds.
func TestWithoutPermissionForPubSub(t *testing.T) {
	intervals := map[time.Duration]time.Duration{lease: lease / 10, time.Minute: time.Second, time.Hour: time.Second}
	for ttl, interval := range intervals {
		for _, stage := range simulations.Stages()[3:] {
			synctest.Test(t, func(t *testing.T) { testPolling(t, stage, ttl, interval) })
		}
	}
}

func testPolling(t *testing.T, stage locks.Subject, ttl, interval time.Duration) {
	server := embedded.New()
	defer server.Close()
	defer time.Sleep(time.Second) // lets the goroutines of go-redis end
	client := server.Connect()
	defer client.Close()
	q := queueTest{stage, func() redis.UniversalClient { return client }}
	holder, w := q.holder(t, time.Minute), q.lock(client)
	server.Server().SetPreHook(func(c *redisserver.Peer, command string, _ ...string) bool {
		if command == "SUBSCRIBE" || command == "PUBLISH" {
			c.WriteError("NOPERM this user has no permissions to access one of the channels")
			return true
		}
		return false
	})
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	_, err := server.Push(queue, "a waiter that cannot subscribe") // so that Unlock sends PUBLISH
	require.NoError(t, err)

	const work = 2*time.Second + time.Millisecond // the release comes just after a poll
	released := make(chan error, 1)
	time.AfterFunc(work, func() { released <- holder.Unlock(context.Background()) })
	start := time.Now()
	require.NoError(t, w.Lock(ctx, ttl))
	require.NoError(t, <-released)
	require.LessOrEqual(t, time.Since(start), work+interval)
	require.NoError(t, w.Unlock(t.Context()))
}
