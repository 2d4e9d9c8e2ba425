// To test your own lock, copy this file and replace the package name, the
// stages' imports and the rows of the table at the end. Set hasBug to false.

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

// pausedUnlockDeletes reports whether a pause inside A's Unlock makes it delete
// B's lock. Run 1 pauses A before Unlock's first command, run 2 before its
// second, and so on, until Unlock finishes without a pause.
func pausedUnlockDeletes(t *testing.T, newLock func(*redis.Client) redisLock) bool {
	ctx := context.Background()
	server := miniredis.RunT(t) // only FastForward advances its clock
	connect := func() *redis.Client {
		client := redis.NewClient(&redis.Options{Addr: server.Addr()})
		t.Cleanup(func() { client.Close() })
		return client
	}
	acquires := func(lock redisLock) bool {
		acquired, err := lock.TryLock(ctx, 10*time.Second)
		require.NoError(t, err, "TryLock failed. For a busy lock, it must return false, nil.")
		return acquired
	}

	for run := 1; ; run++ {
		server.FlushAll()
		clientA := connect()
		a, b, c := newLock(clientA), newLock(connect()), newLock(connect())
		require.True(t, acquires(a), "A can't acquire a free lock.")
		require.False(t, acquires(b), "The lock doesn't keep B out while A holds it.")
		t.Logf("Run %d: A acquires the lock and calls Unlock.", run)

		commands, acquiredByB := 0, false
		clientA.AddHook(beforeCommand(func(command string) {
			commands++
			if commands < run {
				t.Logf("  A sends %s.", command)
			} else if commands == run { // A is paused until this function returns
				t.Logf("  A is paused for 11s, before %s.", command)
				server.FastForward(11 * time.Second)
				// Unlock may be on another goroutine, where require doesn't work.
				acquiredByB, _ = b.TryLock(ctx, 10*time.Second)
			}
		}))
		err := a.Unlock(ctx) // after a pause, an error is fine

		if commands < run { // every pause has been tried
			require.True(t, acquires(c), "Unlock doesn't release the lock (error: %v).", err)
			require.NotZero(t, commands, "The test can't pause Unlock. Use the given client, not a copy.")
			t.Log("  A finishes without a pause. The lock is free.")
			_ = c.Unlock(ctx)
			return false
		}
		require.True(t, acquiredByB, "The lock doesn't expire within 11s. Give it a TTL of 10s.")
		t.Log("  A's 10s lease expires. B acquires the lock.")
		if acquires(c) {
			t.Log("  BUG: A resumes and deletes B's lock. C gets in too.")
			_ = c.Unlock(ctx)
			_ = b.Unlock(ctx)
			return true
		}
		t.Log("  A resumes. B keeps its lock, so C is refused.")
		_ = b.Unlock(ctx)
	}
}

// redisLock is what this test needs. Wrap your lock if its methods differ.
// TryLock must not wait: for a busy lock, it returns false, nil at once.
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

func (before beforeCommand) ProcessPipelineHook(send redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return func(ctx context.Context, cmds []redis.Cmder) error {
		before("a pipeline")
		return send(ctx, cmds)
	}
}

func (beforeCommand) DialHook(h redis.DialHook) redis.DialHook { return h }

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
