// Package lock deletes its key in Unlock without comparing the owner. It is wrong: after an expiry, it deletes
// the lock of the next holder.
package lock

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client redis.UniversalClient
	key    string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: "mutex:" + name}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.client.SetNX(ctx, l.key, "locked", ttl).Result()
}

func (l *Lock) Unlock(ctx context.Context) error {
	return l.client.Del(ctx, l.key).Err()
}
