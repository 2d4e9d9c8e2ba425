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

// Stages 4 and 5 share the code that waits, so these tests run on both.

const lease = time.Second

// waitingLock is a lock with a blocking Lock method.
type waitingLock interface {
	locks.Locker
	locks.Waiter
}

// queueTest is a Redis server and one of the two stages.
type queueTest struct {
	stage   locks.Subject
	connect func() redis.UniversalClient
}

func inBothStages(t *testing.T, test func(t *testing.T, q queueTest)) {
	for _, stage := range simulations.Stages()[3:] {
		t.Run(stage.Name, func(t *testing.T) {
			embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
				test(t, queueTest{stage, connect})
			})
		})
	}
}

func (q queueTest) lock(client redis.UniversalClient) waitingLock {
	return q.stage.New(client, "order").(waitingLock)
}

// holder returns a lock that is held, with its own client.
func (q queueTest) holder(t *testing.T, ttl time.Duration) waitingLock {
	t.Helper()
	l := q.lock(q.connect())
	require.True(t, contract.Takes(t, l, ttl))
	return l
}

// waiter is a process that has called Lock. done receives the result.
type waiter struct {
	waitingLock
	wire   *contract.Wire
	cancel context.CancelFunc
	done   chan error
}

// startWaiter starts a process that waits, and returns when it is blocked at the end of the queue.
func (q queueTest) startWaiter(t *testing.T, ttl time.Duration) *waiter {
	client := q.connect()
	ctx, cancel := context.WithCancel(t.Context())
	w := &waiter{q.lock(client), contract.NewWire(t, client), cancel, make(chan error, 1)}
	go func() { w.done <- w.Lock(ctx, ttl) }()
	synctest.Wait()
	return w
}

// acquired reports whether the waiter has acquired the lock, without advancing the clock.
func acquired(t *testing.T, w *waiter) bool {
	t.Helper()
	synctest.Wait()
	select {
	case err := <-w.done:
		require.NoError(t, err)
		return true
	default:
		return false
	}
}

// requireAcquired requires that the waiter has acquired the lock, and releases it.
func requireAcquired(t *testing.T, w *waiter) {
	t.Helper()
	require.True(t, acquired(t, w))
	require.NoError(t, w.Unlock(t.Context()))
}

// The queue has a TTL, and is deleted when its last waiter leaves.
func TestQueueIsDeleted(t *testing.T) {
	inBothStages(t, func(t *testing.T, q queueTest) {
		client := q.connect()
		holder := q.holder(t, lease)
		first, second := q.startWaiter(t, lease), q.startWaiter(t, lease)
		require.EqualValues(t, 2, client.LLen(t.Context(), queue).Val())
		require.Positive(t, client.PTTL(t.Context(), queue).Val())
		require.LessOrEqual(t, client.PTTL(t.Context(), queue).Val(), 2*lease)
		first.cancel()
		synctest.Wait()
		require.EqualValues(t, 1, client.LLen(t.Context(), queue).Val())
		require.NoError(t, holder.Unlock(t.Context()))
		require.True(t, acquired(t, second))
		require.Zero(t, client.Exists(t.Context(), queue).Val())
		require.NoError(t, second.Unlock(t.Context()))
	})
}

// The waiter that was woken is paused. The next one tries again when the lease that it knows of acquired
// ended, and acquires the lock.
func TestPausedWaiterDoesNotBlockOthers(t *testing.T) {
	inBothStages(t, func(t *testing.T, q queueTest) {
		holder := q.holder(t, lease)
		slow, next := q.startWaiter(t, lease), q.startWaiter(t, lease)
		pause := slow.wire.Hold()
		require.NoError(t, holder.Unlock(t.Context()))
		<-pause.Reached
		require.False(t, acquired(t, next))
		time.Sleep(lease + lease/20) // a little longer than the lease
		require.True(t, acquired(t, next))
		require.Zero(t, q.connect().Exists(t.Context(), queue).Val(), "a holder is not in the queue")
		pause.Go()
		require.False(t, acquired(t, slow))
		require.NoError(t, next.Unlock(t.Context()))
		requireAcquired(t, slow)
	})
}

func TestWaiterCancelledAfterWakeUpReleases(t *testing.T) {
	pauses := []func(*contract.Wire) *contract.Stop{
		(*contract.Wire).Hold,      // after the wake-up, before its request
		(*contract.Wire).HoldReply, // after Redis granted the lock, before the reply
	}
	for _, pauseOf := range pauses {
		inBothStages(t, func(t *testing.T, q queueTest) {
			holder := q.holder(t, lease)
			first, next := q.startWaiter(t, lease), q.startWaiter(t, lease)
			pause := pauseOf(first.wire)
			require.NoError(t, holder.Unlock(t.Context()))
			<-pause.Reached
			first.cancel()
			require.ErrorIs(t, <-first.done, context.Canceled)
			require.False(t, acquired(t, next))
			pause.Go()
			requireAcquired(t, next)
		})
	}
}

// The release and the cancellation happen at the same time, so either can reach the first waiter first.
func TestWaiterCancelledDuringUnlock(t *testing.T) {
	for range 50 {
		inBothStages(t, func(t *testing.T, q queueTest) {
			holder := q.holder(t, lease)
			first, next := q.startWaiter(t, lease), q.startWaiter(t, lease)
			go first.cancel()
			require.NoError(t, holder.Unlock(t.Context()))
			synctest.Wait()
			if <-first.done == nil {
				require.NoError(t, first.Unlock(t.Context()))
			}
			requireAcquired(t, next)
		})
	}
}

// A newcomer acquires the lock before the waiter that was woken, which then waits again.
func TestNewcomerBeforeWaiter(t *testing.T) {
	inBothStages(t, func(t *testing.T, q queueTest) {
		holder := q.holder(t, lease)
		w := q.startWaiter(t, lease)
		pause := w.wire.Hold()
		require.NoError(t, holder.Unlock(t.Context()))
		<-pause.Reached
		newcomer := q.holder(t, lease)
		pause.Go()
		require.False(t, acquired(t, w))
		require.NoError(t, newcomer.Unlock(t.Context()))
		requireAcquired(t, w)
	})
}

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

// If the user may not use Pub/Sub channels, waiters are not woken. A waiter then tries again after each
// tenth of its TTL, and Unlock still succeeds.
func TestWithoutPermissionForPubSub(t *testing.T) {
	for _, stage := range simulations.Stages()[3:] {
		synctest.Test(t, func(t *testing.T) {
			server := embedded.New()
			defer server.Close()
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
			released := make(chan error, 1)
			time.AfterFunc(5*time.Second, func() { released <- holder.Unlock(context.Background()) })
			start := time.Now()
			require.NoError(t, w.Lock(ctx, lease))
			require.NoError(t, <-released)
			require.LessOrEqual(t, time.Since(start), 5*time.Second+lease/10+time.Millisecond)
			require.NoError(t, w.Unlock(t.Context()))
		})
	}
}
