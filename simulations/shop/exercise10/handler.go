// Exercise 10: a lock inside a transaction.
//
// Buy locks inside its transaction, like a Java method with @Transactional that locks in its
// body. Make sure that the next holder sees the sale.
//   - Never oversell, and keep the stock in step with the tickets.
//   - Return nil only if the ticket is stored. Release each lock.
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
	return db.Transaction(ctx, func(tx shop.Tx) error {
		// TODO: which comes first, the release or the commit?
		lock := lua.New(client, "stock")
		taken, err := lock.TryLock(ctx, ttl)
		if err != nil {
			return err
		}
		if !taken {
			return shop.ErrBusy
		}
		defer lock.Unlock(context.WithoutCancel(ctx))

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
