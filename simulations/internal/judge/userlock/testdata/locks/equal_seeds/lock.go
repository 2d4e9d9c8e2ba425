// Package lock has random tokens, but processes that start in the same second have the same seed.
package lock

import (
	"context"
	mrand "math/rand"
	"strconv"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client     redis.UniversalClient
	key, token string
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.client.SetNX(ctx, l.key, l.token, ttl).Result()
}

func (l *Lock) Unlock(ctx context.Context) error {
	return release.Run(context.WithoutCancel(ctx), l.client, []string{l.key}, l.token).Err()
}

func New(client redis.UniversalClient, name string) *Lock {
	r := mrand.New(mrand.NewSource(time.Now().Unix()))
	return &Lock{client: client, key: "lock:" + name, token: strconv.FormatInt(r.Int63(), 36)}
}

var release = redis.NewScript(`if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) else return 0 end`)
