package blocking_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/stagetest"
)

// A frozen waiter stays subscribed but sends no request, so its wake-up is lost.

const longestIdle = 11 * time.Second

// In each queue, F is a frozen waiter and L is a live one.
func TestFrozenWaitersCostOneDelay(t *testing.T) {
	queues := []string{
		strings.Repeat("FL", 10),
		strings.Repeat("LF", 10),
		strings.Repeat("F", 20) + strings.Repeat("L", 10),
		"LL" + strings.Repeat("F", 20) + "LLFFL",
	}
	for _, ttl := range []time.Duration{time.Second, 30 * time.Second} {
		for _, order := range queues {
			t.Run(fmt.Sprint(ttl, " ", order), func(t *testing.T) {
				inBothStages(t, func(t *testing.T, q queueTest) { q.testFrozenWaiters(t, ttl, order) })
			})
		}
	}
}

func (q queueTest) testFrozenWaiters(t *testing.T, ttl time.Duration, order string) {
	const work = 5 * time.Millisecond
	holder := q.holder(t, ttl)
	live, resumed := make(chan error, len(order)), make(chan error, len(order))
	var freezes []*stagetest.Stop
	for _, kind := range order {
		w, results := q.startWaiter(t, ttl), live
		if kind == 'F' {
			freezes, results = append(freezes, w.wire.Hold()), resumed
		}
		go func() { results <- w.workWhenAcquired(t, work) }()
	}

	released := time.Now()
	require.NoError(t, holder.Unlock(t.Context()))
	liveWaiters := strings.Count(order, "L")
	for range liveWaiters {
		require.NoError(t, <-live)
	}
	idle := time.Since(released) - time.Duration(liveWaiters)*work
	retriesApart := time.Duration(len(order)) * time.Millisecond
	require.LessOrEqual(t, idle, min(ttl+time.Second+retriesApart, longestIdle))

	for _, freeze := range freezes {
		freeze.Go()
	}
	for range freezes {
		require.NoError(t, <-resumed)
	}
}

// startFrozen adds waiters to the queue that stay frozen until the test ends.
func (q queueTest) startFrozen(t *testing.T, waiters int, ttl time.Duration) {
	for range waiters {
		q.startWaiter(t, ttl).wire.Hold()
	}
}

// A handler usually waits for less than the ten seconds after which a waiter
// retries by itself.
func TestCallsThatKeepArrivingPassFrozenWaiters(t *testing.T) {
	const ttl, work, calls = 30 * time.Second, 100 * time.Millisecond, 40
	inBothStages(t, func(t *testing.T, q queueTest) {
		holder := q.holder(t, ttl)
		q.startFrozen(t, 50, ttl)
		call := func(results chan<- error) {
			w := q.startWaiter(t, ttl)
			time.AfterFunc(3*time.Second, w.cancel)
			go func() { results <- w.workWhenAcquired(t, work) }()
		}
		first, others := make(chan error, 1), make(chan error, calls)
		call(first)
		require.NoError(t, holder.Unlock(t.Context()))
		for i := range calls {
			time.Sleep(250 * time.Millisecond)
			if i == 5 { // a second, one more call, and the work of both
				require.Len(t, first, 1, "the first call is still waiting")
			}
			call(others)
		}
		require.NoError(t, <-first)
		for range calls {
			require.NoError(t, <-others)
		}
	})
}

// The record of the lost wake-up must outlast many leases of work.
func TestLongWorkDoesNotRepeatTheDelay(t *testing.T) {
	const ttl = 20 * time.Minute
	inBothStages(t, func(t *testing.T, q queueTest) {
		holder := q.holder(t, ttl)
		q.startFrozen(t, 3, ttl)
		waiters := []*waiter{q.startWaiter(t, ttl), q.startWaiter(t, ttl)}
		require.NoError(t, holder.Unlock(t.Context()))
		time.Sleep(longestIdle)
		next, last := takeHolder(t, waiters)
		time.Sleep(5 * time.Minute)
		require.NoError(t, next.Unlock(t.Context()))
		requireAcquired(t, last[0])
	})
}

// The first live waiter acquires the lock by its own retry, but the reply is lost
// and comes so late that its next request is already overdue.
func TestLostReplyDoesNotRepeatTheDelay(t *testing.T) {
	const ttl = 30 * time.Second
	inBothStages(t, func(t *testing.T, q queueTest) {
		holder := q.holder(t, ttl)
		q.startFrozen(t, 1, ttl)
		first := q.startWaiter(t, ttl)
		time.Sleep(time.Second) // so that the first one retries first
		q.startFrozen(t, 1, ttl)
		last := q.startWaiter(t, ttl)
		slowRetry := first.wire.Hold()
		first.wire.LoseReply()
		require.NoError(t, holder.Unlock(t.Context()))
		<-slowRetry.Reached
		time.Sleep(200 * time.Millisecond)
		slowRetry.Go()
		requireAcquired(t, first)
		requireAcquired(t, last)
	})
}

// The fifth waiter's release wakes a live waiter, which must not hide that the
// first wake-up was lost.
func TestGivingUpDoesNotRepeatTheDelay(t *testing.T) {
	const ttl = 30 * time.Second
	inBothStages(t, func(t *testing.T, q queueTest) {
		holder := q.holder(t, ttl)
		var live []*waiter
		for range 2 {
			q.startFrozen(t, 1, ttl)
			live = append(live, q.startWaiter(t, ttl))
		}
		fifth := q.startWaiter(t, ttl)
		require.NoError(t, holder.Unlock(t.Context()))
		time.Sleep(5 * time.Second)
		fifth.cancel()
		next, last := takeHolder(t, live)
		require.NoError(t, next.Unlock(t.Context()))
		requireAcquired(t, last[0])
	})
}

// workWhenAcquired waits for the result of Lock, works and unlocks.
func (w *waiter) workWhenAcquired(t *testing.T, work time.Duration) error {
	if err := <-w.done; err != nil {
		return err
	}
	time.Sleep(work)
	return w.Unlock(t.Context())
}

// Only the release that follows a lost wake-up wakes all waiters. The next ones
// wake one waiter again, although every waiter's timer has fired in between.
func TestWakingAllDoesNotRepeat(t *testing.T) {
	inBothStages(t, func(t *testing.T, q queueTest) {
		client, holder := q.connect(), q.holder(t, lease)
		frozen := q.startWaiter(t, lease)
		freeze := frozen.wire.Hold()
		var waiters []*waiter
		for range 5 {
			waiters = append(waiters, q.startWaiter(t, lease))
		}
		require.NoError(t, holder.Unlock(t.Context()))
		time.Sleep(lease + lease/10)

		var requests []int
		for len(waiters) > 0 {
			var next *waiter
			next, waiters = takeHolder(t, waiters)
			require.EqualValues(t, len(waiters), client.LLen(t.Context(), queue).Val())
			before := sentBy(waiters)
			require.NoError(t, next.Unlock(t.Context()))
			synctest.Wait()
			requests = append(requests, sentBy(waiters)-before)
		}
		require.Equal(t, []int{4, 1, 1, 1, 0}, requests)
		freeze.Go()
		requireAcquired(t, frozen)
	})
}

// takeHolder returns the waiter that has acquired the lock, and the others.
func takeHolder(t *testing.T, waiters []*waiter) (holder *waiter, others []*waiter) {
	for _, w := range waiters {
		if acquired(t, w) {
			holder = w
		} else {
			others = append(others, w)
		}
	}
	require.Len(t, others, len(waiters)-1)
	return holder, others
}

func sentBy(waiters []*waiter) (requests int) {
	for _, w := range waiters {
		requests += w.wire.Sent()
	}
	return requests
}
