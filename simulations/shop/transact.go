package shop

import (
	"context"
	"errors"
	"fmt"
)

// Transact runs work in a transaction. The end of ctx stops everything but
// the commit. A driver that is interrupted there returns at once, while the
// database still commits: the caller would unlock too early, and the next
// holder would read the old stock. If ctx stops the transaction, the error
// has both ctx.Err() and its cause, such as the loss of a lock.
//
// If the connection breaks during the commit, that happens all the same. So
// an error does not mean that nothing was stored. And a commit that hangs
// ends only with its connection, not with PostgreSQL's statement_timeout.
// Until then, a watchdog keeps the caller's lock.
func Transact[T any](ctx context.Context, db Transactor[T], work func(tx T) error) error {
	txCtx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	detach := context.AfterFunc(ctx, cancel)
	defer detach()

	err := db.Transaction(txCtx, func(tx T) error {
		if err := work(tx); err != nil {
			return err
		}
		detach() // from here on, the end of ctx no longer ends txCtx
		return ctx.Err()
	})
	stopped := txCtx.Err() != nil || errors.Is(err, ctx.Err())
	if err != nil && stopped {
		return errWithCause(ctx) // unlike txCtx, it tells a deadline from a cancellation
	}
	return err
}

// errWithCause returns the error of a context that has ended, and adds its cause if that says more.
func errWithCause(ctx context.Context) error {
	if cause := context.Cause(ctx); cause != ctx.Err() {
		return fmt.Errorf("%w: %w", ctx.Err(), cause)
	}
	return ctx.Err()
}

// Transactor is a database with transactions of type T, such as DB and GuardedDB.
type Transactor[T any] interface {
	Transaction(ctx context.Context, work func(tx T) error) error
}
