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
	delay := time.Since(released) - time.Duration(liveWaiters)*work
	retriesApart := time.Duration(len(order)) * time.Millisecond
	require.LessOrEqual(t, delay, min(ttl, 10*time.Second)+retriesApart)

	for _, freeze := range freezes {
		freeze.Go()
	}
	for range freezes {
		require.NoError(t, <-resumed)
	}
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
