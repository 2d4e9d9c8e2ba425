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

// A is paused inside Unlock. From stage 3 on, no pause can separate the comparison from the deletion.
func TestGCPause(t *testing.T) {
	t.Run("stage1", func(t *testing.T) { require.True(t, pausedUnlockDeletes(t, setnx.New)) })
	t.Run("stage2", func(t *testing.T) { require.True(t, pausedUnlockDeletes(t, ownertoken.New)) })
	t.Run("stage3", func(t *testing.T) { require.False(t, pausedUnlockDeletes(t, lua.New)) })
	t.Run("stage4", func(t *testing.T) { require.False(t, pausedUnlockDeletes(t, blocking.New)) })
	t.Run("stage5", func(t *testing.T) { require.False(t, pausedUnlockDeletes(t, renewal.New)) })
}

// pausedUnlockDeletes reports whether A deletes B's lock after a pause inside Unlock.
func pausedUnlockDeletes[Lock interface {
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

	takenByB := false
	clientA.AddHook(beforeCommand(func(command string) {
		switch command {
		case "get":
			t.Log("A reads the key to compare the token.")
		case "del", "evalsha": // A stays paused until this function returns
			server.FastForward(11 * time.Second)
			t.Logf("A is paused for 11s, before %s.", command)
			takenByB, err = b.TryLock(t.Context(), 10*time.Second)
			require.NoError(t, err)
			t.Log("A's lease has ended. B acquires the lock.")
		}
	}))
	err = a.Unlock(t.Context())
	require.True(t, takenByB, "B must acquire the lock during the pause")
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

// beforeCommand is a go-redis hook that runs before each command is sent.
type beforeCommand func(command string)

func (before beforeCommand) ProcessHook(send redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		before(cmd.Name())
		return send(ctx, cmd)
	}
}

func (beforeCommand) DialHook(h redis.DialHook) redis.DialHook { return h }

func (beforeCommand) ProcessPipelineHook(h redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return h
}
