// Exercise 11: a double click buys two tickets.
//
// Each buyer may have only one ticket, and Buy checks that. But a buyer who clicks twice
// sometimes gets two.
//   - Never oversell, and keep the stock in step with the tickets.
//   - Sell at most one ticket to each buyer.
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
	lock := lua.New(client, "order:"+order.ID)
	taken, err := lock.TryLock(ctx, ttl)
	if err != nil {
		return err
	}
	if !taken {
		return shop.ErrBusy
	}
	// An error of Unlock cannot undo the sale, and the lease ends anyway.
	defer lock.Unlock(context.WithoutCancel(ctx))

	has, err := db.HasTicket(ctx, order.Buyer)
	if err != nil {
		return err
	}
	if has {
		return shop.ErrHasTicket
	}
	return shop.Sell(ctx, db, order)
}
