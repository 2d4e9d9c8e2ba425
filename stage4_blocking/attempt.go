package blocking

import (
	"context"
	"errors"
	"fmt"
)

// attemptFunc tries to acquire a lease, and reports whether it did. It is try or wait.
type attemptFunc func(ctx context.Context, lease *leaseInfo) (bool, error)

// try is the attempt of TryLock: one request, which does not join the queue.
func (l *Lock) try(ctx context.Context, lease *leaseInfo) (bool, error) {
	retryIn, err := l.request(ctx, lease, false)
	return err == nil && retryIn == 0, err
}

// orAbandon is for callers that do not unlock after an error. If the attempt fails, it tries once
// to release a key that may be ours. If ctx has ended, attemptAsync does that.
func (l *Lock) orAbandon(attempt attemptFunc) attemptFunc {
	return func(ctx context.Context, lease *leaseInfo) (bool, error) {
		taken, err := attempt(ctx, lease)
		if err != nil && ctx.Err() == nil {
			lease.abandoned = true
			_, _ = l.release(ctx, lease) // if this fails too, the lease expires
		}
		return taken, err
	}
}

// attemptAsync makes the attempt in its own goroutine, because a context does not interrupt
// a command that has been sent. The caller returns when ctx ends, and a lock that is
// acquired after that is released. The result is the next state of the Lock.
func (l *Lock) attemptAsync(ctx context.Context, lease *leaseInfo, attempt attemptFunc) (lockState, error) {
	type result struct {
		taken bool
		err   error
	}
	done := make(chan result)
	go func() {
		taken, err := attempt(ctx, lease)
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
		return stateAfter(lease, got.taken, got.err)
	case <-ctx.Done():
		return idle, gaveUp(ctx, lease)
	}
}

// stateAfter returns the state and the error after an attempt. It checks the lease again just
// before the call returns, because the process can have been paused since the reply.
func stateAfter(lease *leaseInfo, taken bool, err error) (lockState, error) {
	switch {
	case err != nil:
		return unsure, err
	case !taken:
		return idle, nil
	case !lease.valid():
		return unsure, ErrLost
	}
	return held, nil
}

// gaveUp returns the error of ctx, joined with that of the last request if it failed.
func gaveUp(ctx context.Context, lease *leaseInfo) error {
	err := fmt.Errorf("lock: gave up: %w", ctx.Err())
	if lastErr := lease.lastErr.Load(); lastErr != nil {
		return errors.Join(err, *lastErr)
	}
	return err
}
