package seats

import (
	"context"
	"fmt"
	"maps"
	"sync"
	"sync/atomic"

	"redislocklab/simulations/locktest"
)

// database is a fake for locktest.Explore, in which each row is a number.
// You can copy this file into your project; only its package name changes.
//
// As with PostgreSQL's READ COMMITTED, a read never waits, and a write locks
// its row until the transaction ends. The fake does not detect deadlocks,
// and only its commit can suffer the fault FailedCall. Unlike PostgreSQL, it
// locks a missing row, so "check, then insert" can pass here although it needs
// a unique key in a real database.
type database struct {
	rows  map[string]int           // The committed values, for assertions.
	locks map[string]chan struct{} // A full channel is a locked row.
}

func newDatabase(rows map[string]int) *database {
	return &database{rows: rows, locks: map[string]chan struct{}{}}
}

// transaction has its own value of each row that it has locked.
type transaction struct {
	db   *database
	rows map[string]int

	mu      sync.Mutex // A waiter can get its row during the crash.
	crashed bool
}

// transact calls work and commits, or rolls back if work returns an error or
// the process crashes. A commit that returns an error may have taken effect,
// or may do so later, and its rows stay locked until then.
func (db *database) transact(
	ctx context.Context, work func(*transaction) error,
) error {
	tx := &transaction{db: db, rows: map[string]int{}}
	var committing atomic.Bool // A sleeping goroutine outlives the crash.
	locktest.OnCrash(ctx, func() {
		tx.mu.Lock()
		defer tx.mu.Unlock()
		if !committing.Load() {
			tx.crashed = true
			tx.end()
		}
	})
	if err := work(tx); err != nil {
		locktest.Step(ctx, "roll back")
		tx.end()
		return err
	}
	committing.Store(true) // Call runs one of its functions, even in a crash.
	return locktest.Call(ctx, "commit", func() error {
		maps.Copy(db.rows, tx.rows)
		tx.end()
		return nil
	}, tx.end)
}

// end forgets the transaction's values and unlocks their rows.
func (tx *transaction) end() {
	for row := range tx.rows {
		<-tx.db.locks[row]
	}
	clear(tx.rows)
}

// get returns the transaction's own value of a row, or the committed one.
func (tx *transaction) get(ctx context.Context, row string) (int, error) {
	locktest.Step(ctx, "get "+row)
	value, locked := tx.rows[row]
	if !locked {
		value = tx.db.rows[row]
	}
	locktest.StepResult(ctx, value)
	return value, ctx.Err()
}

// add adds n to a row. A missing row counts as 0.
func (tx *transaction) add(ctx context.Context, row string, n int) error {
	locktest.Step(ctx, fmt.Sprintf("add %d to %s", n, row))
	if err := tx.lock(ctx, row); err != nil {
		return err
	}
	tx.rows[row] += n
	locktest.StepResult(ctx, tx.rows[row])
	return nil
}

// take is a conditional update: it subtracts n if the row has at least n, and
// reports whether it did. A refusal leaves no new lock. Unlike PostgreSQL, it
// waits for a locked row even if the committed value is too small.
func (tx *transaction) take(
	ctx context.Context, row string, n int,
) (bool, error) {
	locktest.Step(ctx, fmt.Sprintf("take %d from %s", n, row))
	_, wasLocked := tx.rows[row]
	if err := tx.lock(ctx, row); err != nil {
		return false, err
	}
	ok := tx.rows[row] >= n
	if ok {
		tx.rows[row] -= n
	} else if !wasLocked {
		delete(tx.rows, row)
		<-tx.db.locks[row]
	}
	locktest.StepResult(ctx, ok)
	return ok, nil
}

// lock waits for a row's lock and puts the row's latest value into tx.rows.
// Every write calls it after its Step.
func (tx *transaction) lock(ctx context.Context, row string) error {
	if _, locked := tx.rows[row]; locked || ctx.Err() != nil {
		return ctx.Err()
	}
	if tx.db.locks[row] == nil {
		tx.db.locks[row] = make(chan struct{}, 1)
	}
	lock := tx.db.locks[row]
	waits := len(lock) > 0
	if waits {
		locktest.StepResult(ctx, "waits for the row")
	}
	select {
	case lock <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	tx.mu.Lock()
	tx.rows[row] = 0 // From here on, end unlocks the row.
	if tx.crashed {
		tx.end() // A crash doesn't interrupt the wait, so pass the row on.
	}
	tx.mu.Unlock()
	if waits {
		locktest.Step(ctx, "write "+row) // Shared data needs a new step.
	}
	tx.rows[row] = tx.db.rows[row]
	return ctx.Err()
}

//lint:file-ignore U1000 A test need not use every method of the fake.
