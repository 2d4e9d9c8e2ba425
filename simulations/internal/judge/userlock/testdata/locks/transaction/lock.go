// Package lock sends SETNX and EXPIRE in a transaction. Redis executes the EXPIRE even if the process was refused,
// and so it extends the lease of the holder.
package lock

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"
)

var release = redis.NewScript(`if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) end return 0`)

type Lock struct {
	rdb        redis.UniversalClient
	key, token string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client, "lock:" + name, rand.Text()}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	var set *redis.BoolCmd
	_, err := l.rdb.TxPipelined(ctx, func(p redis.Pipeliner) error {
		set = p.SetNX(ctx, l.key, l.token, 0)
		return p.Expire(ctx, l.key, ttl).Err()
	})
	return err == nil && set.Val(), err
}

func (l *Lock) Unlock(ctx context.Context) error {
	return release.Run(ctx, l.rdb, []string{l.key}, l.token).Err()
}
