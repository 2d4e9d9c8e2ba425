package simulations_test

import (
	"context"
	"os"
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
//
// The test of an early stage passes if it reproduces the bug. With EXPECT=safe, it fails instead.
func TestMisdelete(t *testing.T) {
	const safe = "is_safe"
	early := map[string]string{"": "reproduces_the_bug", "safe": safe}[os.Getenv("EXPECT")]
	require.NotEmpty(t, early, "EXPECT must be safe, or empty")

	run := func(stage, claim string, deletes func(*testing.T) bool) {
		t.Run(stage+"_"+claim, func(t *testing.T) {
			switch deleted := deletes(t); {
			case deleted && claim == safe:
				t.Error("A has deleted B's lock.")
			case !deleted && claim != safe:
				t.Error("This stage no longer has the bug.")
			}
		})
	}
	run("stage1", early, func(t *testing.T) bool { return lateUnlockDeletes(t, setnx.New) })
	run("stage2", safe, func(t *testing.T) bool { return lateUnlockDeletes(t, ownertoken.New) })
	run("stage3", safe, func(t *testing.T) bool { return lateUnlockDeletes(t, lua.New) })
	run("stage4", safe, func(t *testing.T) bool { return lateUnlockDeletes(t, blocking.New) })
	run("stage5", safe, func(t *testing.T) bool { return lateUnlockDeletes(t, renewal.New) })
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
