package fenced

import (
	"context"
	"errors"
	"fmt"
)

// An attemptFunc tries to acquire a lease and reports whether it succeeded. The
// two implementations are try and wait.
type attemptFunc func(ctx context.Context, lease *leaseInfo) (bool, error)

// try implements TryLock. It sends a single request and does not join the
// queue.
func (l *Lock) try(ctx context.Context, lease *leaseInfo) (bool, error) {
	retryIn, err := l.request(ctx, lease, false)
	return err == nil && retryIn == 0, err
}

// orAbandon wraps attempt for callers that do not call Unlock after an error.
// If the attempt fails, the key may still be ours, so the wrapper tries once to
// release it. If ctx is done, it leaves that to attemptAsync.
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

// attemptAsync runs attempt and returns the Lock's next state. It returns as
// soon as ctx is done. Cancelling a context does not interrupt a command that
// was already sent, so the attempt runs in its own goroutine, which releases
// the lock if it acquires it too late.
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

// stateAfter returns the state and error that result from an attempt. It checks
// the lease once more just before the call returns, because the process may
// have been paused since the reply arrived.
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

// gaveUp wraps ctx.Err(). If the last request failed, it joins that request's
// error too.
func gaveUp(ctx context.Context, lease *leaseInfo) error {
	err := fmt.Errorf("lock: gave up: %w", ctx.Err())
	if lastErr := lease.lastErr.Load(); lastErr != nil {
		return errors.Join(err, *lastErr)
	}
	return err
}
