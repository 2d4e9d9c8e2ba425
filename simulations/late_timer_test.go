package simulations_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond/fenced"
	"redislocklab/simulations/beyond/quorum"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/locks"
	renewal "redislocklab/stage5_renewal"
)

// These tests check that a holder's context doesn't outlive its lease, whether
// or not the timer that cancels it is on time.

// A holder is one way to get a context that is tied to a lease.
type holder struct {
	name    string
	errLost error
	new     func(redis.UniversalClient) renewingLock // nil for WithLock
}

type renewingLock interface {
	locks.Locker
	locks.LossNotifier
}

var (
	lockHolders = []holder{
		{"stage5", renewal.ErrLost, func(c redis.UniversalClient) renewingLock { return renewal.New(c, "order") }},
		{"fenced", fenced.ErrLost, func(c redis.UniversalClient) renewingLock { return fenced.New(c, "order") }},
		{"quorum", quorum.ErrLost, func(c redis.UniversalClient) renewingLock {
			return quorum.New([]redis.UniversalClient{c}, "order")
		}},
	}
	holders = append(lockHolders, holder{name: "WithLock", errLost: renewal.ErrLost})
)

// hold calls work with the holder's context and returns the result of the release.
func (h holder) hold(t *testing.T, ctx context.Context, client redis.UniversalClient, ttl time.Duration, work func(context.Context)) error {
	if h.new == nil {
		return renewal.WithLock(ctx, client, "order", ttl, 0, func(ctx context.Context) error {
			work(ctx)
			return nil
		})
	}
	lock := h.new(client)
	taken, err := lock.TryLock(ctx, ttl)
	require.NoError(t, err)
	require.True(t, taken)
	work(lock.Context())
	return lock.Unlock(ctx)
}

// longLease is so long that none of a lock's real timers fires during a test.
const longLease = 100 * time.Hour

// connectInRealTime returns a client for use outside a bubble.
func connectInRealTime(t *testing.T) redis.UniversalClient {
	server := embedded.New()
	t.Cleanup(server.Close)
	client := server.Connect()
	t.Cleanup(func() { _ = client.Close() })
	return client
}

// withClockAhead calls f in a bubble whose clock is ahead of the real one. Timers
// that were started outside keep to the real clock, so they are late for f, just
// as they are for a process that resumes after a pause.
func withClockAhead(t *testing.T, ahead time.Duration, f func(*testing.T)) {
	then := time.Now().Add(ahead)
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(then))
		f(t)
	})
}

func isDone(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return true
	default:
		return false
	}
}

// lossChecks are the ways in which work asks whether it must stop. Each returns the cause, or nil.
var lossChecks = map[string]func(context.Context) error{
	"Err": func(ctx context.Context) error {
		if ctx.Err() == context.Canceled {
			return context.Cause(ctx)
		}
		return nil
	},
	"Done": func(ctx context.Context) error {
		if isDone(ctx) {
			return context.Cause(ctx)
		}
		return nil
	},
	"a new child": func(ctx context.Context) error {
		child, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		return context.Cause(child)
	},
}

func TestContextReadsTheClock(t *testing.T) {
	for _, h := range holders {
		for how, check := range lossChecks {
			t.Run(h.name+"/"+how, func(t *testing.T) {
				err := h.hold(t, t.Context(), connectInRealTime(t), longLease, func(ctx context.Context) {
					ctx.Done() // a channel that is made in a bubble can't be used outside
					withClockAhead(t, longLease*98/100, func(t *testing.T) { require.NoError(t, check(ctx)) })
					withClockAhead(t, longLease*99/100, func(t *testing.T) { require.Same(t, h.errLost, check(ctx)) })
				})
				require.ErrorIs(t, err, h.errLost)
			})
		}
	}
}

// nest calls work inside depth calls of WithLock, whose leases outlast longLease.
func nest(ctx context.Context, client redis.UniversalClient, depth int, work func(context.Context) error) error {
	if depth == 0 {
		return work(ctx)
	}
	return renewal.WithLock(ctx, client, fmt.Sprint("inner", depth), 2*longLease, 0, func(ctx context.Context) error {
		return nest(ctx, client, depth-1, work)
	})
}

func TestNestedWithLockReadsTheOuterLease(t *testing.T) {
	for _, h := range holders {
		for how, check := range lossChecks {
			for _, depth := range []int{1, 3} {
				t.Run(fmt.Sprintf("%s/%s/depth %d", h.name, how, depth), func(t *testing.T) {
					work := func(ctx context.Context) error {
						ctx.Done() // a channel that is made in a bubble can't be used outside
						withClockAhead(t, longLease*98/100, func(t *testing.T) { require.NoError(t, check(ctx)) })
						withClockAhead(t, longLease*99/100, func(t *testing.T) { require.Same(t, h.errLost, check(ctx)) })
						return nil
					}
					client := connectInRealTime(t)
					err := h.hold(t, t.Context(), client, longLease, func(ctx context.Context) {
						require.NoError(t, nest(ctx, client, depth, work), "the inner locks were not lost")
					})
					require.ErrorIs(t, err, h.errLost)
				})
			}
		}
	}
}

// An expiringContext lets a test stop at the moment when a context already
// reports that its deadline has passed, but hasn't cancelled its children yet.
type expiringContext struct {
	context.Context
	expired atomic.Bool
}

func (c *expiringContext) Err() error {
	if c.expired.Load() {
		return context.DeadlineExceeded
	}
	return c.Context.Err()
}

func TestWithLockKeepsTheCallersDeadline(t *testing.T) {
	for _, depth := range []int{1, 2, 3} {
		t.Run(fmt.Sprint("depth ", depth), func(t *testing.T) {
			embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
				ctx, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				caller := &expiringContext{Context: ctx}
				err := nest(caller, connect(), depth, func(ctx context.Context) error {
					caller.expired.Store(true)
					<-ctx.Done()
					require.Equal(t, context.DeadlineExceeded, context.Cause(ctx))
					return ctx.Err()
				})
				require.Equal(t, context.DeadlineExceeded, err)
			})
		})
	}
}

// The work never checks its context, so Unlock is the first to read the clock.
func TestUnlockReadsTheClock(t *testing.T) {
	for _, h := range lockHolders {
		t.Run(h.name, func(t *testing.T) {
			client := connectInRealTime(t)
			lock, wire := h.new(client), contract.NewWire(t, client)
			require.True(t, contract.Takes(t, lock, longLease))
			wire.Cut() // keeps the client's connections out of the bubble
			withClockAhead(t, longLease, func(t *testing.T) { require.ErrorIs(t, lock.Unlock(t.Context()), h.errLost) })
			require.Same(t, h.errLost, context.Cause(lock.Context()))
			wire.Mend()
			require.Same(t, h.errLost, lock.Unlock(t.Context()))
		})
	}
}

func TestReleaseInTimeNeverBecomesALoss(t *testing.T) {
	for _, h := range holders {
		t.Run(h.name, func(t *testing.T) {
			var held context.Context
			require.NoError(t, h.hold(t, t.Context(), connectInRealTime(t), longLease, func(ctx context.Context) { held = ctx }))
			withClockAhead(t, longLease, func(t *testing.T) {
				require.Error(t, held.Err())
				require.NotErrorIs(t, context.Cause(held), h.errLost)
			})
		})
	}
}

// Nothing checks the context when the lease expires, so only the timer can wake the work.
func TestTimerWakesWaitingWork(t *testing.T) {
	const ttl = time.Second
	for _, h := range holders {
		t.Run(h.name, func(t *testing.T) {
			embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
				client := connect()
				wire, acquired := contract.NewWire(t, client), time.Now()
				err := h.hold(t, t.Context(), client, ttl, func(ctx context.Context) {
					wire.Cut()
					child, cancel := context.WithTimeout(ctx, 2*ttl)
					defer cancel()
					select {
					case <-ctx.Done():
					case <-time.After(2 * ttl):
					}
					<-child.Done()
					require.LessOrEqual(t, time.Since(acquired), ttl-ttl/100)
					require.Same(t, h.errLost, context.Cause(child))
					wire.Mend()
				})
				require.ErrorIs(t, err, h.errLost)
			})
		})
	}
}

func TestHolderContextIsAnOrdinaryContext(t *testing.T) {
	type key struct{}
	for _, h := range holders {
		t.Run(h.name, func(t *testing.T) {
			ctx := context.WithValue(t.Context(), key{}, "value")
			require.NoError(t, h.hold(t, ctx, connectInRealTime(t), longLease, func(ctx context.Context) {
				require.Equal(t, "value", ctx.Value(key{}))
				require.True(t, map[context.Context]bool{ctx: true}[ctx], "it is comparable")

				// A bubble fails if it ends with a goroutine left, such as one that watches the parent.
				ctx.Done()
				synctest.Test(t, func(*testing.T) { context.AfterFunc(ctx, func() {}) })
			}))
		})
	}
}
