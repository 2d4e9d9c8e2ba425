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

	server.FastForward(11 * time.Second)
	t.Log("A works for 11s, which is longer than its lease.")

	acquired, err = b.TryLock(t.Context(), 10*time.Second)
	require.NoError(t, err)
	require.True(t, acquired)
	t.Log("A's lease has expired. B acquires the lock.")

	err = a.Unlock(t.Context())
	if !server.Exists("lock:{order}") {
		require.NoError(t, err)
		t.Log("BUG: A finishes and deletes B's lock.")
		return true
	}
	require.ErrorContains(t, err, "not held")
	t.Log("A finishes and deletes nothing.")
	require.NoError(t, b.Unlock(t.Context()))
	return false
}

// locker is the part of a lock's API that this test uses.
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
