package blocking

import (
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

// maxSleep bounds the delay when a wake-up is lost, for example because the
// waiter that received it crashed.
const maxSleep = 10 * time.Second

// minFailures is the number of consecutive requests that must fail before a
// waiter gives up. A single request can take longer than the TTL, for example
// on a dead connection, even though the next one would succeed.
const minFailures = 3

// A retryPolicy decides when a waiter sends its next request if nothing wakes
// it, and when it gives up.
type retryPolicy struct {
	lease        *leaseInfo
	retried      bool      // whether an earlier request was sent
	failures     int       // failed requests since the last refusal
	failingSince time.Time // when the first of those was sent
}

// afterRefusal returns how long to sleep after a request found the lock held.
// retryIn is the delay that lock.lua suggested.
func (p *retryPolicy) afterRefusal(retryIn time.Duration, subscribed bool) time.Duration {
	p.retried = true
	p.failures = 0
	p.lease.lastErr.Store(nil)
	if !subscribed { // no release can wake us (yet), so poll
		retryIn = min(retryIn, p.lease.ttl/10, time.Second)
	}
	return min(retryIn, maxSleep)
}

// afterFailure records a request that failed or whose reply arrived after the
// lease had expired. It reports whether the waiter should give up, following
// the rules documented on Lock. If the waiter continues, its next request
// reveals whether Redis executed this one.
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

// isTemporary reports whether err is a transient Redis error, such as those
// returned during a restart or a failover.
func isTemporary(err error) bool {
	return redis.IsLoadingError(err) || redis.IsReadOnlyError(err) ||
		redis.IsClusterDownError(err) || redis.IsMasterDownError(err) ||
		redis.IsNoReplicasError(err)
}

// retryDelay returns how long to wait before retrying a failed command.
func retryDelay(ttl time.Duration) time.Duration {
	return min(ttl/10, 100*time.Millisecond)
}
