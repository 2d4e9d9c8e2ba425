package shop

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// slowDB needs a second to begin, and a second to commit. Like a driver, it returns when the context ends.
type slowDB struct{ committed *bool }

func (db slowDB) Transaction(ctx context.Context, work func(struct{}) error) error {
	if err := takeASecond(ctx); err != nil {
		return err
	}
	if err := work(struct{}{}); err != nil {
		return err
	}
	*db.committed = true
	return takeASecond(ctx)
}

func takeASecond(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(time.Second):
		return nil
	}
}

func TestDeadlineStopsEverythingButTheCommit(t *testing.T) {
	const ms = time.Millisecond
	for name, test := range map[string]struct {
		deadline, returns time.Duration
		want              error
	}{
		"begin":             {500 * ms, 500 * ms, context.DeadlineExceeded},
		"statement":         {1500 * ms, 1500 * ms, context.DeadlineExceeded},
		"before the commit": {2500 * ms, 3000 * ms, context.DeadlineExceeded},
		"commit":            {3500 * ms, 4000 * ms, nil},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), test.deadline)
			defer cancel()
			start, committed := time.Now(), false
			err := Transact(ctx, slowDB{&committed}, func(struct{}) error {
				if err := takeASecond(ctx); err != nil {
					return err
				}
				time.Sleep(time.Second)
				return nil
			})
			require.Equal(t, test.want, err, name)
			require.Equal(t, test.want == nil, committed, name)
			require.Equal(t, test.returns, time.Since(start), name)
		})
	}
}

func TestTransactReturnsTheErrorOfItsWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		committed, failure := false, errors.New("no")
		require.Equal(t, failure, Transact(t.Context(), slowDB{&committed}, func(struct{}) error { return failure }))
		require.False(t, committed)
	})
}

func TestTransactPassesOnTheCause(t *testing.T) {
	for name, result := range map[string]func(context.Context) error{
		"the work notices the end": context.Context.Err,
		"the work succeeds":        func(context.Context) error { return nil },
	} {
		synctest.Test(t, func(t *testing.T) {
			committed, cause := false, errors.New("the cause")
			ctx, cancel := context.WithCancelCause(t.Context())
			err := Transact(ctx, slowDB{&committed}, func(struct{}) error {
				cancel(cause)
				return result(ctx)
			})
			require.ErrorIs(t, err, context.Canceled, name)
			require.ErrorIs(t, err, cause, name)
			require.False(t, committed, name)
		})
	}
}
