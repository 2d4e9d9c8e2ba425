package shop

import (
	"context"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/beyond/fenced"
)

// SellWithConditionalUpdate lets the database check and change the stock in
// one step. It needs no lock.
func SellWithConditionalUpdate(
	ctx context.Context, db GuardedDB, order Order,
) error {
	return db.Transaction(ctx, func(tx GuardedTx) error {
		ok, err := tx.DecrementStock(ctx)
		if err != nil {
			return err
		}
		if !ok {
			return ErrSoldOut
		}
		return tx.AddTicket(ctx, order.Buyer)
	})
}

// SellWithTokenOnWrites is wrong: two holders can read the same stock, and write in the order of their tokens.
func SellWithTokenOnWrites(ctx context.Context, client *redis.Client, db GuardedDB, order Order) error {
	lock := fenced.New(client, "stock")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	defer lock.Unlock(ctx)
	stock, err := db.Stock(ctx)
	if err != nil {
		return err
	}
	return writeWithToken(ctx, db, order, stock, lock.FencingToken())
}

// SellWithToken registers its fencing token when it reads. It is correct while Redis issues no token twice.
func SellWithToken(ctx context.Context, client *redis.Client, db GuardedDB, order Order) error {
	lock := fenced.New(client, "stock")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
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
	return db.Transaction(ctx, func(tx GuardedTx) error {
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

// StockKey is the key in which SellWithScript keeps the stock.
const StockKey = "stock"

var decrement = redis.NewScript(`-- decrement.lua: subtract one ticket and return the new stock, or -1 if none is left.
if tonumber(redis.call('GET', KEYS[1]) or 0) < 1 then
  return -1
end
return redis.call('DECR', KEYS[1])`)

// SellWithScript keeps the stock in Redis, and needs no lock. But no transaction spans the stock and the ticket.
func SellWithScript(ctx context.Context, client *redis.Client, db DB, order Order) error {
	left, err := decrement.Run(ctx, client, []string{StockKey}).Int()
	if err != nil {
		return err
	}
	if left < 0 {
		return ErrSoldOut
	}
	return db.AddTicket(ctx, order.Buyer)
}
