// Package lock creates a hash with its owner, and relies on Unlock to delete it. It is wrong: there is no TTL,
// so the lock of a crashed process is never free again.
package lock

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client     redis.UniversalClient
	key, token string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: "mutex:" + name, token: rand.Text()}
}

func (l *Lock) TryLock(ctx context.Context, _ time.Duration) (bool, error) {
	return l.client.HSetNX(ctx, l.key, "owner", l.token).Result()
}

var compareAndDelete = redis.NewScript(`
if redis.call("HGET", KEYS[1], "owner") == ARGV[1] then
	return redis.call("DEL", KEYS[1])
end
return 0`)

func (l *Lock) Unlock(ctx context.Context) error {
	return compareAndDelete.Run(ctx, l.client, []string{l.key}, l.token).Err()
}
