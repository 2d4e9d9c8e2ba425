// Package lock has a list with one element: a process that takes the element out holds the lock, and puts it
// back. If it crashes, the element is lost.
package lock

import (
	"context"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

var take = redis.NewScript(`
if redis.call("SETNX", KEYS[1], 1) == 1 then return "token" end
return redis.call("LPOP", KEYS[2])`)

type Lock struct {
	rdb        redis.UniversalClient
	init, list string
	held       bool
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{rdb: client, init: "{" + name + "}:exists", list: "{" + name + "}:available"}
}

func (l *Lock) TryLock(ctx context.Context, _ time.Duration) (bool, error) {
	err := take.Run(ctx, l.rdb, []string{l.init, l.list}).Err()
	if errors.Is(err, redis.Nil) {
		return false, nil
	}
	l.held = err == nil
	return err == nil, err
}

func (l *Lock) Unlock(ctx context.Context) error {
	if !l.held {
		return nil
	}
	l.held = false
	return l.rdb.RPush(ctx, l.list, "token").Err()
}
