package seats

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locktest"
)

// An order is a transaction that adds 1 to each row named by a letter, sleeps, and then commits unless it has an error.
type order struct {
	rows  string
	sleep time.Duration
	err   error
}

func (o order) place(ctx context.Context, db *database) error {
	return db.transact(ctx, func(tx *transaction) error {
		for _, row := range o.rows {
			if err := tx.add(ctx, string(row), 1); err != nil {
				return err
			}
		}
		time.Sleep(o.sleep)
		return o.err
	})
}

// Each process places its orders at the same time, and any of them may crash.
func TestFakeFreesTheRowsOfACrashedProcess(t *testing.T) {
	x, slow := order{rows: "x"}, order{rows: "x", sleep: time.Second}
	undone := order{rows: "x", err: errors.New("no")}
	crash, crashes := locktest.Faults(1, locktest.Crash), locktest.Faults(2, locktest.Crash)
	for name, c := range map[string]struct {
		processes [][]order
		faults    locktest.Option
	}{
		"the holder is in the same process": {[][]order{{x, x}}, crash},
		"the holder rolls back":             {[][]order{{undone, x}}, crash},
		"the holder sleeps":                 {[][]order{{slow, x, {rows: "y"}}}, crash},
		"several goroutines wait":           {[][]order{{x, x, x}}, crash},
		"the holder is another process":     {[][]order{{slow}, {x, {rows: "y"}}}, crash},
		"a live process waits too":          {[][]order{{x, x}, {x}}, crash},
		"both processes crash":              {[][]order{{x}, {x, {rows: "y"}}}, crashes},
		"the waiter holds another row":      {[][]order{{slow}, {{rows: "yx"}, {rows: "z"}}}, crash},
		"the holder commits late":           {[][]order{{x, x}}, locktest.Faults(2, locktest.Crash, locktest.FailedCall)},
	} {
		t.Run(name, func(t *testing.T) {
			locktest.Explore(t, func(run *locktest.Run) {
				db := newDatabase(map[string]int{})
				for _, orders := range c.processes {
					run.Process(func(ctx context.Context, _ *redis.Client) {
						var placed sync.WaitGroup
						for _, o := range orders {
							placed.Go(func() { o.place(ctx, db) })
						}
						placed.Wait()
					})
				}
				run.Wait()
				for row, lock := range db.locks {
					require.Empty(run, lock, row)
				}
			}, c.faults, locktest.Expiries(0), locktest.Preemptions(1))
		})
	}
}

// The processes return at once, so the run ends while their goroutines hold rows or wait for them. This test is for -race.
func TestFakeOutlivesItsRun(t *testing.T) {
	locktest.Explore(t, func(run *locktest.Run) {
		db := newDatabase(map[string]int{})
		for range 2 {
			run.Process(func(ctx context.Context, _ *redis.Client) {
				for _, sleep := range []time.Duration{30 * time.Second, time.Hour} {
					go db.transact(ctx, func(tx *transaction) error {
						err := tx.add(ctx, "x", 1)
						select {
						case <-time.After(sleep):
						case <-ctx.Done():
						}
						return err
					})
				}
				time.Sleep(time.Second)
				locktest.Step(ctx, "a crash can follow")
			})
		}
		run.Wait()
	}, locktest.Faults(1, locktest.Crash), locktest.Expiries(0), locktest.Preemptions(0))
}
