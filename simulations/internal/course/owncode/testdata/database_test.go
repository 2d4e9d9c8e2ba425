package seats

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locktest"
)

// Each transaction adds 1 to two rows, and the test counts how it can end.
func TestFakeIsAtomicAndUnlocks(t *testing.T) {
	type outcome struct {
		errors, crashes, stored int
	}
	seen := map[outcome]bool{}
	locktest.Explore(t, func(run *locktest.Run) {
		db, o := newDatabase(map[string]int{}), outcome{}
		for range 2 {
			run.Process(func(ctx context.Context, _ *redis.Client) {
				locktest.OnCrash(ctx, func() { o.crashes++ })
				err := db.transact(ctx, func(tx *transaction) error {
					return errors.Join(tx.add(ctx, "x", 1), tx.add(ctx, "y", 1))
				})
				if err != nil {
					o.errors++
				}
				locktest.Step(ctx, "a crash can also follow a failed commit")
			})
		}
		run.Wait()
		o.stored = db.rows["x"]
		seen[o] = true
		require.Equal(run, o.stored, db.rows["y"])
		require.GreaterOrEqual(run, o.stored, 2-o.errors-o.crashes)
		for row, lock := range db.locks {
			require.Empty(run, lock, row)
		}
	}, locktest.Faults(2, locktest.Crash, locktest.FailedCall))
	for _, o := range []outcome{{0, 0, 2}, {1, 0, 1}, {1, 0, 2}, {0, 1, 1}, {0, 1, 2}} {
		require.True(t, seen[o], "%+v", o)
	}
}

func TestFakeCanCommitAfterACrash(t *testing.T) {
	seen := false
	locktest.Explore(t, func(run *locktest.Run) {
		db, missingAtCrash := newDatabase(map[string]int{}), false
		run.Process(func(ctx context.Context, _ *redis.Client) {
			locktest.OnCrash(ctx, func() { missingAtCrash = db.rows["x"] == 0 })
			db.transact(ctx, func(tx *transaction) error { return tx.add(ctx, "x", 1) })
			locktest.Step(ctx, "a crash can follow a failed commit")
		})
		run.Wait()
		seen = seen || missingAtCrash && db.rows["x"] == 1
	}, locktest.Faults(2, locktest.Crash, locktest.FailedCall))
	require.True(t, seen)
}

// A locks a row for a minute and rolls back. Meanwhile, B can read the row but not write it.
func TestFakeIsolatesAndRollsBack(t *testing.T) {
	locktest.Explore(t, func(run *locktest.Run) {
		db, errWork := newDatabase(map[string]int{"x": 1}), errors.New("no")
		get := func(ctx context.Context, tx *transaction) int {
			x, err := tx.get(ctx, "x")
			require.NoError(run, err)
			return x
		}
		run.Process(func(ctx context.Context, _ *redis.Client) {
			require.Equal(run, errWork, db.transact(ctx, func(tx *transaction) error {
				require.NoError(run, tx.add(ctx, "x", 5))
				require.Equal(run, 6, get(ctx, tx))
				time.Sleep(time.Minute)
				return errWork
			}))
		})
		run.Process(func(ctx context.Context, _ *redis.Client) {
			time.Sleep(time.Second)
			require.NoError(run, db.transact(ctx, func(tx *transaction) error {
				require.Equal(run, 1, get(ctx, tx))
				short, cancel := context.WithTimeout(ctx, time.Second)
				defer cancel()
				require.ErrorIs(run, tx.add(short, "x", 1), context.DeadlineExceeded)
				for _, want := range []bool{true, false} {
					ok, err := tx.take(ctx, "x", 1)
					require.NoError(run, err)
					require.Equal(run, want, ok)
				}
				return nil
			}))
		})
		run.Wait()
		require.Equal(run, 0, db.rows["x"])
	}, locktest.Expiries(0))
}

// A refused take leaves the row as it found it: locked only if the transaction had already written it.
func TestFakeKeepsOnlyTheLocksOfWrites(t *testing.T) {
	for name, c := range map[string]struct {
		takes         []int
		locks, stored int
	}{
		"refused":            {[]int{4}, 0, 3},
		"refused twice":      {[]int{4, 4}, 0, 3},
		"accepted":           {[]int{1}, 1, 2},
		"accepted, refused":  {[]int{1, 4}, 1, 2},
		"refused, accepted":  {[]int{4, 1}, 1, 2},
		"unchanged, refused": {[]int{0, 4}, 1, 3},
	} {
		t.Run(name, func(t *testing.T) {
			locktest.Explore(t, func(run *locktest.Run) {
				db := newDatabase(map[string]int{"x": 3})
				run.Process(func(ctx context.Context, _ *redis.Client) {
					require.NoError(run, db.transact(ctx, func(tx *transaction) error {
						for _, n := range c.takes {
							ok, err := tx.take(ctx, "x", n)
							require.NoError(run, err)
							require.Equal(run, n < 4, ok)
						}
						require.Len(run, db.locks["x"], c.locks)
						return nil
					}))
				})
				run.Wait()
				require.Empty(run, db.locks["x"])
				require.Equal(run, c.stored, db.rows["x"])
			})
		})
	}
}

// Two buyers ask for four of three seats and then take the rest. On PostgreSQL, both can get all three.
func TestFakeShowsTheRaceAfterARefusedTake(t *testing.T) {
	seen := map[int]bool{}
	locktest.Explore(t, func(run *locktest.Run) {
		db := newDatabase(map[string]int{"free": 3})
		for range 2 {
			run.Process(func(ctx context.Context, _ *redis.Client) {
				require.NoError(run, db.transact(ctx, func(tx *transaction) error {
					_, takeErr := tx.take(ctx, "free", 4)
					rest, getErr := tx.get(ctx, "free")
					return errors.Join(takeErr, getErr, tx.add(ctx, "free", -rest))
				}))
			})
		}
		run.Wait()
		seen[db.rows["free"]] = true
	})
	require.Equal(t, map[int]bool{0: true, -3: true}, seen)
}
