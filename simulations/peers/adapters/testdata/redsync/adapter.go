package judge

import (
	"context"
	"errors"
	"time"

	"github.com/go-redsync/redsync/v4"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
)

type Holder struct {
	locks  *redsync.Redsync
	name   string
	handle *redsync.Mutex // nil until the first acquisition
}

func New(client redis.UniversalClient, name string) *Holder {
	return &Holder{locks: redsync.New(goredis.NewPool(client)), name: name}
}

func (h *Holder) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	mutex := h.locks.NewMutex(h.name, redsync.WithExpiry(ttl))
	err := mutex.TryLockContext(ctx) // LockContext would retry
	if errors.As(err, new(*redsync.ErrTaken)) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	h.handle = mutex // only after a success
	return true, nil
}

func (h *Holder) Unlock(ctx context.Context) error {
	if h.handle == nil {
		return errors.New("not held")
	}
	_, err := h.handle.UnlockContext(ctx)
	return err
}
