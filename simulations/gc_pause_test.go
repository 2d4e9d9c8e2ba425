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

// pausedUnlockDeletes pauses A inside Unlock, just before the command that
// deletes the key, and reports whether that command deletes B's lock.
func pausedUnlockDeletes(t *testing.T, newLock func(*redis.Client) redisLock) bool {
	server := miniredis.RunT(t) // only FastForward advances its clock
	clientA := redis.NewClient(&redis.Options{Addr: server.Addr()})
	clientB := redis.NewClient(&redis.Options{Addr: server.Addr()})
	defer clientA.Close()
	defer clientB.Close()
	a, b := newLock(clientA), newLock(clientB)

	acquired, err := a.TryLock(t.Context(), 10*time.Second)
	require.NoError(t, err)
	require.True(t, acquired)
	t.Log("A acquires the lock for 10s.")

	acquiredByB := false
	clientA.AddHook(beforeCommand(func(command string) {
		switch command {
		case "get":
			t.Log("A reads the key to compare the token.")
		case "del", "evalsha": // A stays paused until this function returns
			server.FastForward(11 * time.Second)
			t.Logf("A is paused for 11s, before %s.", command)
			acquiredByB, err = b.TryLock(t.Context(), 10*time.Second)
			require.NoError(t, err)
			t.Log("A's lease has expired. B acquires the lock.")
		}
	}))

	err = a.Unlock(t.Context())
	require.True(t, acquiredByB, "B must acquire the lock during the pause")
	if !server.Exists("lock:{order}") {
		require.NoError(t, err)
		t.Log("BUG: A resumes and deletes B's lock.")
		return true
	}
	require.ErrorContains(t, err, "not held")
	t.Log("A resumes and deletes nothing.")
	require.NoError(t, b.Unlock(t.Context()))
	return false
}

// redisLock is the part of a lock's API that this test uses.
type redisLock interface {
	TryLock(ctx context.Context, ttl time.Duration) (bool, error)
	Unlock(ctx context.Context) error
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

// From stage 3 on, the comparison and the deletion are one atomic step, so no
// pause can come between them.
func TestGCPause(t *testing.T) {
	stages := []struct {
		name    string
		newLock func(*redis.Client) redisLock
		hasBug  bool
	}{
		{"stage1", func(c *redis.Client) redisLock { return setnx.New(c, "order") }, true},
		{"stage2", func(c *redis.Client) redisLock { return ownertoken.New(c, "order") }, true},
		{"stage3", func(c *redis.Client) redisLock { return lua.New(c, "order") }, false},
		{"stage4", func(c *redis.Client) redisLock { return blocking.New(c, "order") }, false},
		{"stage5", func(c *redis.Client) redisLock { return renewal.New(c, "order") }, false},
	}

	// A stage that has the bug passes if the test reproduces it. Set
	// EXPECT=safe to make such a stage fail instead.
	expect := os.Getenv("EXPECT")
	require.Contains(t, []string{"", "safe"}, expect, "EXPECT must be safe, or empty")
	for _, stage := range stages {
		if stage.hasBug && expect != "safe" {
			t.Run(stage.name+"_reproduces_the_bug", func(t *testing.T) {
				if !pausedUnlockDeletes(t, stage.newLock) {
					t.Error("This stage no longer has the bug.")
				}
			})
		} else {
			t.Run(stage.name+"_is_safe", func(t *testing.T) {
				if pausedUnlockDeletes(t, stage.newLock) {
					t.Error("A deleted B's lock.")
				}
			})
		}
	}
}
