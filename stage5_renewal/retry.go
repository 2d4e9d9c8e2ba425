package renewal

import (
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

// maxSleep limits the delay if a wake-up is lost, for example because the waiter that received
// it has crashed.
const maxSleep = 10 * time.Second

// minFailures is how many requests in a row must fail before a waiter gives up. A single request
// can take longer than the TTL, for example on a dead connection, and the next one can still work.
const minFailures = 3

// retryPolicy decides when a waiter that is not woken sends its next request, and when it
// gives up.
type retryPolicy struct {
	lease        *leaseInfo
	retried      bool      // the latest request is not the first one
	failures     int       // how many requests have failed since Redis last found the lock held
	failingSince time.Time // when the first of them was sent
}

// afterRefusal returns the delay after a request that found the lock held. retryIn is the delay
// that lock.lua has suggested.
func (p *retryPolicy) afterRefusal(retryIn time.Duration, subscribed bool) time.Duration {
	p.retried = true
	p.failures = 0
	p.lease.lastErr.Store(nil)
	if !subscribed { // not yet, or it is not permitted: no release wakes us
		retryIn = min(retryIn, p.lease.ttl/10, time.Second)
	}
	return min(retryIn, maxSleep)
}

// afterFailure records a request that failed or whose reply came after the
// lease had expired, and reports whether the waiter should give up. Lock's
// comment has the rules. If the waiter goes on, its next request finds out
// whether Redis executed this one.
func (p *retryPolicy) afterFailure(started time.Time, err error) (giveUp bool) {
	if p.failures == 0 {
		p.failingSince = started
	}
	p.failures++
	rejected := !p.retried && errors.As(err, new(redis.Error)) && !isTemporary(err)
	exhausted := p.failures >= minFailures && time.Since(p.failingSince) >= p.lease.ttl
	p.retried = true
	p.lease.lastErr.Store(&err)
	return rejected || exhausted || errors.Is(err, redis.ErrClosed)
}

// isTemporary reports whether err is a reply that Redis gives only for a
// while, such as during a restart or a failover.
func isTemporary(err error) bool {
	return redis.IsLoadingError(err) || redis.IsReadOnlyError(err) ||
		redis.IsClusterDownError(err) || redis.IsMasterDownError(err) ||
		redis.IsNoReplicasError(err)
}

// retryDelay is the time between a failed command and its repetition.
func retryDelay(ttl time.Duration) time.Duration {
	return min(ttl/10, 100*time.Millisecond)
}
