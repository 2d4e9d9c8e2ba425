// Exercise 9: one ticket, two winners.
//
// When two buyers want the last ticket, both sometimes get it.
//   - Never oversell, and keep the stock in step with the tickets.
//   - Return nil only if the ticket is stored. Release your own locks, and no others.
//   - Serve a buyer who comes alone, and at least one of several.
//   - A sale can take 3 seconds, and a command to Redis can fail.
//   - After a crash, sell again within a minute.
package exercise

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/shop"
	lua "redislocklab/stage3_lua"
)

const ttl = 10 * time.Second

// Buy handles one order, and returns nil if it has sold a ticket.
func Buy(ctx context.Context, client *redis.Client, db shop.DB, order shop.Order) error {
	// TODO: find the mistake, and correct it.
	stock, err := db.Stock(ctx)
	if err != nil {
		return err
	}
	if stock == 0 {
		return shop.ErrSoldOut
	}

	lock := lua.New(client, "stock")
	taken, err := lock.TryLock(ctx, ttl)
	if err != nil {
		return err
	}
	if !taken {
		return shop.ErrBusy
	}
	// An error of Unlock cannot undo the sale, and the lease ends anyway.
	defer lock.Unlock(context.WithoutCancel(ctx))

	return shop.Transact(ctx, db, func(tx shop.Tx) error {
		if err := tx.SetStock(ctx, stock-1); err != nil {
			return err
		}
		return tx.AddTicket(ctx, order.Buyer)
	})
}
