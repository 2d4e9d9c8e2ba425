// Exercise 14: oversold despite a watchdog.
//
// Buy has the lock of stage 5, and still sells the last ticket twice on rare occasions. Its
// database is now a shop.GuardedDB (simulations/shop/database.go), with a unique key on the
// buyer.
//   - Never oversell, and keep the stock in step with the tickets.
//   - Sell at most one ticket to each buyer.
//   - Return nil only if the ticket is stored. Release your own locks, and no others.
//   - Serve a buyer who comes alone, and at least one of several.
//   - A sale or a pause can take any time, and a command to Redis can fail.
//   - A commit can return an error, and may still take effect.
//   - After a crash, sell again within a minute.
package exercise

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/shop"
	renewal "redislocklab/stage5_renewal"
)

const ttl = 10 * time.Second

// Buy handles one order, and returns nil if it has sold a ticket.
func Buy(ctx context.Context, client *redis.Client, db shop.GuardedDB, order shop.Order) error {
	// TODO: find the mistake, and correct it.
	lock := renewal.New(client, "stock")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	// An error of Unlock cannot undo the sale, and the lease ends anyway.
	defer lock.Unlock(ctx)

	return shop.Transact(ctx, db, func(tx shop.GuardedTx) error {
		stock, err := tx.Stock(ctx)
		if err != nil {
			return err
		}
		if stock == 0 {
			return shop.ErrSoldOut
		}
		if err := tx.SetStock(ctx, stock-1); err != nil {
			return err
		}
		return tx.AddTicket(ctx, order.Buyer)
	})
}
