package simulations_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	renewal "redislocklab/stage5_renewal"
)

// These tests check how WithLock's context treats the context that the caller passed in.

// A frameworkContext forwards its methods to a context that a handler can
// replace, as a web framework's does. It also counts the calls, because a real
// one may need a mutex or be reused for the next request.
type frameworkContext struct {
	request context.Context
	calls   atomic.Int64
}

func (c *frameworkContext) forward() context.Context {
	if c.calls.Add(1) > 1000 {
		panic("the contexts call each other endlessly")
	}
	return c.request
}

func (c *frameworkContext) Deadline() (time.Time, bool) { return c.forward().Deadline() }
func (c *frameworkContext) Done() <-chan struct{}       { return c.forward().Done() }
func (c *frameworkContext) Err() error                  { return c.forward().Err() }
func (c *frameworkContext) Value(key any) any           { return c.forward().Value(key) }

func TestWithLockContextDoesNotCallItsParent(t *testing.T) {
	for state, test := range map[string]struct {
		elapsed time.Duration
		cancels bool
		cause   error
	}{
		"held":      {},
		"lost":      {elapsed: longLease, cause: renewal.ErrLost},
		"cancelled": {cancels: true, cause: context.Canceled},
	} {
		for _, method := range []string{"Err", "Done"} {
			t.Run(state+"/"+method, func(t *testing.T) {
				request, cancel := context.WithCancel(t.Context())
				defer cancel()
				parent := &frameworkContext{request: request}
				var workCtx context.Context
				check := func(t *testing.T) error {
					before := parent.calls.Load()
					cause := lossChecks[method](workCtx)
					require.Equal(t, before, parent.calls.Load(), "calls of the parent")
					return cause
				}
				err := renewal.WithLock(parent, connectInRealTime(t), "order", longLease, 0, func(ctx context.Context) error {
					workCtx = ctx
					ctx.Done() // a channel that is made in a bubble can't be used outside
					if test.cancels {
						cancel()
					}
					withClockAhead(t, test.elapsed, func(t *testing.T) { require.Equal(t, test.cause, check(t)) })
					return context.Cause(ctx)
				})
				require.ErrorIs(t, err, test.cause)
				require.Error(t, check(t), "after WithLock has returned")
			})
		}
	}
}

// A middleware stores the work's context in the parent, so each refers to the other.
func TestParentMayForwardToWithLockContext(t *testing.T) {
	for _, method := range []string{"Err", "Done"} {
		t.Run(method, func(t *testing.T) {
			check, parent := lossChecks[method], &frameworkContext{request: t.Context()}
			err := renewal.WithLock(parent, connectInRealTime(t), "order", longLease, 0, func(ctx context.Context) error {
				parent.request = ctx
				require.False(t, isDone(parent))
				require.NoError(t, parent.Err())
				withClockAhead(t, longLease, func(t *testing.T) { require.Same(t, renewal.ErrLost, check(parent)) })
				return nil
			})
			require.ErrorIs(t, err, renewal.ErrLost)
		})
	}
}

// derivations are the contexts that can lie between two nested locks.
var derivations = map[string]func(context.Context) (context.Context, func()){
	"WithTimeout": func(ctx context.Context) (context.Context, func()) {
		return context.WithTimeout(ctx, 2*longLease)
	},
	"WithCancelCause, as in errgroup": func(ctx context.Context) (context.Context, func()) {
		ctx, cancel := context.WithCancelCause(ctx)
		return ctx, func() { cancel(nil) }
	},
	"a framework": func(ctx context.Context) (context.Context, func()) {
		return &frameworkContext{request: ctx}, func() {}
	},
}

func TestNestedWithLockReadsTheOuterLeaseThroughOtherContexts(t *testing.T) {
	for _, h := range holders {
		for between, derive := range derivations {
			for how, check := range lossChecks {
				t.Run(h.name+"/"+between+"/"+how, func(t *testing.T) {
					work := func(ctx context.Context) error {
						require.False(t, isDone(ctx))
						withClockAhead(t, longLease, func(t *testing.T) { require.Same(t, h.errLost, check(ctx)) })
						return nil
					}
					client := connectInRealTime(t)
					err := h.hold(t, t.Context(), client, longLease, func(outer context.Context) {
						ctx, cancel := derive(outer)
						defer cancel()
						require.NoError(t, nest(ctx, client, 2, work), "the inner locks were not lost")
					})
					require.ErrorIs(t, err, h.errLost)
				})
			}
		}
	}
}

func TestLockBehindWithoutCancelSurvivesTheOuterOne(t *testing.T) {
	for _, h := range holders {
		for how, check := range lossChecks {
			t.Run(h.name+"/"+how, func(t *testing.T) {
				client := connectInRealTime(t)
				err := h.hold(t, t.Context(), client, longLease, func(outer context.Context) {
					require.NoError(t, nest(context.WithoutCancel(outer), client, 1, func(inner context.Context) error {
						require.False(t, isDone(inner))
						withClockAhead(t, longLease, func(t *testing.T) {
							require.NoError(t, check(inner))
							require.Same(t, h.errLost, check(outer))
						})
						return check(inner)
					}))
				})
				require.ErrorIs(t, err, h.errLost)
			})
		}
	}
}
