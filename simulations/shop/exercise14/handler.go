// Exercise 14: a pause beyond the lease.
//
// Buy uses the lock correctly, but its process can be paused until the lease has ended. Keep
// the data right anyway. The database now has conditional writes (shop.GuardedTx, in
// simulations/docs/handout.md), and a unique key on the buyer.
//   - Never oversell, and keep the stock in step with the tickets.
//   - Sell at most one ticket to each buyer.
//   - Return nil only if the ticket is stored. Release each lock.
//   - Serve a buyer who comes alone, and at least one of several.
//   - A sale can take any time, and a command to Redis can fail.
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
	lock := renewal.New(client, "stock")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	defer lock.Unlock(ctx)

	return db.Transaction(ctx, func(tx shop.GuardedTx) error {
		stock, err := tx.Stock(ctx)
		if err != nil {
			return err
		}
		if stock == 0 {
			return shop.ErrSoldOut
		}
		// TODO: the lease can end here, and another process can sell.
		if err := tx.SetStock(ctx, stock-1); err != nil {
			return err
		}
		return tx.AddTicket(ctx, order.Buyer)
	})
}
