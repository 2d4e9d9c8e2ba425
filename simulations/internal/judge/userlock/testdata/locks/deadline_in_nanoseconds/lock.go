// Package lock stores the end of the lease in nanoseconds, and GETSET replaces a lease that has ended.
package lock

import (
	"context"
	"strconv"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	c       redis.UniversalClient
	key     string
	expires int64
}

func New(c redis.UniversalClient, name string) *Lock {
	return &Lock{c: c, key: "lock." + name}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	now := time.Now().UnixNano()
	expires := now + int64(ttl)
	ok, err := l.c.SetNX(ctx, l.key, expires, 0).Result()
	if err != nil {
		return false, err
	}
	if ok {
		l.expires = expires
		return true, nil
	}
	old, err := l.c.Get(ctx, l.key).Result()
	if err == redis.Nil {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if t, _ := strconv.ParseInt(old, 10, 64); t > now {
		return false, nil // held
	}
	// Expired: the first GETSET wins.
	prev, err := l.c.GetSet(ctx, l.key, expires).Result()
	if err != nil && err != redis.Nil {
		return false, err
	}
	if prev != old {
		return false, nil
	}
	l.expires = expires
	return true, nil
}

var drop = redis.NewScript(`
if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) end
return 0`)

func (l *Lock) Unlock(ctx context.Context) error {
	return drop.Run(ctx, l.c, []string{l.key}, l.expires).Err()
}
