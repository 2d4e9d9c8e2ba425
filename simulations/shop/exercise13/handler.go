// Exercise 13: a request that never ends.
//
// Buy never returns, even if there is only one buyer.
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
	renewal "redislocklab/stage5_renewal"
)

const ttl = 10 * time.Second

// Buy handles one order, and returns nil if it has sold a ticket.
func Buy(ctx context.Context, client *redis.Client, db shop.DB, order shop.Order) error {
	// TODO: find the mistake, and correct it.
	lock := renewal.New(client, "stock")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	// An error of Unlock cannot undo the sale, and the lease ends anyway.
	defer lock.Unlock(ctx)

	// Stop when the request ends, and also when the lock is lost.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	context.AfterFunc(lock.Context(), cancel)

	has, err := db.HasTicket(ctx, order.Buyer)
	if err != nil {
		return err
	}
	if has {
		return shop.ErrHasTicket
	}
	return sell(ctx, client, db, order)
}

// sell sells a ticket under the lock of the stock.
func sell(ctx context.Context, client *redis.Client, db shop.DB, order shop.Order) error {
	lock := renewal.New(client, "stock")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	// An error of Unlock cannot undo the sale, and the lease ends anyway.
	defer lock.Unlock(ctx)

	// Stop when the request ends, and also when the lock is lost.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	context.AfterFunc(lock.Context(), cancel)
	return shop.Sell(ctx, db, order)
}
