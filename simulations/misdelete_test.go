package simulations_test

import (
	"context"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	setnx "redislocklab/stage1_setnx"
	ownertoken "redislocklab/stage2_owner_token"
	lua "redislocklab/stage3_lua"
	blocking "redislocklab/stage4_blocking"
	renewal "redislocklab/stage5_renewal"
)

// A unlocks after its lease has ended. From stage 2 on, the owner token protects B's lock.
func TestMisdelete(t *testing.T) {
	t.Run("stage1", func(t *testing.T) { require.True(t, lateUnlockDeletes(t, setnx.New)) })
	t.Run("stage2", func(t *testing.T) { require.False(t, lateUnlockDeletes(t, ownertoken.New)) })
	t.Run("stage3", func(t *testing.T) { require.False(t, lateUnlockDeletes(t, lua.New)) })
	t.Run("stage4", func(t *testing.T) { require.False(t, lateUnlockDeletes(t, blocking.New)) })
	t.Run("stage5", func(t *testing.T) { require.False(t, lateUnlockDeletes(t, renewal.New)) })
}

// lateUnlockDeletes reports whether A deletes B's lock after a pause before Unlock.
func lateUnlockDeletes[Lock interface {
	TryLock(context.Context, time.Duration) (bool, error)
	Unlock(context.Context) error
}](t *testing.T, newLock func(redis.UniversalClient, string) Lock) bool {
	server := miniredis.RunT(t) // its clock moves only with FastForward
	clientA := redis.NewClient(&redis.Options{Addr: server.Addr()})
	clientB := redis.NewClient(&redis.Options{Addr: server.Addr()})
	defer clientA.Close()
	defer clientB.Close()
	a, b := newLock(clientA, "order"), newLock(clientB, "order")

	taken, err := a.TryLock(t.Context(), 10*time.Second)
	require.True(t, taken, err)
	t.Log("A acquires the lock for 10s.")

	server.FastForward(11 * time.Second)
	t.Log("A is paused for 11s, before Unlock.")
	taken, err = b.TryLock(t.Context(), 10*time.Second)
	require.True(t, taken, err)
	t.Log("A's lease has ended. B acquires the lock.")

	err = a.Unlock(t.Context())
	if !server.Exists("lock:{order}") {
		require.NoError(t, err)
		t.Log("BUG: A resumes, and deletes B's lock.")
		return true
	}
	require.ErrorContains(t, err, "not held")
	t.Log("A resumes, and deletes nothing.")
	require.NoError(t, b.Unlock(t.Context()))
	return false
}
