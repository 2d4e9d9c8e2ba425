package articles

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
)

// Article 3 describes the value as the time at which the lock expires. It is the request ID; only Redis
// knows when the lock expires.
func TestValueIsRequestID(t *testing.T) {
	inBubble(t, func(b testBubble) {
		require.True(b, b.take(&try{b.process().listing(), "request 17"}))
		require.Equal(b, "request 17", b.value())
		require.Equal(b, lease, b.ttl())
	})
}

// Article 3, block-forever waits without a limit, as the article intends. The lock is never released, and the
// context ended after a second. Ten minutes and 6,000 attempts later, Lock still waits.
func TestBlockForeverCannotBeCancelled(t *testing.T) {
	inBubble(t, func(b testBubble) {
		p := b.process()
		ctx := b.holdForever()
		done := make(chan error, 1)
		go func() { done <- (&blockForever{try{p.listing(), "mine"}}).Lock(ctx, lease) }()

		time.Sleep(10*time.Minute + pause/2)
		require.Error(b, ctx.Err())
		require.Empty(b, done, "Lock still waits")

		require.NoError(b, b.redis.Del(b.Context(), lockKey).Err()) // only this ends the wait
		require.NoError(b, <-done)
		require.Equal(b, 6_000+2, p.Sent())
	})
}

// Article 3, block-forever and block-budget. All waiters sleep equally long, so waiters that started at the
// same time always try at the same time, and each wait costs more with every other waiter.
func TestWaitersTryAtTheSameTime(t *testing.T) {
	const waiters = 5
	inBubble(t, func(b testBubble) {
		ctx := b.holdForever()
		var all []process
		for range waiters {
			p := b.process()
			all = append(all, p)
			go func() { _ = (&blockBudget{try{p.listing(), "mine"}}).Lock(ctx, lease) }()
		}
		for tries := 1; tries <= 11; tries++ {
			synctest.Wait()
			for _, at := range []string{"at this moment", "until the next attempt"} {
				for _, p := range all {
					require.Equal(b, tries, p.Sent(), at)
				}
				time.Sleep(pause / 2)
			}
		}
	})
}

// Article 3, block-budget. Only the sleeps count: with a limit of one second, and calls that take half a
// second, eleven calls and eleven sleeps take 6.6 seconds.
func TestBlockBudgetExceedsItsLimit(t *testing.T) {
	report := run(t, "article3/block-budget", oracle.BoundedWait, func(w *world.World) {
		w.A.TryLock(lease)
		w.B.SlowDown(250 * time.Millisecond) // each way
		w.B.Lock(lease, time.Second)
		w.Advance(9 * time.Second)
	})
	require.Equal(t, verdict.Broken, report.Verdict)
	require.Equal(t, "B waited 6.6s, but its timeout was 1s", report.Violation.Text)
	require.Equal(t, 6600*time.Millisecond, event(t, report.Trace, "B", "Lock: gave up").At)
}

// Article 3, block-budget, on a network without delay. Ten sleeps fit into the time limit, but there are
// eleven, and no attempt follows the last one.
func TestBlockBudgetTriesOnceTooOften(t *testing.T) {
	inBubble(t, func(b testBubble) {
		p := b.process()
		ctx := b.holdForever()
		done := make(chan error, 1)
		go func() { done <- (&blockBudget{try{p.listing(), "mine"}}).Lock(ctx, lease) }()
		since := time.Now()
		time.Sleep(time.Second + moment)
		require.Equal(b, 11, p.Sent(), "the last try")
		require.ErrorIs(b, <-done, context.DeadlineExceeded)
		require.Equal(b, time.Second+pause, time.Since(since))
		require.Equal(b, 11, p.Sent())
	})
}

// Article 3 explains why a plain DEL is not enough: A exceeds its lease, and B, which is fast, deletes A's
// lock. In that order, B deletes its own lock. It is the late A that deletes B's.
func TestLateHolderDeletesOthersLock(t *testing.T) {
	overrun := func(w *world.World) {
		w.A.TryLock(lease)
		w.Advance(lease + time.Second)
		w.B.TryLock(lease)
		w.Advance(time.Second)
	}
	asDescribed := run(t, "article1/simple", oracle.OwnerOnly, func(w *world.World) {
		overrun(w)
		w.B.Unlock() // it is fast
		w.A.Unlock()
	})
	require.Equal(t, verdict.Holds, asDescribed.Verdict)
	event(t, asDescribed.Trace, "B", "DEL -> 1") // its own
	event(t, asDescribed.Trace, "A", "DEL -> 0") // its key was deleted before

	inFact := run(t, "article1/simple", oracle.OwnerOnly, func(w *world.World) {
		overrun(w)
		w.A.Unlock() // it is late
	})
	require.Equal(t, verdict.Broken, inFact.Verdict)
	require.Equal(t, "A deleted the lock that B holds", inFact.Violation.Text)
}

// Article 3. The caller chooses the request ID, and nothing checks that it is unique.
func TestRequestIDIsNotChecked(t *testing.T) {
	inBubble(t, func(b testBubble) {
		first := &try{b.process().listing(), "request 17"}
		second := &try{b.process().listing(), "request 17"}
		require.True(b, b.take(first))
		time.Sleep(lease + moment)
		require.True(b, b.take(second))
		require.NoError(b, first.Unlock(b.Context()))
		require.Empty(b, b.value(), "the second lock was deleted")
	})
}

// Article 3. With a third type of client, the lock can be acquired but not released. Unlock reports that
// the lock is not held, and sends nothing.
func TestUnknownClientLeavesTheLock(t *testing.T) {
	inBubble(t, func(b testBubble) {
		p := b.process()
		third := struct{ redis.UniversalClient }{p.client}
		lock := &try{listing{third, lockKey}, "mine"}
		require.True(b, b.take(lock))
		require.ErrorIs(b, lock.Unlock(b.Context()), errNotHeld)
		require.Equal(b, []any{"SET"}, p.commands())
		require.NotEmpty(b, b.value(), "the key is still there")
	})
}

// No article mentions a lost reply. The key then has no holder, and blocks all processes for its whole
// lease. The key of setnx-expire has no TTL yet, and blocks them for ever.
func TestLostReplyLeavesKey(t *testing.T) {
	for _, subject := range Subjects() {
		t.Run(subject.Name, func(t *testing.T) {
			inBubble(t, func(b testBubble) {
				p := b.process()
				p.LoseReply()
				_, err := subject.New(p.client, "order").TryLock(b.Context(), lease)
				require.ErrorIs(b, err, contract.ErrCut)

				lock := subject.New(b.connect(), "order")
				time.Sleep(lease - moment)
				require.False(b, b.take(lock))
				if subject.Name == "article2/setnx-expire" {
					time.Sleep(oneYear)
					require.Equal(b, noTTL, b.ttl())
					require.False(b, b.take(lock))
					return
				}
				time.Sleep(2 * moment)
				require.True(b, b.take(lock))
			})
		})
	}
}
