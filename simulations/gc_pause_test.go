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

// A is paused inside Unlock. From stage 3 on, no pause can separate the comparison from the deletion.
//
// The test of an early stage passes if it reproduces the bug. With EXPECT=safe, it fails instead.
func TestGCPause(t *testing.T) {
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
	run("stage1", early, func(t *testing.T) bool { return pausedUnlockDeletes(t, setnx.New) })
	run("stage2", early, func(t *testing.T) bool { return pausedUnlockDeletes(t, ownertoken.New) })
	run("stage3", safe, func(t *testing.T) bool { return pausedUnlockDeletes(t, lua.New) })
	run("stage4", safe, func(t *testing.T) bool { return pausedUnlockDeletes(t, blocking.New) })
	run("stage5", safe, func(t *testing.T) bool { return pausedUnlockDeletes(t, renewal.New) })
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
