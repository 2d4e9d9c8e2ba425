package shopcheck

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/shop"
)

// database is the model of the shop's database: the committed data, and the row locks.
type database struct {
	mu          sync.Mutex // not held during a step
	row         stockRow
	tickets     []string // their buyers
	uniqueKey   bool
	commitsFail bool
	locks       map[string]*transaction // by row

	open   map[string]*transaction // by process, while the transaction's work runs
	strays []strayWrite

	pausedWrite atomic.Bool // a process was paused just before a write or a commit
	rejected    bool        // a statement's condition was not met
}

type stockRow struct {
	stock          int
	version, token int64
}

// transaction has the writes that other processes cannot see yet.
type transaction struct {
	row       *stockRow // nil: not changed
	tickets   []string
	ended     chan struct{}
	committed bool
}

func newTransaction() *transaction { return &transaction{ended: make(chan struct{})} }

func (tx *transaction) hasEnded() bool {
	select {
	case <-tx.ended:
		return true
	default:
		return false
	}
}

var errEnded = errors.New("the transaction has ended")

// end commits or rolls back, unless the transaction has ended, and describes the data. The caller holds the mutex.
func (d *database) end(tx *transaction, commit bool) string {
	if tx.hasEnded() {
		return ""
	}
	if commit {
		if tx.row != nil {
			d.row = *tx.row
		}
		d.tickets = append(d.tickets, tx.tickets...)
	}
	maps.DeleteFunc(d.locks, func(_ string, owner *transaction) bool { return owner == tx })
	tx.committed = commit
	close(tx.ended)
	return i18n.Sprintf("stock %d, sold %d", d.row.stock, len(d.tickets))
}

// session is the shop.GuardedDB of one process, or one of its transactions.
type session struct {
	db      *database
	process string         // "A"
	tx      *transaction   // nil: each statement is a transaction
	delay   *time.Duration // of the next write of the process
}

func (s session) Transaction(ctx context.Context, work func(shop.GuardedTx) error) error {
	s.tx = newTransaction()
	end := func(commit bool) string {
		s.db.mu.Lock()
		defer s.db.mu.Unlock()
		return s.db.end(s.tx, commit)
	}
	appcheck.OnCrash(ctx, func() { end(false) })
	rollBack := true
	defer func() {
		if rollBack {
			end(false)
		}
	}()
	s.setOpen(s.tx)
	err := work(struct{ shop.GuardedTx }{s})
	s.setOpen(nil)
	if err == nil {
		err = ctx.Err()
	}
	switch {
	case s.tx.row == nil && s.tx.tickets == nil: // no other process can notice its end
		end(err == nil)
	case err != nil:
		appcheck.Step(ctx, i18n.Text("roll back"))
	default:
		rollBack = false // a late commit keeps its rows locked
		ready := time.Now()
		err = s.send(ctx, i18n.Text(commitStep), true, func() { appcheck.StepResult(ctx, end(true)) }, func() { end(false) })
		s.db.notePause(ready)
	}
	return err
}

// send takes one step, which has the effect. If it commits, and commits can fail, it may return an error instead: after
// the effect, before it, or after abort.
func (s session) send(ctx context.Context, description string, commits bool, effect, abort func()) error {
	if commits && s.db.commitsFail {
		return appcheck.Call(ctx, description, func() error { effect(); return nil }, abort)
	}
	appcheck.Step(ctx, description)
	effect()
	return nil
}

// notePause records a pause if time has passed since a write or a commit was ready to be sent. The step itself takes none.
func (d *database) notePause(ready time.Time) {
	if time.Since(ready) > 0 {
		d.pausedWrite.Store(true)
	}
}

// statement is one read or write.
type statement struct {
	description string
	writes      bool
	row         string                  // that it locks; "": none
	condition   func(*transaction) bool // nil: none
	apply       func(*transaction) (result any)
}

// execute takes one step, and another one after each wait for a row. It reports whether the condition was met. Like a
// real client, it checks the context before it sends the statement, and can be paused after that.
func (s session) execute(ctx context.Context, st statement) (ok bool, err error) {
	if s.tx != nil && s.tx.hasEnded() {
		return false, errEnded
	}
	for ctx.Err() == nil {
		var met bool
		var blocker *transaction
		ready := time.Now()
		err := s.send(ctx, st.description, st.writes && s.tx == nil, func() {
			var result any
			result, met, blocker = s.try(st)
			if result != nil {
				appcheck.StepResult(ctx, fmt.Sprint(result))
			}
		}, nil)
		if err != nil {
			return false, err
		}
		if st.writes {
			s.db.notePause(ready)
		}
		if blocker == nil {
			return met, nil
		}
		select {
		case <-blocker.ended:
		case <-ctx.Done():
		}
	}
	return false, ctx.Err()
}

// try executes a statement, or returns the transaction that has locked its row. As in PostgreSQL, a statement does not
// wait if its condition is false already, and checks it again after a wait.
func (s session) try(st statement) (result any, ok bool, blocker *transaction) {
	s.db.mu.Lock()
	defer s.db.mu.Unlock()
	tx := s.tx
	if tx == nil {
		tx = newTransaction()
		defer s.db.end(tx, true)
	}
	if st.condition != nil && !st.condition(tx) {
		s.db.rejected = true
		return i18n.Text("rejected"), false, nil
	}
	if owner := s.db.locks[st.row]; owner != nil && owner != tx {
		if s.tx == nil && owner == s.db.open[s.process] {
			return i18n.Text("waits for its own transaction: use tx, not db"), false, owner
		}
		return i18n.Text("waits for the row"), false, owner
	}
	if st.row != "" {
		s.db.locks[st.row] = tx
	}
	result = st.apply(tx)
	changesData := tx.tickets != nil || s.db.rowIn(tx).stock != s.db.row.stock // a fencing token needs no rollback
	if open := s.db.open[s.process]; open != nil && s.tx == nil && changesData {
		s.db.strays = append(s.db.strays, strayWrite{s.process, st.description, open})
	}
	return result, true, nil
}

// rowIn returns the stock as a transaction sees it.
func (d *database) rowIn(tx *transaction) stockRow {
	if tx.row != nil {
		return *tx.row
	}
	return d.row
}

func (d *database) hasTicket(tx *transaction, buyer string) bool {
	return slices.Contains(d.tickets, buyer) || slices.Contains(tx.tickets, buyer)
}
