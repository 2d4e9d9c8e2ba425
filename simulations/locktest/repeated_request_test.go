package locktest

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
	lua "redislocklab/stage3_lua"
)

// These tests are about the manual's advice on a request that arrives twice at once, and on a read that fails.

// boxOffice sells one ticket for a request, however often that arrives. Its zero value is correct.
type boxOffice struct {
	checksBeforeLock bool // bug, unless there is a unique key: it looks for an earlier sale before it has the lock
	lacksUniqueKey   bool // bug: the database accepts a second sale for the same request
	hidesReadError   bool // bug: it returns nil after a failed read
	readsInStep      bool // the fake's read can't fail, against the advice

	sold int // the database's state
}

func (b *boxOffice) buy(ctx context.Context, client *redis.Client) error {
	if b.checksBeforeLock {
		if served, err := b.isServed(ctx); err != nil || served {
			return err
		}
	}
	lock := lua.New(client, "stock")
	if taken, err := lock.TryLock(ctx, 10*time.Second); !taken {
		return errors.Join(errInProgress, err)
	}
	defer lock.Unlock(ctx)
	if !b.checksBeforeLock {
		served, err := b.isServed(ctx)
		if err != nil && b.hidesReadError {
			return nil
		}
		if err != nil || served {
			return err
		}
	}
	return Call(ctx, "sell", func() error {
		if b.sold == 0 || b.lacksUniqueKey {
			b.sold++
		}
		return nil
	}, nil)
}

// isServed reads as Call's comment shows.
func (b *boxOffice) isServed(ctx context.Context) (bool, error) {
	if b.readsInStep {
		Step(ctx, "read the sales")
		return b.sold > 0, nil
	}
	var sold int
	err := Call(ctx, "read the sales", func() error {
		sold = b.sold
		return nil
	}, nil)
	if err != nil {
		return false, err
	}
	StepResult(ctx, sold)
	return sold > 0, nil
}

// repeatedAfter sends the same request twice, and checks the sales and the results.
func repeatedAfter(delay time.Duration, design boxOffice) func(*Run) {
	return func(run *Run) {
		office, succeeded := design, false
		for _, start := range []time.Duration{0, delay} {
			run.Process(func(ctx context.Context, client *redis.Client) {
				time.Sleep(start)
				if office.buy(ctx, client) == nil {
					succeeded = true
				}
			})
		}
		run.Wait()
		require.LessOrEqual(run, office.sold, 1, "sold twice")
		require.False(run, succeeded && office.sold == 0, "success without a sale")
	}
}

func TestSameRequestTwiceAtOnce(t *testing.T) {
	testlevel.Long(t)
	for name, design := range map[string]boxOffice{
		"a check before the lock": {checksBeforeLock: true},
		"a check under the lock":  {},
	} {
		t.Run(name, func(t *testing.T) {
			require.Empty(t, resultOf(t, repeatedAfter(0, design)).Failure, "with a unique key")

			design.lacksUniqueKey = true
			require.Contains(t, resultOf(t, repeatedAfter(0, design)).Failure, "sold twice")
			require.Empty(t, resultOf(t, repeatedAfter(time.Minute, design), retryTest...).Failure, "the retry misses it")
		})
	}
}

// The handler that the retry misses also sells twice after a late write, although no lease expires.
func TestRepeatOverlapsWithALateWrite(t *testing.T) {
	test := repeatedAfter(0, boxOffice{lacksUniqueKey: true})
	require.Empty(t, resultOf(t, test, MaxPause(time.Second)).Failure)
	require.Contains(t, resultOf(t, test, MaxPause(time.Second), Faults(1, NetworkError)).Failure, "sold twice")
}

func TestReadInCallCatchesAHiddenError(t *testing.T) {
	testlevel.Long(t)
	failure := func(design boxOffice) string {
		return resultOf(t, repeatedAfter(0, design), MaxPause(time.Second), Faults(1, NetworkError)).Failure
	}
	require.Empty(t, failure(boxOffice{}))
	require.Contains(t, failure(boxOffice{hidesReadError: true}), "success without a sale")
	require.Empty(t, failure(boxOffice{hidesReadError: true, readsInStep: true}), "a Step never fails")
}
