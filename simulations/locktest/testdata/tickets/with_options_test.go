package shop_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"example.com/shop"
	"redislocklab/simulations/locktest"
)

// guardedDatabase sells each buyer at most one ticket, and checks the stock in the same step as the sale.
type guardedDatabase struct {
	*fakeDatabase
	served map[string]bool
}

func newGuardedDatabase(stock int) guardedDatabase {
	return guardedDatabase{newFakeDatabase(stock), map[string]bool{}}
}

func (db guardedDatabase) Sell(ctx context.Context, buyer string) error {
	return locktest.Call(ctx, "sell to "+buyer, func() error {
		if db.served[buyer] {
			return nil
		}
		if db.stock == 0 {
			return errors.New("sold out")
		}
		db.served[buyer] = true
		db.stock--
		db.sold++
		return nil
	}, nil)
}

type database interface {
	shop.Database
	Sold() int
}

// sellLastTicket is TestLastTicket, but also checks what Buy returns.
func sellLastTicket(run *locktest.Run, db database) {
	successes := 0
	for _, buyer := range []string{"a", "b"} {
		run.Process(func(ctx context.Context, client *redis.Client) {
			if shop.Buy(ctx, client, db, buyer) == nil {
				successes++
			}
		})
	}
	run.Wait()
	require.LessOrEqual(run, db.Sold(), 1)
	require.LessOrEqual(run, successes, db.Sold(), "Buy reported success without a sale")
}

// These are the sets of options that test-your-code.md recommends.
func TestRecommended(t *testing.T) {
	slow := locktest.MaxPause(time.Second)
	faults := locktest.Faults(1, locktest.NetworkError)
	crash := locktest.Faults(1, locktest.Crash)
	for name, options := range map[string][]locktest.Option{"use": {slow}, "lease": nil, "faults": {slow, faults}, "crash": {slow, crash}} {
		t.Run(name+"-plain", func(t *testing.T) {
			locktest.Explore(t, func(run *locktest.Run) { sellLastTicket(run, newFakeDatabase(1)) }, options...)
		})
		t.Run(name+"-guarded", func(t *testing.T) {
			locktest.Explore(t, func(run *locktest.Run) { sellLastTicket(run, newGuardedDatabase(1)) }, options...)
		})
	}
}

// The same request arrives twice at once.
func TestDoubleClick(t *testing.T) {
	for name, newDatabase := range map[string]func() database{
		"plain":   func() database { return newFakeDatabase(2) },
		"guarded": func() database { return newGuardedDatabase(2) },
	} {
		t.Run(name, func(t *testing.T) {
			locktest.Explore(t, func(run *locktest.Run) {
				db := newDatabase()
				for _, buyer := range []string{"a", "a"} {
					run.Process(func(ctx context.Context, client *redis.Client) {
						shop.Buy(ctx, client, db, buyer)
					})
				}
				run.Wait()
				require.LessOrEqual(run, db.Sold(), 1)
			})
		})
	}
}

func TestRetryAfterCrashOrError(t *testing.T) {
	locktest.Explore(t, func(run *locktest.Run) {
		db := newFakeDatabase(2) // enough for a second sale
		for _, delay := range []time.Duration{0, time.Minute} {
			run.Process(func(ctx context.Context, client *redis.Client) {
				time.Sleep(delay) // the second process is the retry
				shop.Buy(ctx, client, db, "a")
			})
		}
		run.Wait()
		require.Equal(run, 1, db.Sold())
	}, locktest.Expiries(0), locktest.Preemptions(0),
		locktest.Faults(1, locktest.Crash, locktest.NetworkError))
}

// The work outlasts the lease. Only a buyer who comes after the lease has ended shows that.
func TestSlowWork(t *testing.T) {
	for name, delay := range map[string]time.Duration{"together": 0, "late": 11 * time.Second} {
		t.Run(name, func(t *testing.T) {
			locktest.Explore(t, func(run *locktest.Run) {
				db := slowDatabase{newFakeDatabase(1)}
				for _, start := range []time.Duration{0, delay} {
					run.Process(func(ctx context.Context, client *redis.Client) {
						time.Sleep(start)
						shop.Buy(ctx, client, db, "a")
					})
				}
				run.Wait()
				require.LessOrEqual(run, db.Sold(), 1)
			}, locktest.MaxPause(time.Second))
		})
	}
}

type slowDatabase struct{ *fakeDatabase }

func (db slowDatabase) Sell(ctx context.Context, buyer string) error {
	time.Sleep(time.Minute)
	return db.fakeDatabase.Sell(ctx, buyer)
}
