// Package lock checks the key and then sets it, with the process ID as value.
package lock

import (
	"context"
	"os"
	"strconv"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	rdb redis.UniversalClient
	key string
}

func New(rdb redis.UniversalClient, name string) *Lock { return &Lock{rdb, "newsletter:" + name} }

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	n, err := l.rdb.Exists(ctx, l.key).Result()
	if err != nil || n > 0 {
		return false, err
	}
	err = l.rdb.Set(ctx, l.key, os.Getpid(), ttl).Err()
	return err == nil, err
}

func (l *Lock) Unlock(ctx context.Context) error {
	v, err := l.rdb.Get(ctx, l.key).Result()
	if err == nil && v == strconv.Itoa(os.Getpid()) {
		err = l.rdb.Del(ctx, l.key).Err()
	}
	if err == redis.Nil {
		return nil
	}
	return err
}
