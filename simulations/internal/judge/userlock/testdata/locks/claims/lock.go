// Package lock has a stream of claims. The oldest claim holds the lock, and refused processes remove theirs.
package lock

import (
	"context"
	"fmt"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	rdb     redis.UniversalClient
	key, id string
}

func New(client redis.UniversalClient, name string) *Lock {
	return &Lock{rdb: client, key: "claims:" + name}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if err := l.rdb.XTrimMinID(ctx, l.key, fmt.Sprint(time.Now().Add(-ttl).UnixMilli())).Err(); err != nil {
		return false, err
	}
	id, err := l.rdb.XAdd(ctx, &redis.XAddArgs{Stream: l.key, Values: []string{"claim", "1"}}).Result()
	if err != nil {
		return false, err
	}
	first, err := l.rdb.XRangeN(ctx, l.key, "-", "+", 1).Result()
	if err != nil {
		return false, err
	}
	if len(first) == 1 && first[0].ID == id {
		l.id = id
		return true, nil
	}
	return false, l.rdb.XDel(ctx, l.key, id).Err()
}

func (l *Lock) Unlock(ctx context.Context) error {
	if l.id == "" {
		return nil
	}
	return l.rdb.XDel(ctx, l.key, l.id).Err()
}
