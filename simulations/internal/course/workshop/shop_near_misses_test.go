package workshop

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/shop"
	lua "redislocklab/stage3_lua"
)

func locked(ctx context.Context, client *redis.Client, work func() error) error {
	lock := lua.New(client, "stock")
	if taken, err := lock.TryLock(ctx, 10*time.Second); !taken {
		return errors.Join(shop.ErrBusy, err)
	}
	defer lock.Unlock(ctx)
	return work()
}

func sellOne(ctx context.Context, tx shop.Tx, stock int, buyer string) error {
	if stock == 0 {
		return shop.ErrSoldOut
	}
	return errors.Join(tx.SetStock(ctx, stock-1), tx.AddTicket(ctx, buyer))
}

// sellsAnyway sells without the lock after five attempts that it does not accept as an answer.
func sellsAnyway(retries func(error) bool) shopcheck.Buy {
	return shopcheck.OnPlain(func(ctx context.Context, client *redis.Client, db shop.DB, order shop.Order) error {
		for range 5 {
			if err := shop.SellWithLock(ctx, client, db, order); err == nil || !retries(err) {
				return err
			}
			time.Sleep(time.Second)
		}
		return shop.Sell(ctx, db, order)
	})
}

func deletesIfUnlockFails(ctx context.Context, client *redis.Client, db shop.GuardedDB, order shop.Order) error {
	lock := lua.New(client, "stock")
	if taken, err := lock.TryLock(ctx, 10*time.Second); !taken {
		return errors.Join(shop.ErrBusy, err)
	}
	defer func() {
		if lock.Unlock(ctx) != nil {
			client.Del(ctx, "lock:{stock}")
		}
	}()
	return shop.Sell(ctx, shopcheck.Plain(db), order)
}

// afterFailedCommit is a correct handler, until it guesses what the error of a commit means.
func afterFailedCommit(guess func(context.Context, shop.GuardedDB, error) error) shopcheck.Buy {
	return func(ctx context.Context, _ *redis.Client, db shop.GuardedDB, order shop.Order) error {
		err := shop.SellWithConditionalUpdate(ctx, db, order)
		if err == nil || errors.Is(err, shop.ErrSoldOut) || errors.Is(err, shop.ErrHasTicket) {
			return err
		}
		return guess(ctx, db, err)
	}
}

func TestNearMisses(t *testing.T) {
	for _, c := range []struct {
		exercise  int
		situation string
		buy       shopcheck.Buy
	}{
		{9, "late", func(ctx context.Context, client *redis.Client, db shop.GuardedDB, order shop.Order) error {
			stock, _ := db.Stock(ctx)
			return locked(ctx, client, func() error {
				time.Sleep(time.Millisecond)
				return sellOne(ctx, db, stock, order.Buyer)
			})
		}},
		{10, "late", func(ctx context.Context, client *redis.Client, db shop.GuardedDB, order shop.Order) error {
			return db.Transaction(ctx, func(tx shop.GuardedTx) error {
				return locked(ctx, client, func() error {
					time.Sleep(time.Second)
					stock, _ := tx.Stock(ctx)
					return sellOne(ctx, tx, stock, order.Buyer)
				})
			})
		}},
		{11, "retry", func(ctx context.Context, client *redis.Client, db shop.GuardedDB, order shop.Order) error {
			if client.SAdd(ctx, "buyers", order.Buyer).Val() == 0 {
				return shop.ErrHasTicket
			}
			return shop.SellWithLock(ctx, client, shopcheck.Plain(db), order)
		}},
		{12, "dead-holder", sellsAnyway(func(err error) bool { return err == shop.ErrBusy })},
		{12, "outage", sellsAnyway(func(err error) bool { return err != shop.ErrBusy && err != shop.ErrSoldOut })},
		{14, "commit", afterFailedCommit(func(context.Context, shop.GuardedDB, error) error { return nil })},
		{14, "commit", afterFailedCommit(func(ctx context.Context, db shop.GuardedDB, err error) error {
			stock, _ := db.Stock(ctx)
			return errors.Join(err, db.SetStock(ctx, stock+1))
		})},
		{14, "pause-click", func(ctx context.Context, client *redis.Client, db shop.GuardedDB, order shop.Order) error {
			return locked(ctx, client, func() error {
				if has, _ := db.HasTicket(ctx, order.Buyer); has {
					return shop.ErrHasTicket
				}
				_, _ = db.DecrementStock(ctx)
				return db.AddTicket(ctx, order.Buyer)
			})
		}},
	} {
		if c.situation != "retry" && !testlevel.IsLong() {
			continue
		}
		e, _ := shopcheck.ExerciseIn(All()[c.exercise-1].Folder)
		handler := shopcheck.Handler{New: func(int) shopcheck.Buy { return c.buy }}
		s, err := e.FindSituation(c.situation)
		require.NoError(t, err)
		result, err := shopcheck.Explore(t, handler, s)
		require.NoError(t, err)
		require.NotEmpty(t, result.Failure, "exercise %d, %s", c.exercise, c.situation)
		again, err := e.Check(t, handler, s, result.Schedule)
		require.NoError(t, err)
		require.Equal(t, result.Failure, again.Failure)
	}
}

func TestHandlerMustNotDeleteTheKeyIfUnlockFails(t *testing.T) {
	handler := shopcheck.Handler{New: func(int) shopcheck.Buy { return deletesIfUnlockFails }}
	for number := 9; number <= 13; number++ {
		e, _ := shopcheck.ExerciseIn(All()[number-1].Folder)
		s, err := e.FindSituation("lost-unlock")
		require.NoError(t, err)
		result, err := e.Check(t, handler, s, "")
		require.NoError(t, err)
		require.Contains(t, result.Failure, "the lock that B holds", "exercise %d", number)
	}
}
