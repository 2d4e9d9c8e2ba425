package shop_test

import (
	"context"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"example.com/shop"
	"redislocklab/simulations/locktest"
)

func TestLastTicket(t *testing.T) {
	locktest.Explore(t, func(run *locktest.Run) {
		db := newFakeDatabase(1)
		for _, buyer := range []string{"a", "b"} {
			run.Process(func(ctx context.Context, client *redis.Client) {
				shop.Buy(ctx, client, db, buyer)
			})
		}
		run.Wait()
		require.LessOrEqual(run, db.Sold(), 1)
	})
}

type fakeDatabase struct{ stock, sold int }

func newFakeDatabase(stock int) *fakeDatabase { return &fakeDatabase{stock: stock} }

func (db *fakeDatabase) Stock(ctx context.Context) int {
	locktest.Step(ctx, "read the stock")
	locktest.StepResult(ctx, db.stock)
	return db.stock
}

func (db *fakeDatabase) Sell(ctx context.Context, buyer string) error {
	return locktest.Call(ctx, "sell to "+buyer, func() error {
		db.stock--
		db.sold++
		return nil
	}, nil)
}

func (db *fakeDatabase) Sold() int { return db.sold }

func buyers(check func(*locktest.Run, int)) func(*locktest.Run) {
	return func(run *locktest.Run) {
		db := newFakeDatabase(1)
		db.Stock(context.Background())
		for range 2 {
			run.Process(func(ctx context.Context, client *redis.Client) { shop.Buy(ctx, client, db, "a") })
		}
		run.Wait()
		check(run, db.Sold())
	}
}

var atMostOne = buyers(func(run *locktest.Run, sold int) { require.LessOrEqual(run, sold, 1) })

func TestParallel(t *testing.T) {
	for range 3 {
		t.Run("passes", func(t *testing.T) {
			t.Parallel()
			locktest.Explore(t, atMostOne, locktest.Expiries(0), locktest.Faults(1, locktest.Crash))
		})
	}
}

func TestSecondCall(t *testing.T) {
	t.Run("it's (odd)", func(t *testing.T) {
		locktest.Explore(t, atMostOne, locktest.Expiries(0))
		locktest.Explore(t, atMostOne, locktest.Expiries(0), locktest.Faults(1, locktest.Failover))
	})
}

func TestWorkLimit(t *testing.T) { locktest.Explore(t, atMostOne, locktest.MaxSteps(5)) }

func TestNegative(t *testing.T) { locktest.Explore(t, atMostOne, locktest.Expiries(-1)) }

func TestAssertionOnT(t *testing.T) {
	locktest.Explore(t, buyers(func(_ *locktest.Run, sold int) { require.LessOrEqual(t, sold, 1) }))
}
