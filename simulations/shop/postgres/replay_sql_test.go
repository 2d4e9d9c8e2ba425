//go:build unix

package postgres

import (
	"context"
	"errors"
	"fmt"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/shop"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

// These results are worded as in the model's trace.
const (
	rejected    = "rejected"
	waitsForRow = "waits for the row"
)

// executeStatement sends the statement of an event, unless it has waited for a row. It returns the result, or
// waitsForRow if PostgreSQL reports that another transaction blocks it.
func (r *realRun) executeStatement(e trace.Event) string {
	const blockers = "SELECT unnest(pg_blocking_pids(pid)) FROM pg_stat_activity WHERE application_name = $1"
	p := r.actor(e)
	s := p.waiting
	if s == nil {
		s = r.awaitStep(e, e.Call)
		s.proceed <- nil
	}
	r.await("the result of "+e.Call, func() bool {
		return len(s.result) > 0 || len(pgtest.Column[int](r.t, r.pool, blockers, p.application)) > 0
	})
	if len(s.result) == 0 {
		p.waiting = s
		return waitsForRow
	}
	p.waiting = nil
	result := <-s.result
	if e.Call == "commit" && result == "" {
		return r.committed()
	}
	return result
}

// committed describes the data as the model does after a commit.
func (r *realRun) committed() string {
	return fmt.Sprintf("stock %d, sold %d", r.stock(), len(r.tickets()))
}

// steppedDB makes each call of a real database a step, and describes it in the words of the model.
type steppedDB struct {
	*steppedTx
	db shop.GuardedDB
}

type steppedTx struct {
	p     *process
	tx    shop.GuardedTx
	wrote bool
}

func newSteppedDB(p *process, db shop.GuardedDB) steppedDB {
	return steppedDB{&steppedTx{p: p, tx: db}, db}
}

// Transaction ends with a step only if it has written, as in the model.
func (d steppedDB) Transaction(ctx context.Context, work func(shop.GuardedTx) error) error {
	var end *step
	var workErr error
	err := d.db.Transaction(d.p.alive, func(tx shop.GuardedTx) (err error) {
		stepped := &steppedTx{p: d.p, tx: tx}
		if workErr = work(stepped); workErr == nil {
			workErr = ctx.Err()
		}
		switch {
		case !stepped.wrote:
		case workErr != nil:
			end, _ = d.p.hold(d.p.alive, "roll back")
		default:
			end, err = d.p.hold(d.p.alive, "commit")
			return err
		}
		return workErr
	})
	switch {
	case end == nil:
	case err != workErr:
		end.result <- err.Error()
	default:
		end.result <- ""
	}
	return err
}

// read runs a query as a step.
func (s *steppedTx) read(ctx context.Context, description string, query func(context.Context) (any, error)) error {
	step, err := s.p.hold(ctx, description)
	if err != nil {
		return err
	}
	result, err := query(s.p.alive)
	if err != nil {
		result = err
	}
	step.result <- fmt.Sprint(result)
	return err
}

// write runs a statement as a step, and reports whether its condition was met.
func (s *steppedTx) write(ctx context.Context, description string, statement func(context.Context) (any, bool, error)) (ok bool, err error) {
	err = s.read(ctx, description, func(ctx context.Context) (result any, err error) {
		if result, ok, err = statement(ctx); !ok {
			return rejected, err
		}
		s.wrote = true
		return result, err
	})
	return ok, err
}

func (s *steppedTx) Stock(ctx context.Context) (stock int, err error) {
	err = s.read(ctx, "read the stock", func(ctx context.Context) (any, error) {
		stock, err = s.tx.Stock(ctx)
		return stock, err
	})
	return stock, err
}

func (s *steppedTx) StockWithVersion(ctx context.Context) (stock int, version int64, err error) {
	err = s.read(ctx, "read the stock", func(ctx context.Context) (any, error) {
		stock, version, err = s.tx.StockWithVersion(ctx)
		return fmt.Sprintf("%d, version %d", stock, version), err
	})
	return stock, version, err
}

func (s *steppedTx) HasTicket(ctx context.Context, buyer string) (has bool, err error) {
	err = s.read(ctx, "check if "+buyer+" has a ticket", func(ctx context.Context) (any, error) {
		has, err = s.tx.HasTicket(ctx, buyer)
		return has, err
	})
	return has, err
}

func (s *steppedTx) AddTicket(ctx context.Context, buyer string) error {
	ok, err := s.write(ctx, "add a ticket for "+buyer, func(ctx context.Context) (any, bool, error) {
		err := s.tx.AddTicket(ctx, buyer)
		if errors.Is(err, shop.ErrHasTicket) {
			return "", false, nil
		}
		return "", true, err
	})
	if err == nil && !ok {
		return shop.ErrHasTicket
	}
	return err
}

func (s *steppedTx) SetStock(ctx context.Context, stock int) error {
	_, err := s.write(ctx, fmt.Sprint("set the stock to ", stock), func(ctx context.Context) (any, bool, error) {
		return "", true, s.tx.SetStock(ctx, stock)
	})
	return err
}

func (s *steppedTx) DecrementStock(ctx context.Context) (bool, error) {
	return s.write(ctx, "decrement stock if positive", func(ctx context.Context) (any, bool, error) {
		if ok, err := s.tx.DecrementStock(ctx); !ok {
			return "", false, err
		}
		stock, err := s.tx.Stock(ctx) // the trace shows what is left
		return stock, true, err
	})
}

func (s *steppedTx) SetStockIfVersion(ctx context.Context, stock int, version int64) (bool, error) {
	description := fmt.Sprintf("set the stock to %d if version %d", stock, version)
	return s.write(ctx, description, func(ctx context.Context) (any, bool, error) {
		ok, err := s.tx.SetStockIfVersion(ctx, stock, version)
		return "", ok, err
	})
}

func (s *steppedTx) StockWithToken(ctx context.Context, token int64) (stock int, ok bool, err error) {
	ok, err = s.write(ctx, fmt.Sprint("read the stock with token ", token), func(ctx context.Context) (any, bool, error) {
		stock, ok, err = s.tx.StockWithToken(ctx, token)
		return stock, ok, err
	})
	return stock, ok, err
}

func (s *steppedTx) SetStockWithToken(ctx context.Context, stock int, token int64) (bool, error) {
	description := fmt.Sprintf("set the stock to %d with token %d", stock, token)
	return s.write(ctx, description, func(ctx context.Context) (any, bool, error) {
		ok, err := s.tx.SetStockWithToken(ctx, stock, token)
		return "", ok, err
	})
}
