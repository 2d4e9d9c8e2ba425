package shopcheck

import (
	"context"
	"reflect"
	"time"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/shop"
)

func (s session) Stock(ctx context.Context) (stock int, err error) {
	_, err = s.execute(ctx, statement{description: i18n.Text(readStep), apply: func(tx *transaction) any {
		stock = s.db.rowIn(tx).stock
		return stock
	}})
	return stock, err
}

func (s session) StockWithVersion(ctx context.Context) (int, int64, error) {
	var row stockRow
	_, err := s.execute(ctx, statement{description: i18n.Text(readStep), apply: func(tx *transaction) any {
		row = s.db.rowIn(tx)
		return i18n.Sprintf("%d, version %d", row.stock, row.version)
	}})
	return row.stock, row.version, err
}

func (s session) HasTicket(ctx context.Context, buyer string) (has bool, err error) {
	_, err = s.execute(ctx, statement{description: i18n.Sprintf("check if %s has a ticket", buyer), apply: func(tx *transaction) any {
		has = s.db.hasTicket(tx, buyer)
		return has
	}})
	return has, err
}

func (s session) AddTicket(ctx context.Context, buyer string) error {
	s.workSlowly(ctx)
	st := statement{description: i18n.Sprintf("add a ticket for %s", buyer), writes: true, apply: func(tx *transaction) any {
		tx.tickets = append(tx.tickets, buyer)
		return nil
	}}
	if s.db.uniqueKey {
		st.row = "ticket of " + buyer
		st.condition = func(tx *transaction) bool { return !s.db.hasTicket(tx, buyer) }
	}
	ok, err := s.execute(ctx, st)
	if err == nil && !ok {
		return shop.ErrHasTicket
	}
	return err
}

// update changes the stock row if it meets the condition. change returns the result for the timeline, or nil.
func (s session) update(ctx context.Context, description string, condition func(stockRow) bool, change func(*stockRow) any) (bool, error) {
	return s.execute(ctx, statement{
		description: description,
		writes:      true,
		row:         "stock",
		condition:   func(tx *transaction) bool { return condition(s.db.rowIn(tx)) },
		apply: func(tx *transaction) any {
			tx.row = new(s.db.rowIn(tx))
			return change(tx.row)
		},
	})
}

func (s session) SetStock(ctx context.Context, stock int) error {
	s.workSlowly(ctx)
	always := func(stockRow) bool { return true }
	_, err := s.update(ctx, i18n.Sprintf("set the stock to %d", stock), always, func(row *stockRow) any {
		row.stock = stock
		return nil
	})
	return err
}

func (s session) DecrementStock(ctx context.Context) (bool, error) {
	s.workSlowly(ctx)
	left := func(row stockRow) bool { return row.stock > 0 }
	return s.update(ctx, i18n.Text("decrement stock if positive"), left, func(row *stockRow) any {
		row.stock--
		return row.stock
	})
}

func (s session) SetStockIfVersion(ctx context.Context, stock int, version int64) (bool, error) {
	s.workSlowly(ctx)
	unchanged := func(row stockRow) bool { return row.version == version }
	return s.update(ctx, i18n.Sprintf("set the stock to %d if version %d", stock, version), unchanged, func(row *stockRow) any {
		row.stock = stock
		row.version++
		return nil
	})
}

func accepts(token int64) func(stockRow) bool {
	return func(row stockRow) bool { return row.token <= token }
}

func (s session) StockWithToken(ctx context.Context, token int64) (stock int, ok bool, err error) {
	ok, err = s.update(ctx, i18n.Sprintf("read the stock with token %d", token), accepts(token), func(row *stockRow) any {
		row.token = token
		stock = row.stock
		return stock
	})
	return stock, ok, err
}

func (s session) SetStockWithToken(ctx context.Context, stock int, token int64) (bool, error) {
	s.workSlowly(ctx)
	return s.update(ctx, i18n.Sprintf("set the stock to %d with token %d", stock, token), accepts(token), func(row *stockRow) any {
		row.stock, row.token = stock, token
		return nil
	})
}

// workSlowly spends the time of Request.Works before the first write of a process.
func (s session) workSlowly(ctx context.Context) {
	if delay := *s.delay; delay > 0 {
		*s.delay = 0
		appcheck.Step(ctx, WorkStep(delay))
		time.Sleep(delay)
	}
}

// WorkStep describes the step with which a process begins its slow work.
func WorkStep(d time.Duration) string { return i18n.Sprintf("work for %s", trace.Seconds(d)) }

const readStep, commitStep = "read the stock", "commit"

// SellsTwice selects the events of a run that show how a pause has led to a second sale: the pause, each process's last read
// of the stock, the paused process's first write, and the commits.
func SellsTwice(run trace.Trace) func(trace.Event) bool {
	lastReads, firstWrites, paused := map[string]trace.Event{}, map[string]trace.Event{}, ""
	for _, e := range run {
		_, hasWritten := firstWrites[e.Actor]
		switch {
		case e.Kind == trace.Stopped:
			paused = e.Actor
		case e.Kind != trace.Stepped:
		case e.Call == i18n.Text(readStep):
			lastReads[e.Actor] = e
		case e.Command.Reply.Text == "" && !hasWritten: // a write has no result
			firstWrites[e.Actor] = e
		}
	}
	return func(e trace.Event) bool {
		return e.Kind == trace.Stopped || e.Call == i18n.Text(commitStep) ||
			reflect.DeepEqual(e, lastReads[e.Actor]) || reflect.DeepEqual(e, firstWrites[paused])
	}
}

// Plain hides the conditional writes of a database, also from a type assertion.
func Plain(db shop.GuardedDB) shop.DB { return plainDB{db, db} }

type plainDB struct {
	shop.Tx
	guarded shop.GuardedDB
}

func (p plainDB) Transaction(ctx context.Context, work func(shop.Tx) error) error {
	return p.guarded.Transaction(ctx, func(tx shop.GuardedTx) error { return work(struct{ shop.Tx }{tx}) })
}
