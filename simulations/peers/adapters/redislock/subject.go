package judge

import (
	"context"
	"errors"
	"time"

	"github.com/bsm/redislock"
	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/locks"
)

// Subject is github.com/bsm/redislock for make judge.
func Subject() locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return &holder{client: redislock.New(client), name: name}
	}}
}

type holder struct {
	client *redislock.Client
	name   string
	lock   *redislock.Lock
}

func (h *holder) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	lock, err := h.client.Obtain(ctx, h.name, ttl, nil)
	if errors.Is(err, redislock.ErrNotObtained) {
		return false, nil
	}
	if err == nil {
		h.lock = lock
	}
	return err == nil, err
}

// Unlock is also called without an acquisition, when there is no handle yet.
func (h *holder) Unlock(ctx context.Context) error {
	if h.lock == nil {
		return redislock.ErrLockNotHeld
	}
	return h.lock.Release(ctx)
}
