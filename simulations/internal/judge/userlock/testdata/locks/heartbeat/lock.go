// Package lock has no TTL: it counts while the heartbeat of its holder exists. A rival checks the heartbeat and deletes
// the lock in two commands, so it can delete a lock that is alive again.
package lock

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	rdb    redis.UniversalClient
	key    string
	node   string
	cancel context.CancelFunc
}

func New(rdb redis.UniversalClient, name string) *Lock {
	return &Lock{rdb: rdb, key: "lock:" + name, node: rand.Text()}
}

func alive(node string) string { return "alive:" + node }

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	// The heartbeat starts first, so that nobody takes this node for dead.
	if err := l.rdb.Set(ctx, alive(l.node), 1, ttl).Err(); err != nil {
		return false, err
	}
	ok, err := l.rdb.SetNX(ctx, l.key, l.node, 0).Result()
	if err != nil {
		return false, err
	}
	if !ok {
		holder, err := l.rdb.Get(ctx, l.key).Result()
		if errors.Is(err, redis.Nil) {
			return false, nil
		}
		if err != nil {
			return false, err
		}
		n, err := l.rdb.Exists(ctx, alive(holder)).Result()
		if err != nil || n == 1 {
			return false, err
		}
		// The holder is dead: remove its lock and take it.
		if err := l.rdb.Del(ctx, l.key).Err(); err != nil {
			return false, err
		}
		if ok, err = l.rdb.SetNX(ctx, l.key, l.node, 0).Result(); err != nil || !ok {
			return false, err
		}
	}
	beat, cancel := context.WithCancel(context.Background())
	l.cancel = cancel
	go func() {
		t := time.NewTicker(ttl / 2)
		defer t.Stop()
		for {
			select {
			case <-t.C:
				l.rdb.Set(beat, alive(l.node), 1, ttl)
			case <-beat.Done():
				return
			}
		}
	}()
	return true, nil
}

func (l *Lock) Unlock(ctx context.Context) error {
	if l.cancel != nil {
		l.cancel()
		l.cancel = nil
	}
	const script = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`
	return l.rdb.Eval(ctx, script, []string{l.key}, l.node).Err()
}
