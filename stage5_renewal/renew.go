package renewal

import (
	"context"
	"errors"
	"time"
)

// watchdog renews one lease until it is stopped or the lease is lost.
type watchdog struct {
	ctx    context.Context // the result of Lock.Context
	cancel context.CancelCauseFunc
	start  *time.Timer   // starts renewLoop
	done   chan struct{} // closed when renewLoop has ended, or will never start
}

// startWatchdog starts renewLoop when the first renewal is due, so short work needs no goroutine.
// The watchdog keeps the values of ctx, but not its end, which limited only the wait.
func (l *Lock) startWatchdog(ctx context.Context, lease *lease) *watchdog {
	w := &watchdog{done: make(chan struct{})}
	w.ctx, w.cancel = context.WithCancelCause(context.WithoutCancel(ctx))
	w.start = time.AfterFunc(time.Until(lease.sent.Add(lease.ttl/3)), func() {
		defer close(w.done)
		l.renewLoop(w, lease)
	})
	return w
}

// renewLoop renews the lease now, and then every third of its TTL. A renewal does not wait for
// the reply to the previous one, whose connection may be dead. The expiry timer does not depend
// on replies: it cancels Context when the last lease that Redis granted is over.
func (l *Lock) renewLoop(w *watchdog, lease *lease) {
	expiry := time.AfterFunc(time.Until(lease.validUntil()), func() { w.cancel(ErrLost) })
	defer expiry.Stop()
	next := time.NewTimer(0)
	defer next.Stop()
	replies := make(chan reply)
	for {
		select {
		case <-next.C:
			next.Reset(lease.ttl / 3)
			go l.renewOnce(w.ctx, lease, lease.validUntil(), replies)
		case reply := <-replies:
			switch {
			case reply.err != nil: // the next renewal may succeed before the lease expires
			case !reply.extended:
				w.cancel(ErrLost)
			case lease.grant(reply.sent):
				expiry.Reset(time.Until(lease.validUntil()))
			default:
				w.cancel(ErrLost) // the reply came after the lease had ended
			}
		case <-w.ctx.Done():
			return
		}
	}
}

// reply is the result of one renewal request.
type reply struct {
	sent     time.Time
	extended bool
	err      error
}

// renewOnce sends one renewal. Its time limit is the end of the current lease, and not the end
// of the lease that it requests.
func (l *Lock) renewOnce(ctx context.Context, lease *lease, validUntil time.Time, replies chan<- reply) {
	limited, cancel := context.WithDeadline(ctx, validUntil)
	defer cancel()
	sent := time.Now()
	extended, err := l.extend(limited, lease)
	select {
	case replies <- reply{sent, extended, err}:
	case <-ctx.Done():
	}
}

// stop ends the watchdog, and returns ErrLost if the lock was lost before. It does not wait for a
// command that is still running: without the token in Redis, that renews nothing.
func (w *watchdog) stop() error {
	if w == nil {
		return nil
	}
	w.cancel(ErrNotHeld)
	if w.start.Stop() {
		close(w.done)
	}
	<-w.done
	if errors.Is(context.Cause(w.ctx), ErrLost) {
		return ErrLost
	}
	return nil
}

// validUntil counts the lease from before the command was sent, so that it ends here before
// it ends in Redis. One percent is reserved for clocks that run at different speeds.
func (le *lease) validUntil() time.Time { return le.sent.Add(le.ttl - le.ttl/100) }

// grant records a lease that was requested at sent, and reports whether the latest one is still
// valid. Replies can arrive in another order than the requests were sent.
func (le *lease) grant(sent time.Time) bool {
	if sent.After(le.sent) {
		le.sent = sent
	}
	return time.Now().Before(le.validUntil())
}

// ErrLost is the cause with which Context ends when the lease could not be renewed.
var ErrLost = errors.New("lock: lost, the lease could not be kept")

// notHeldContext is the Context of a Lock that is not held.
var notHeldContext = func() context.Context {
	ctx, cancel := context.WithCancelCause(context.Background())
	cancel(ErrNotHeld)
	return ctx
}()
