package contract

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/locks"
)

// These helpers are for the tests of other packages, too.

// Takes calls TryLock, which must not return an error, and reports whether it has acquired the lock.
func Takes(t *testing.T, l locks.Locker, ttl time.Duration) bool {
	t.Helper()
	taken, err := l.TryLock(t.Context(), ttl)
	if err != nil {
		t.Fatal("TryLock returned an error: ", err)
	}
	return taken
}

// KeysOf returns all keys that match a pattern, from all nodes of a Cluster.
func KeysOf(client redis.UniversalClient, pattern string) (keys []string, err error) {
	ctx := context.Background()
	cluster, ok := client.(*redis.ClusterClient)
	if !ok {
		return client.Keys(ctx, pattern).Result()
	}
	var mu sync.Mutex
	err = cluster.ForEachMaster(ctx, func(ctx context.Context, node *redis.Client) error {
		found, err := node.Keys(ctx, pattern).Result()
		mu.Lock()
		defer mu.Unlock()
		keys = append(keys, found...)
		return err
	})
	return keys, err
}
