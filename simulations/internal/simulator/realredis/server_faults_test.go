//go:build unix && long

package realredis_test

import (
	"context"
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/beyond/fenced"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/locks"
	lua "redislocklab/stage3_lua"
	blocking "redislocklab/stage4_blocking"
)

// persistent are the arguments of a server that keeps every write.
var persistent = []string{"--appendonly", "yes", "--appendfsync", "always"}

// requireLost checks the cause that either lock gives for its loss.
func (x *exclusionTest) requireLost(err error) {
	x.t.Helper()
	x.ErrorContains(err, "lost, the lease could not be kept")
}

func TestServerRestartsDuringAWait(t *testing.T) {
	testExclusion(t, func(x *exclusionTest, a, b *client) {
		x.lease = 4 * lease // a busy machine needs time to restart the server
		a.mustLock()
		bLocks := b.lockAsync()
		x.awaitWaiter()
		x.server.Kill()
		x.server.Restart()
		time.Sleep(x.lease)
		x.Empty(bLocks, "A still holds the lock")
		x.NoError(a.unlock())
		x.NoError(await(bLocks))
		x.NoError(b.unlock())
	}, persistent...)
}

// The server is paused when the renewal is sent, and then killed.
func TestServerRestartsDuringARenewal(t *testing.T) {
	testExclusion(t, func(x *exclusionTest, a, b *client) {
		x.lease = 4 * lease // a busy machine needs time to restart the server
		a.mustLock()
		x.awaitRenewal()
		x.server.Pause()
		time.Sleep(x.lease/3 + x.lease/10) // a paused server cannot tell that the next renewal has been sent
		x.server.Kill()
		x.server.Restart()
		time.Sleep(x.lease)
		x.NoError(a.Context().Err(), "the next renewal has kept it")
		b.mustNotLock()
		x.NoError(a.unlock())
		b.mustLock()
		x.NoError(b.unlock())
	}, persistent...)
}

// If the server is down until the holder has noticed the loss, a restart without data causes no overlap.
func TestServerRestartsLaterWithoutData(t *testing.T) {
	testExclusion(t, func(x *exclusionTest, a, b *client) {
		c := x.client("C")
		a.mustLock()
		bLocks := b.lockAsync()
		x.awaitWaiter()
		x.server.Kill()
		time.Sleep(lease)
		x.requireLost(a.awaitLoss())
		x.server.Restart()
		if await(bLocks) != nil { // without a reply, Lock gives up after one lease
			b.mustLock()
		}
		c.mustNotLock()
		x.Error(a.unlock())
		x.NoError(b.unlock())
	})
}

// A documented limit: after an immediate restart without data, the next client acquires the lock, and the
// holder notices the loss only at its next renewal.
func TestServerRestartsAtOnceWithoutData(t *testing.T) {
	testExclusion(t, func(x *exclusionTest, a, b *client) {
		x.lease = 4 * lease // a busy machine needs time to restart the server
		a.mustLock()
		x.awaitRenewal()
		x.server.Kill()
		x.server.Restart()
		b.mustLock()
		x.NotEmpty(x.overlaps, "B has acquired the lock, and A has not noticed the loss")
		x.overlaps = nil
		start := time.Now()
		x.requireLost(a.awaitLoss())
		x.Less(time.Since(start), x.lease, "the next renewal reports the loss")
		x.Error(a.unlock())
		x.NoError(b.Context().Err())
		x.NoError(b.unlock())
	})
}

func TestServerIsPausedForLongerThanTheLease(t *testing.T) {
	testExclusion(t, func(x *exclusionTest, a, b *client) {
		a.mustLock()
		bLocks := b.lockAsync()
		x.awaitWaiter()
		x.server.Pause()
		x.requireLost(a.awaitLoss())
		time.Sleep(2 * lease) // B's request is then older than its lease, so the reply does not count
		x.server.Continue()
		if await(bLocks) != nil {
			b.mustLock()
		}
		x.Error(a.unlock())
		x.NoError(context.Cause(b.Context()))
		x.NoError(b.unlock())
	})
}

// The counter has no TTL, so it is the allkeys policies that may delete it, even on a server that keeps every write.
func TestEvictionOfTheFencingCounter(t *testing.T) {
	ctx, client := t.Context(), autoClose(t, realredis.Start(t, persistent...).Client())
	set := func(option, value string) { require.NoError(t, client.ConfigSet(ctx, option, value).Err()) }
	for policy, want := range map[string]int64{"noeviction": 101, "allkeys-lru": 1} {
		lock := fenced.New(client, policy)
		require.NoError(t, client.Set(ctx, "lock:{"+policy+"}:fence", 100, 0).Err())
		set("maxmemory-policy", policy)
		set("maxmemory", "1")
		require.ErrorContains(t, client.Set(ctx, "cache", "data", 0).Err(), "OOM")
		set("maxmemory", "0")
		require.True(t, contract.Takes(t, lock, time.Hour))
		require.Equal(t, want, lock.FencingToken(), policy)
		require.NoError(t, lock.Unlock(ctx))
	}
}

// A lock is a key with a TTL. When the memory is full, every policy except noeviction may delete it.
func TestEviction(t *testing.T) {
	ctx, client := t.Context(), autoClose(t, realredis.Start(t).Client())
	set := func(option, value string) { require.NoError(t, client.ConfigSet(ctx, option, value).Err()) }
	for _, policy := range []string{
		"noeviction", "volatile-ttl", "volatile-lru", "volatile-lfu", "volatile-random",
		"allkeys-lru", "allkeys-lfu", "allkeys-random",
	} {
		a, b := lua.New(client, "order"), lua.New(client, "order")
		require.True(t, contract.Takes(t, a, time.Hour))
		set("maxmemory-policy", policy)
		set("maxmemory", "1") // one byte, so the memory is full
		_, full := lua.New(client, "another").TryLock(ctx, time.Hour)
		require.ErrorContains(t, full, "OOM", "there is nothing left to evict")
		set("maxmemory", "0") // no limit
		taken := contract.Takes(t, b, time.Hour)
		require.Equal(t, policy != "noeviction", taken)
		if taken {
			fmt.Fprintf(t.Output(), "%-16s Redis evicts A's lock, and B acquires it as well\n", policy)
			require.ErrorIs(t, a.Unlock(ctx), lua.ErrNotHeld)
			require.NoError(t, b.Unlock(ctx))
		} else {
			fmt.Fprintf(t.Output(), "%-16s A keeps its lock, and no new lock is possible: %.40s\n", policy, full)
			require.NoError(t, a.Unlock(ctx))
		}
	}
}

// Unlock works while the memory is full, and deletes the key.
func TestUnlockOnAFullServer(t *testing.T) {
	server := realredis.Start(t)
	ctx, client := t.Context(), autoClose(t, server.Client())
	for _, subject := range beyond.Columns() {
		if subject.Nodes > 1 {
			continue
		}
		t.Run(subject.Name, func(t *testing.T) {
			skipWithoutDelex(t, subject, asRedis(server).Connect)
			lock := subject.New(client, "order")
			require.True(t, contract.Takes(t, lock, time.Minute))
			require.NoError(t, client.ConfigSet(ctx, "maxmemory", "1").Err())
			defer client.ConfigSet(ctx, "maxmemory", "0")
			require.NoError(t, lock.Unlock(ctx))
			require.Zero(t, client.Exists(ctx, subject.KeyOf("order")).Val())
		})
	}
}

// Stages 4 and 5 acquire a free lock although the memory is full, and renew it. A waiter cannot join the queue, so it
// polls. After one TTL, it returns the server's error. Redis 8.8 also refuses SUBSCRIBE, so there the waiter never tries
// to join the queue and polls until its deadline.
func TestWaitOnAFullServer(t *testing.T) {
	t.Parallel()
	for _, subject := range beyond.Columns()[3:6] {
		t.Run(subject.Name, func(t *testing.T) {
			t.Parallel()
			ctx, client := t.Context(), autoClose(t, realredis.Start(t, "--maxmemory", "1").Client())
			holder, waiter := subject.New(client, "order"), subject.New(client, "order").(locks.Waiter)
			require.True(t, contract.Takes(t, holder, time.Minute))
			_, refused := autoClose(t, client.Subscribe(ctx, "probe")).ReceiveTimeout(ctx, limit)
			err := waiter.Lock(within(t, 5*lease), lease)
			if refused == nil {
				require.ErrorContains(t, err, "OOM")
				require.NotErrorIs(t, err, context.DeadlineExceeded)
			} else {
				require.ErrorContains(t, refused, "OOM")
				require.ErrorIs(t, err, context.DeadlineExceeded)
			}
			acquired := lockAsync(waiter, 10*lease)
			time.Sleep(lease / 2)
			require.NoError(t, holder.Unlock(ctx))
			require.NoError(t, await(acquired))
			require.NoError(t, waiter.(locks.Locker).Unlock(ctx))
		})
	}
}

// These replies come from a command inside lock.lua, so the server adds the script's name to them.
func TestLockWaitsUntilTheServerAcceptsWrites(t *testing.T) {
	t.Parallel()
	for reply, commands := range map[string]func(other *realredis.Server) (refuse, accept []any){
		"READONLY": func(other *realredis.Server) (refuse, accept []any) {
			return []any{"REPLICAOF", "127.0.0.1", other.Port}, []any{"REPLICAOF", "NO", "ONE"}
		},
		"NOREPLICAS": func(*realredis.Server) (refuse, accept []any) {
			return []any{"CONFIG", "SET", "min-replicas-to-write", 1}, []any{"CONFIG", "SET", "min-replicas-to-write", 0}
		},
	} {
		t.Run(reply, func(t *testing.T) {
			t.Parallel()
			ctx, client := t.Context(), autoClose(t, realredis.Start(t).Client())
			refuse, accept := commands(realredis.Start(t))
			require.NoError(t, client.Do(ctx, refuse...).Err())
			lock := blocking.New(client, "order")
			_, err := lock.TryLock(ctx, time.Minute)
			require.ErrorContains(t, err, reply)
			acquired := lockAsync(lock, time.Minute)
			time.Sleep(2 * time.Second) // longer than the client's own retries
			require.NoError(t, client.Do(ctx, accept...).Err())
			require.NoError(t, await(acquired))
			require.NoError(t, lock.Unlock(ctx))
		})
	}
}

// Since stage 4, each release leaves a receipt in Redis for one TTL.
func TestMemoryOfReceipts(t *testing.T) {
	t.Parallel()
	ctx, client := t.Context(), autoClose(t, realredis.Start(t).Client())
	usedMemory := func() int {
		info, err := client.InfoMap(ctx, "memory").Result()
		require.NoError(t, err)
		bytes, err := strconv.Atoi(info["Memory"]["used_memory"])
		require.NoError(t, err)
		return bytes
	}
	lock := blocking.New(client, "order")
	lockAndUnlock := func() {
		require.True(t, contract.Takes(t, lock, time.Hour))
		require.NoError(t, lock.Unlock(ctx))
	}
	lockAndUnlock() // the server loads the scripts
	before := usedMemory()
	const releases = 2000
	for range releases {
		lockAndUnlock()
	}
	bytes := (usedMemory() - before) / releases
	t.Logf("%d bytes for each release", bytes)
	require.InDelta(t, 135, bytes, 75) // from 98 bytes on Redis 8.8 to 152 on Redis 7.0
}
