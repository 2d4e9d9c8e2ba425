package blocking

import (
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

// maxSleep limits the delay if a wake-up is lost, for example because the waiter that received
// it has crashed.
const maxSleep = 10 * time.Second

// retryPolicy decides when a waiter that is not woken sends its next request, and when it
// gives up.
type retryPolicy struct {
	lease        *lease
	requests     int
	failingSince time.Time // when the first of the latest failed requests was sent; zero after a reply
}

// next returns when the next request is due, or the error that ends the wait. The arguments
// describe the last request. The delay counts from sent, because the process can be paused
// before it reads the reply.
func (p *retryPolicy) next(sent time.Time, queued bool, left time.Duration, err error) (due time.Time, _ error) {
	p.requests++
	if err != nil {
		return p.afterFailure(sent, err)
	}
	p.failingSince = time.Time{}
	p.lease.lastErr.Store(nil)
	if !queued { // not subscribed yet, or not permitted to subscribe: no release wakes us
		left = min(left, p.lease.ttl/10)
	}
	return sent.Add(min(left, maxSleep)), nil
}

// afterFailure tries again soon: the next request finds out whether Redis executed this one.
// It gives up if Redis rejects the first request, if the client is closed, or if all requests
// have failed for one TTL.
func (p *retryPolicy) afterFailure(sent time.Time, err error) (due time.Time, _ error) {
	if p.failingSince.IsZero() {
		p.failingSince = sent
	}
	rejected := p.requests == 1 && errors.As(err, new(redis.Error))
	if rejected || errors.Is(err, redis.ErrClosed) || time.Since(p.failingSince) > p.lease.ttl {
		return time.Time{}, err
	}
	p.lease.lastErr.Store(&err)
	return sent.Add(retryDelay(p.lease.ttl)), nil
}

// retryDelay is the time between a failed command and its repetition.
func retryDelay(ttl time.Duration) time.Duration {
	return min(ttl/10, 100*time.Millisecond)
}
