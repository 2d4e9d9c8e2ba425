package simulations_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/locks"
)

// These tests check when Lock gives up on a free lock, and what it leaves
// behind.

// disturbRequests delays the first n commands that Redis executes, like a
// client that resends them after a timeout. If err is not nil, it replaces
// their replies.
func (p process) disturbRequests(n int64, delay time.Duration, err error) {
	var executed atomic.Int64
	p.client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		if name := cmds[0].Name(); (name != "evalsha" && name != "eval") || executed.Load() >= n {
			return send(ctx, cmds)
		}
		time.Sleep(delay)
		if err := send(ctx, cmds); err != nil {
			return err
		}
		executed.Add(1)
		if err != nil {
			return clienthook.Fail(cmds, err)
		}
		return nil
	}))
}

// The delays cluster around the TTL because no result may depend on a tie in
// simulated time.
func TestLockAsksThreeTimes(t *testing.T) {
	const ttl = 3 * time.Second
	for _, delay := range []time.Duration{ttl, ttl + time.Nanosecond, 5 * time.Second, time.Minute} {
		for _, failure := range []error{nil, contract.ErrCut} {
			withEachLock(t, waitingLocks, fmt.Sprint("twice/", delay, "/", failure), func(t *testing.T, p process) {
				p.disturbRequests(2, delay, failure)
				require.NoError(t, p.Locker.(locks.Waiter).Lock(t.Context(), ttl))
				require.Equal(t, ttl, p.observer.PTTL(t.Context(), orderKey).Val())
				require.NoError(t, p.Unlock(t.Context()))
			})
			withEachLock(t, waitingLocks, fmt.Sprint("three times/", delay, "/", failure), func(t *testing.T, p process) {
				p.disturbRequests(3, delay, failure)
				require.Error(t, p.Locker.(locks.Waiter).Lock(t.Context(), ttl))
				require.Zero(t, p.observer.Exists(t.Context(), orderKey).Val(), "the key is released")
			})
		}
	}
}

// The release that Lock sends when it gives up can arrive after the next
// acquisition.
func TestReleaseOfAnAbandonedWaitDeletesNoNewKey(t *testing.T) {
	const ttl = time.Second
	withEachLock(t, waitingLocks, ttl, func(t *testing.T, p process) {
		require.True(t, contract.Takes(t, p, ttl))
		require.NoError(t, p.Unlock(t.Context())) // this loads the scripts
		p.wire.Cut()
		require.ErrorIs(t, p.Locker.(locks.Waiter).Lock(t.Context(), ttl), contract.ErrCut)
		p.wire.Mend()
		sent := p.wire.Arguments()

		require.True(t, contract.Takes(t, p, ttl))
		for _, late := range sent {
			require.NoError(t, p.observer.Do(t.Context(), late...).Err())
		}
		require.EqualValues(t, 1, p.observer.Exists(t.Context(), orderKey).Val())
		require.NoError(t, p.Unlock(t.Context()))
	})
}

func TestUnlockRepeatsTheReleaseOfAnAbandonedWait(t *testing.T) {
	const ttl = time.Second
	withEachLock(t, waitingLocks, ttl, func(t *testing.T, p process) {
		p.failCommands(func(n int64) bool { return n == 4 })
		p.disturbRequests(3, ttl, contract.ErrCut)
		require.ErrorIs(t, p.Locker.(locks.Waiter).Lock(t.Context(), ttl), contract.ErrCut)
		require.EqualValues(t, 1, p.observer.Exists(t.Context(), orderKey).Val())
		require.NoError(t, p.Unlock(t.Context()))
		require.Zero(t, p.observer.Exists(t.Context(), orderKey).Val())
	})
}

// errorReply is an error reply from Redis.
type errorReply string

func (e errorReply) Error() string { return string(e) }
func (errorReply) RedisError()     {}

// rejectFor makes Redis reply to every command with an error for the given
// time.
func (p process) rejectFor(d time.Duration, reply errorReply) {
	until := time.Now().Add(d)
	p.client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		if time.Now().Before(until) {
			return clienthook.Fail(cmds, reply)
		}
		return send(ctx, cmds)
	}))
}

func TestLockRetriesTemporaryErrorsForOneTTL(t *testing.T) {
	const ttl = 10 * time.Second
	for _, reply := range []errorReply{
		"LOADING Redis is loading the dataset in memory",
		"READONLY You can't write against a read only replica.",
		"CLUSTERDOWN The cluster is down",
		"MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
		"NOREPLICAS Not enough good replicas to write.",
	} {
		withEachLock(t, waitingLocks, "short/"+reply, func(t *testing.T, p process) {
			p.rejectFor(ttl-time.Second, reply)
			require.NoError(t, p.Locker.(locks.Waiter).Lock(t.Context(), ttl))
			require.NoError(t, p.Unlock(t.Context()))
		})
		withEachLock(t, waitingLocks, "long/"+reply, func(t *testing.T, p process) {
			began := time.Now()
			p.rejectFor(time.Hour, reply)
			require.ErrorIs(t, p.Locker.(locks.Waiter).Lock(t.Context(), ttl), reply)
			require.WithinDuration(t, began.Add(ttl), time.Now(), 100*time.Millisecond)
		})
	}
}

func TestLockGivesUpAtOnceIfItIsNotAllowed(t *testing.T) {
	for _, reply := range []errorReply{
		"WRONGPASS invalid username-password pair or user is disabled.",
		"NOAUTH Authentication required.",
		"NOPERM this user has no permissions to run the 'evalsha' command",
	} {
		withEachLock(t, waitingLocks, reply, func(t *testing.T, p process) {
			began := time.Now()
			p.rejectFor(time.Hour, reply)
			require.ErrorIs(t, p.Locker.(locks.Waiter).Lock(t.Context(), time.Minute), reply)
			require.Zero(t, time.Since(began))
		})
	}
}
