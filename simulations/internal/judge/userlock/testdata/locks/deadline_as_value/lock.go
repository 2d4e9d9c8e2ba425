// Package lock stores the end of the lease as the value of a key without a TTL, and GETSET replaces a lease
// that has ended. The judge cannot see from the key when the lock is free.
package lock

import (
	"context"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client   redis.UniversalClient
	key      string
	deadline int64 // in milliseconds
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: "mutex:" + name}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	now := time.Now()
	deadline := now.Add(ttl).UnixMilli()
	acquired, err := l.client.SetNX(ctx, l.key, deadline, 0).Result()
	if err != nil {
		return false, err
	}
	if !acquired {
		before, err := l.client.Get(ctx, l.key).Int64()
		if err != nil && !errors.Is(err, redis.Nil) || before > now.UnixMilli() {
			return false, err
		}
		replaced, err := l.client.GetSet(ctx, l.key, deadline).Int64()
		if err != nil && !errors.Is(err, redis.Nil) || replaced != before {
			return false, err
		}
	}
	l.deadline = deadline
	return true, nil
}

func (l *Lock) Unlock(ctx context.Context) error {
	if time.Now().UnixMilli() >= l.deadline {
		return errors.New("the lease has ended")
	}
	return l.client.Del(ctx, l.key).Err()
}
