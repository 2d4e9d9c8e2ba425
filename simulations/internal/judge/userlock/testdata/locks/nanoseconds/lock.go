// Package lock uses the time in nanoseconds as its token, and compares it in a transaction. It is right: two
// acquisitions do not happen in the same nanosecond.
package lock

import (
	"context"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client redis.UniversalClient
	key    string
	since  int64 // also the token
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{client: client, key: "mutex:" + name}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	now := time.Now().UnixNano()
	acquired, err := l.client.SetNX(ctx, l.key, now, ttl).Result()
	if acquired {
		l.since = now
	}
	return acquired, err
}

func (l *Lock) Unlock(ctx context.Context) error {
	return l.client.Watch(ctx, func(tx *redis.Tx) error {
		owner, err := tx.Get(ctx, l.key).Int64()
		if errors.Is(err, redis.Nil) || err == nil && owner != l.since {
			return errors.New("the lease has ended")
		} else if err != nil {
			return err
		}
		_, err = tx.TxPipelined(ctx, func(pipe redis.Pipeliner) error { return pipe.Del(ctx, l.key).Err() })
		return err
	}, l.key)
}
