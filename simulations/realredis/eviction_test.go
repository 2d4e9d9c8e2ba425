//go:build unix && long

package realredis_test

import (
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/contract"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/realredis"
	lua "redislocklab/stage3_lua"
	blocking "redislocklab/stage4_blocking"
)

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
// polls. After one TTL, it returns the error of the server.
func TestWaitOnAFullServer(t *testing.T) {
	t.Parallel()
	for _, subject := range beyond.Columns()[3:6] {
		t.Run(subject.Name, func(t *testing.T) {
			t.Parallel()
			ctx, client := t.Context(), autoClose(t, realredis.Start(t, "--maxmemory", "1").Client())
			holder, waiter := subject.New(client, "order"), subject.New(client, "order").(locks.Waiter)
			require.True(t, contract.Takes(t, holder, 10*lease))
			require.ErrorContains(t, waiter.Lock(ctx, lease), "OOM")
			acquired := lockAsync(waiter, 10*lease)
			time.Sleep(lease / 2)
			require.NoError(t, holder.Unlock(ctx))
			require.NoError(t, await(acquired))
			require.NoError(t, waiter.(locks.Locker).Unlock(ctx))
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
	require.InDelta(t, 170, bytes, 70)
}
