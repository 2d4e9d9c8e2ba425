package renewal

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/redis/go-redis/v9"
)

var (
	// ErrNotAcquired is returned by WithLock when another process holds the lock. The work was not called.
	ErrNotAcquired = errors.New("lock: not acquired, another process holds it")
	// ErrNotReleased is returned by WithLock when the release fails after the work. The lock is no
	// longer renewed, so its lease ends by itself.
	ErrNotReleased = errors.New("lock: not released")
)

// WithLock calls work while it holds the lock. It waits for the lock for
// at most wait; 0 means one attempt. work must stop when its context ends.
// The result joins the error of work with ErrLost and ErrNotReleased, if
// they apply. If another process holds the lock, it is ErrNotAcquired.
func WithLock(
	ctx context.Context, client redis.UniversalClient, name string,
	ttl, wait time.Duration, work func(context.Context) error,
) (err error) {
	lock := New(client, name)
	if err := lock.acquireWithin(ctx, ttl, wait); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.releaseAfterWork(ctx)) }()

	workCtx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	held := lock.Context()
	context.AfterFunc(held, func() { cancel(context.Cause(held)) })
	return work(workCtx)
}

// acquireWithin returns nil if the lock is ours. It returns ErrNotAcquired only if Redis has said
// that another process holds the lock: a server that fails or is silent gives another error.
func (l *Lock) acquireWithin(ctx context.Context, ttl, wait time.Duration) error {
	if wait < 0 {
		return fmt.Errorf("%w: a wait of %v is negative", ErrInvalid, wait)
	}
	if wait == 0 {
		return l.acquireAtOnce(ctx, ttl)
	}
	waitCtx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	err := l.Lock(waitCtx, ttl)
	if err != nil && l.lease != nil && l.lease.refused.Load() && waitCtx.Err() != nil {
		return errors.Join(ErrNotAcquired, ctx.Err())
	}
	return err
}

// acquireAtOnce makes one attempt.
func (l *Lock) acquireAtOnce(ctx context.Context, ttl time.Duration) error {
	acquired, err := l.TryLock(ctx, ttl)
	if err != nil {
		_ = l.Unlock(ctx) // the key may be ours; if this fails too, its lease ends
		return err
	}
	if !acquired {
		return ErrNotAcquired
	}
	return nil
}

// releaseAfterWork unlocks, even if ctx has ended, and returns what the result means for the work.
func (l *Lock) releaseAfterWork(ctx context.Context) error {
	err := l.Unlock(ctx)
	switch {
	case l.state == releasing: // err also has ErrLost if the lock was lost before
		return fmt.Errorf("%w: %w", ErrNotReleased, err)
	case err != nil: // the watchdog has lost the lock, or the key was gone before it noticed
		return ErrLost
	}
	return nil
}
