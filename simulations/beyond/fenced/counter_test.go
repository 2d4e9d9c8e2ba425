package fenced_test

import (
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond/fenced"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/embedded"
)

// useOnce acquires and releases a lock, and returns the fencing token.
func useOnce(t *testing.T, client redis.UniversalClient, name string) int64 {
	t.Helper()
	lock := fenced.New(client, name)
	require.True(t, contract.Takes(t, lock, ttl))
	require.NoError(t, lock.Unlock(t.Context()))
	return lock.FencingToken()
}

func TestCounterRemainsForEachName(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client := connect()
		var counters []string
		for _, name := range []string{"order-1", "order-2", "order-3"} {
			useOnce(t, client, name)
			counters = append(counters, "lock:{"+name+"}:fence")
		}
		time.Sleep(365 * 24 * time.Hour)
		require.ElementsMatch(t, counters, client.Keys(t.Context(), "*").Val())
	})
}

// After the counter was deleted, the store rejects a new holder, and accepts the late write of an old one.
func TestCounterMustNotBeDeleted(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client := connect()
		var store fenced.Store
		useOnce(t, client, "order")
		old := useOnce(t, client, "order")
		require.NoError(t, store.Write(old, func() {}))

		require.NoError(t, client.Del(t.Context(), "lock:{order}:fence").Err())
		require.Error(t, store.Write(useOnce(t, client, "order"), func() {}), "the new holder")
		require.NoError(t, store.Write(old, func() {}), "the old holder")
	})
}
