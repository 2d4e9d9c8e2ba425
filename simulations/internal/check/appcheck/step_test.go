package appcheck

import (
	"context"
	"database/sql"
	sqldriver "database/sql/driver"
	"go/build"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/testlevel"
)

// fakeSQL is a driver, its connection and its transaction.
type fakeSQL struct {
	sqldriver.Conn
	exec   func(ctx context.Context, query string) error
	commit func() error // may be nil
}

func (f fakeSQL) Connect(context.Context) (sqldriver.Conn, error) { return f, nil }
func (f fakeSQL) Driver() sqldriver.Driver                        { return nil }
func (f fakeSQL) Begin() (sqldriver.Tx, error)                    { return f, nil }
func (f fakeSQL) Rollback() error                                 { return nil }
func (f fakeSQL) Close() error                                    { return nil }

func (f fakeSQL) Commit() error {
	if f.commit == nil {
		return nil
	}
	return f.commit()
}

func (f fakeSQL) ExecContext(ctx context.Context, query string, _ []sqldriver.NamedValue) (sqldriver.Result, error) {
	return sqldriver.ResultNoRows, f.exec(ctx, query)
}

// transactions runs one transaction in each of two processes, and calls between after its first statement.
func transactions(fake fakeSQL, timeout time.Duration, between func(run *Run, inside int)) Program {
	return func(run *Run) {
		db, inside := sql.OpenDB(fake), new(atomic.Int32)
		defer db.Close()
		transact := func(ctx context.Context, client *redis.Client) {
			if timeout > 0 {
				var cancel context.CancelFunc
				ctx, cancel = context.WithTimeout(ctx, timeout)
				defer cancel()
			}
			client.Set(ctx, "key", "", ttl)
			tx, err := db.BeginTx(ctx, nil)
			if err != nil {
				return
			}
			defer tx.Rollback()
			if _, err := tx.ExecContext(ctx, "SELECT"); err != nil {
				return
			}
			between(run, int(inside.Add(1)))
			_, _ = tx.ExecContext(ctx, "UPDATE")
			inside.Add(-1)
			_ = tx.Commit()
		}
		processes(transact, transact)(run)
	}
}

func TestTransactionsOfDatabaseSQL(t *testing.T) {
	for name, exec := range map[string]func(context.Context, string) error{
		"Step": func(ctx context.Context, query string) error {
			Step(ctx, query)
			return ctx.Err()
		},
		"a slow Step": func(ctx context.Context, query string) error {
			select {
			case <-time.After(time.Second):
				Step(ctx, query)
			case <-ctx.Done():
			}
			return ctx.Err()
		},
		"Call": func(ctx context.Context, query string) error {
			return Call(ctx, query, func() error { return nil }, nil)
		},
	} {
		for _, timeout := range []time.Duration{0, ttl / 2} {
			t.Run(name+"/"+timeout.String(), func(t *testing.T) {
				if name != "Step" || timeout == 0 {
					testlevel.Long(t)
				}
				bounds := within(1, faults.KindCrash)
				bounds.Preemptions = 0
				require.Empty(t, explore(t, transactions(fakeSQL{exec: exec}, timeout, func(*Run, int) {}), bounds).Failure)

				alone := func(run *Run, inside int) {
					if inside > 1 {
						run.Fail("two inside")
					}
				}
				require.Equal(t, "two inside\n", explore(t, transactions(fakeSQL{exec: exec}, timeout, alone), within(0, 0)).Failure)
			})
		}
	}
}

// When the context of a transaction is cancelled, database/sql waits for the running statement. Go 1.26 waits with a
// mutex, which stops the simulated clock, so Explore must refuse the program. Go 1.27 waits with a sync.Cond, which lets
// the clock advance, so Explore must run it.
func TestDriverThatIgnoresItsContext(t *testing.T) {
	stopsClock := !slices.Contains(build.Default.ReleaseTags, "go1.27")
	if stopsClock {
		testlevel.Long(t) // it takes real time to notice that the clock has stopped
	}
	sleeps := fakeSQL{exec: func(context.Context, string) error {
		time.Sleep(time.Second)
		return nil
	}}
	fails := func(run *Run, _ int) { run.Fail("early") }
	require.Contains(t, explore(t, transactions(sleeps, 0, fails), within(0, 0)).Failure, "early")

	if stopsClock {
		requireRefusal(t, blockedRollback, transactions(sleeps, time.Millisecond, fails), within(0, 0))
		return
	}
	require.Contains(t, explore(t, transactions(sleeps, time.Millisecond, fails), within(0, 0)).Failure, "early")

	var commits atomic.Int32
	sleeps.commit = func() error {
		commits.Add(1)
		return nil
	}
	require.Empty(t, explore(t, transactions(sleeps, time.Millisecond, func(*Run, int) {}), within(0, 0)).Failure)
	require.Zero(t, commits.Load(), "every transaction outlasts its deadline")
}
