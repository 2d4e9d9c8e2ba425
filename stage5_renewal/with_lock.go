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
// If another process holds the lock, WithLock returns ErrNotAcquired. After
// work, it joins its error with ErrLost and ErrNotReleased, if they apply.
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

// acquireWithin returns nil if the lock is ours. A wait includes the time of the requests, so it
// must be longer than a round trip. With a wait of 0, only ctx and the client's timeouts limit it.
func (l *Lock) acquireWithin(ctx context.Context, ttl, wait time.Duration) (err error) {
	switch {
	case wait < 0:
		return fmt.Errorf("%w: a wait of %v is negative", ErrInvalid, wait)
	case wait == 0:
		err = l.acquireAtOnce(ctx, ttl)
	default:
		err = l.acquireOrWait(ctx, ttl, wait)
	}
	if errors.Is(err, ErrLost) { // from WithLock, that would mean that the work was called
		return errors.Join(errLateReply, ctx.Err())
	}
	return err
}

var errLateReply = errors.New("lock: not acquired, Redis replied only after the lease had ended")

func (l *Lock) acquireAtOnce(ctx context.Context, ttl time.Duration) error {
	acquired, err := l.acquire(ctx, ttl, l.orAbandon(l.try))
	if err == nil && !acquired {
		return ErrNotAcquired
	}
	return err
}

func (l *Lock) acquireOrWait(ctx context.Context, ttl, wait time.Duration) error {
	waitCtx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	err := l.Lock(waitCtx, ttl)
	if err != nil && waitCtx.Err() != nil && l.isKnownToBeBusy() {
		return errors.Join(ErrNotAcquired, ctx.Err())
	}
	return err
}

// isKnownToBeBusy reports whether Redis has said that another process holds the lock, and has
// neither failed nor fallen silent since. A waiter asks again when the other lease ends, and
// Redis gets a second to reply.
func (l *Lock) isKnownToBeBusy() bool {
	if l.lease == nil { // nothing was sent
		return false
	}
	until := l.lease.busyUntil.Load()
	return until != nil && time.Since(*until) < time.Second
}

// releaseAfterWork unlocks, even if ctx has ended, and returns what the result means for the work.
// With a silent server, that takes as long as the client's timeouts allow.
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
