package renewal

import (
	"context"
	"errors"
	"fmt"
)

// attempt tries to acquire a lease, and reports whether it did.
type attempt func(ctx context.Context, lease *lease) (taken bool, err error)

// try is the attempt of TryLock: one request, which does not join the queue.
func (l *Lock) try(ctx context.Context, lease *lease) (bool, error) {
	left, err := l.request(ctx, lease, false)
	return err == nil && left == 0, err
}

// attemptAsync makes the attempt in its own goroutine, because a context does not interrupt
// a command that has been sent. The caller returns when ctx ends, and a lock that is
// acquired after that is released. keep is true if the lease is ours, or may be ours.
func (l *Lock) attemptAsync(ctx context.Context, lease *lease, try attempt) (taken, keep bool, err error) {
	type result struct {
		taken bool
		err   error
	}
	done := make(chan result)
	go func() {
		growStack(0)
		taken, err := try(ctx, lease)
		if ctx.Err() == nil {
			select {
			case done <- result{taken, err}:
				return
			case <-ctx.Done():
			}
		}
		_, _ = l.release(ctx, lease) // if this fails too, the lease expires
	}()
	select {
	case got := <-done:
		return got.taken, got.taken || got.err != nil, got.err
	case <-ctx.Done():
		return false, false, gaveUp(ctx, lease)
	}
}

// gaveUp returns the error of ctx, joined with that of the last request if it failed.
func gaveUp(ctx context.Context, lease *lease) error {
	err := fmt.Errorf("lock: gave up: %w", ctx.Err())
	if lastErr := lease.lastErr.Load(); lastErr != nil {
		return errors.Join(err, *lastErr)
	}
	return err
}

// growStack only saves time, about a twentieth for a free lock. The stack of a new goroutine is
// too small for go-redis, and Go enlarges it faster while it is still empty.
//
//go:noinline
func growStack(i int) byte {
	var frame [5 << 10]byte
	return frame[i]
}
