package examine

import (
	"context"
	"errors"
	"time"
)

// These types add the optional methods to a flawedLock.

type flawedWaiter struct{ *flawedLock }

func (l flawedWaiter) Lock(ctx context.Context, ttl time.Duration) error {
	keepsWatchdog := l.has("watchdog") && !l.has("no watchdog after a wait")
	renews := keepsWatchdog || l.has("watchdog after a wait")
	pause := 450 * time.Millisecond
	if l.has("never tries again") {
		pause = time.Hour
	} else if l.has("polls fast") {
		pause = 10 * time.Millisecond
	}
	for tries := 1; ; tries++ {
		if l.has("ten tries") && tries > 10 {
			return errors.New("busy")
		}
		attempt := ctx
		if l.has("detaches the context") {
			attempt = context.WithoutCancel(ctx)
		}
		if acquired, err := l.acquire(attempt, ttl, renews); acquired || err != nil {
			if l.has("leaves a late key") && ctx.Err() != nil {
				return ctx.Err()
			}
			if l.has("forgets the token after a wait") {
				l.mu.Lock()
				defer l.mu.Unlock()
				l.token = ""
			}
			return err
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			if l.has("succeeds at the limit") {
				return nil
			}
			return ctx.Err()
		}
	}
}

// flawedNotifier gives up its lock after three leases, and says so. It reports no other loss.
type flawedNotifier struct{ *flawedLock }

func (l flawedNotifier) Context() context.Context {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.held
}

type withOtherMethods struct{ *flawedLock }

func (withOtherMethods) Lock(context.Context) error { return nil }
func (withOtherMethods) Extend() error              { return nil }
