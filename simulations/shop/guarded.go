package shop

import (
	"context"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/beyond/fenced"
)

// SellWithConditionalUpdate lets the database check and change the stock in
// one step. Even without a lock, it survives pauses and failed commits.
func SellWithConditionalUpdate(
	ctx context.Context, db GuardedDB, order Order,
) error {
	return Transact(ctx, db, func(tx GuardedTx) error {
		ok, err := tx.DecrementStock(ctx)
		if err != nil {
			return err
		}
		if ok {
			return tx.AddTicket(ctx, order.Buyer)
		}
		// This may be a retry by the buyer who got the last ticket.
		has, err := tx.HasTicket(ctx, order.Buyer)
		if err != nil {
			return err
		}
		if has {
			return ErrHasTicket
		}
		return ErrSoldOut
	})
}

// SellWithTokenOnWrites is wrong: two holders can read the same stock, and write in the order of their tokens.
func SellWithTokenOnWrites(ctx context.Context, client *redis.Client, db GuardedDB, order Order) error {
	lock := fenced.New(client, "stock")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	// An error of Unlock cannot undo the sale, and the lease ends anyway.
	defer lock.Unlock(ctx)
	stock, err := db.Stock(ctx)
	if err != nil {
		return err
	}
	return writeWithToken(ctx, db, order, stock, lock.FencingToken())
}

// SellWithToken registers its fencing token when it reads, so it also waits for an unfinished commit. It is correct
// while Redis issues no token twice.
func SellWithToken(ctx context.Context, client *redis.Client, db GuardedDB, order Order) error {
	lock := fenced.New(client, "stock")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	// An error of Unlock cannot undo the sale, and the lease ends anyway.
	defer lock.Unlock(ctx)
	stock, ok, err := db.StockWithToken(ctx, lock.FencingToken())
	if err != nil {
		return err
	}
	if !ok {
		return ErrBusy
	}
	return writeWithToken(ctx, db, order, stock, lock.FencingToken())
}

// writeWithToken sells one ticket of the stock that the holder of this fencing token has read.
func writeWithToken(ctx context.Context, db GuardedDB, order Order, stock int, token int64) error {
	if stock == 0 {
		return ErrSoldOut
	}
	return Transact(ctx, db, func(tx GuardedTx) error {
		ok, err := tx.SetStockWithToken(ctx, stock-1, token)
		if err != nil {
			return err
		}
		if !ok {
			return ErrBusy
		}
		return tx.AddTicket(ctx, order.Buyer)
	})
}
