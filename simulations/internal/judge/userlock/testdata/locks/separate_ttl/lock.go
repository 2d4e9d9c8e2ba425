// Package lock sends SETNX, then PEXPIRE, and deletes the key if PEXPIRE fails. It is wrong: after a crash
// between the two commands, the key has no TTL and blocks all processes forever.
package lock

import (
	"context"
	"crypto/rand"
	"errors"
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

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	created, err := l.client.SetNX(ctx, l.key, l.token, 0).Result()
	if !created {
		return false, err
	}
	if err := l.client.PExpire(ctx, l.key, ttl).Err(); err != nil {
		return false, errors.Join(err, l.Unlock(context.WithoutCancel(ctx)))
	}
	return true, nil
}

var compareAndDelete = redis.NewScript(`
if redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("DEL", KEYS[1])
end
return 0`)

func (l *Lock) Unlock(ctx context.Context) error {
	return compareAndDelete.Run(ctx, l.client, []string{l.key}, l.token).Err()
}
