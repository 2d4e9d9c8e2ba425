// Package lock is a semaphore for one process: it counts up to acquire, and down to release, even if its lease has
// ended.
package lock

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

var up = redis.NewScript(`
local n = redis.call("INCR", KEYS[1])
if n == 1 then redis.call("PEXPIRE", KEYS[1], ARGV[1]) end
return n`)

type Lock struct {
	rdb  redis.UniversalClient
	key  string
	held bool
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{rdb: client, key: "count:" + name}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	n, err := up.Run(ctx, l.rdb, []string{l.key}, ttl.Milliseconds()).Int()
	if err != nil {
		return false, err
	}
	if n > 1 {
		return false, l.rdb.Decr(ctx, l.key).Err()
	}
	l.held = true
	return true, nil
}

func (l *Lock) Unlock(ctx context.Context) error {
	if !l.held {
		return nil
	}
	l.held = false
	return l.rdb.Decr(ctx, l.key).Err()
}
