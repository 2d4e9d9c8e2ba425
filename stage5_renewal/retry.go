package renewal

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
	lease        *leaseInfo
	retried      bool      // the latest request is not the first one
	failingSince time.Time // when the first of the latest failed requests was sent; zero after a reply
}

// afterRefusal returns the delay after a request that found the lock held. retryIn is the delay
// that lock.lua has suggested.
func (p *retryPolicy) afterRefusal(retryIn time.Duration, subscribed bool) time.Duration {
	p.retried = true
	p.failingSince = time.Time{}
	p.lease.lastErr.Store(nil)
	if !subscribed { // not yet, or it is not permitted: no release wakes us
		retryIn = min(retryIn, p.lease.ttl/10)
	}
	return min(retryIn, maxSleep)
}

// givesUp records a failed request, and reports whether the wait ends. It does if Redis rejects
// the first request, if the client is closed, or if all requests have failed for one TTL.
// Otherwise the next request finds out whether Redis executed this one.
func (p *retryPolicy) givesUp(sent time.Time, err error) bool {
	if p.failingSince.IsZero() {
		p.failingSince = sent
	}
	rejected := !p.retried && errors.As(err, new(redis.Error))
	if rejected || errors.Is(err, redis.ErrClosed) || time.Since(p.failingSince) > p.lease.ttl {
		return true
	}
	p.retried = true
	p.lease.lastErr.Store(&err)
	return false
}

// retryDelay is the time between a failed command and its repetition.
func retryDelay(ttl time.Duration) time.Duration {
	return min(ttl/10, 100*time.Millisecond)
}
