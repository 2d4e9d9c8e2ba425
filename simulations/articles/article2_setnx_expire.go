package articles

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

// setnxExpire is article 2, method 1: SETNX, then EXPIRE; the release reads the value twice, compares both
// and sends DEL. The faults: a crash between SETNX and EXPIRE, a gap that the article names, leaves a lock
// that never expires; and the release compares the value with itself, because TryLock does not keep it. So
// every process can release the lock.
type setnxExpire struct{ listing }

// TryLock has a bug: the process can crash between the two commands.
func (l *setnxExpire) TryLock(
	ctx context.Context, ttl time.Duration,
) (bool, error) {
	ctx = context.WithoutCancel(ctx) // the Java original can't be cancelled
	taken, err := l.client.Do(ctx, "SETNX", l.key, rand.Text()).Bool()
	if err != nil || !taken {
		return false, err
	}
	err = l.client.Do(ctx, "EXPIRE", l.key, int64(ttl/time.Second)).Err()
	return err == nil, err
}

func (l *setnxExpire) Unlock(ctx context.Context) error {
	value, err := l.client.Get(ignoreCancel(ctx), l.key).Result()
	if errors.Is(err, redis.Nil) {
		return errNotHeld
	} else if err != nil {
		return err
	}
	again, err := l.client.Get(ignoreCancel(ctx), l.key).Result()
	if errors.Is(err, redis.Nil) {
		return errNotHeld
	} else if err != nil {
		return err
	}
	if value != again {
		return errNotHeld
	}
	return l.client.Del(ignoreCancel(ctx), l.key).Err()
}
