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

// lateUnlockDeletes has A call Unlock after its lease has expired and reports
// whether that deletes B's lock. No pause is needed: as in article 1, it is
// enough for the work to take longer than the lease.
func lateUnlockDeletes(t *testing.T, newLock func(*redis.Client) locker) bool {
	ctx := context.Background()
	server := miniredis.RunT(t) // only FastForward advances its clock
	connect := func() *redis.Client {
		client := redis.NewClient(&redis.Options{Addr: server.Addr()})
		t.Cleanup(func() { client.Close() })
		return client
	}
	acquires := func(lock locker) bool {
		acquired, err := lock.TryLock(ctx, 10*time.Second)
		require.NoError(t, err, "TryLock failed. For a busy lock, it must return false, nil.")
		return acquired
	}
	a, b, c := newLock(connect()), newLock(connect()), newLock(connect())

	require.True(t, acquires(a), "A can't acquire a free lock.")
	require.False(t, acquires(b), "The lock doesn't keep B out while A holds it.")
	t.Log("A acquires the lock for 10s.")

	server.FastForward(11 * time.Second)
	t.Log("A works for 11s, which is longer than its lease.")

	require.True(t, acquires(b), "The lock doesn't expire within 11s. Give it a TTL of 10s.")
	t.Log("A's lease has expired. B acquires the lock.")

	t.Log("A finishes and calls Unlock.")
	_ = a.Unlock(ctx) // a correct lock may or may not return an error
	if acquires(c) {
		t.Log("BUG: A deleted B's lock, so C gets in too.")
		_ = c.Unlock(ctx)
		_ = b.Unlock(ctx)
		return true
	}
	t.Log("B still holds the lock, so C is refused.")

	// An Unlock that never deletes anything would also get this far.
	err := b.Unlock(ctx)
	require.True(t, acquires(c), "Unlock doesn't release the lock (error: %v).", err)
	t.Log("B unlocks, and only then does C get in.")
	_ = c.Unlock(ctx)
	return false
}

// locker is what this test needs. Wrap your lock if its methods differ.
// TryLock must not wait: for a busy lock, it returns false, nil at once.
type locker interface {
	TryLock(ctx context.Context, ttl time.Duration) (bool, error)
	Unlock(ctx context.Context) error
}

// From stage 2 on, the owner token protects B's lock.
func TestMisdelete(t *testing.T) {
	stages := []struct {
		name    string
		newLock func(*redis.Client) locker
		hasBug  bool
	}{
		{"stage1", func(c *redis.Client) locker { return setnx.New(c, "order") }, true},
		{"stage2", func(c *redis.Client) locker { return ownertoken.New(c, "order") }, false},
		{"stage3", func(c *redis.Client) locker { return lua.New(c, "order") }, false},
		{"stage4", func(c *redis.Client) locker { return blocking.New(c, "order") }, false},
		{"stage5", func(c *redis.Client) locker { return renewal.New(c, "order") }, false},
	}

	// A stage that has the bug passes if the test reproduces it. Set
	// EXPECT=safe to make such a stage fail instead.
	expect := os.Getenv("EXPECT")
	require.Contains(t, []string{"", "safe"}, expect, "EXPECT must be safe, or empty")
	for _, stage := range stages {
		if stage.hasBug && expect != "safe" {
			t.Run(stage.name+"_reproduces_the_bug", func(t *testing.T) {
				if !lateUnlockDeletes(t, stage.newLock) {
					t.Error("This stage no longer has the bug.")
				}
			})
		} else {
			t.Run(stage.name+"_is_safe", func(t *testing.T) {
				if lateUnlockDeletes(t, stage.newLock) {
					t.Error("A deleted B's lock.")
				}
			})
		}
	}
}
