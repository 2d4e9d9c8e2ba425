// Exercise 13: a handler that waits for itself.
//
// Buy calls a function that takes the same lock, and waits for ever. Redisson's lock is
// reentrant: the thread that holds it may take it again. Go has no such locks, because a
// goroutine has no identity. Lock only once.
//   - Never oversell, and keep the stock in step with the tickets.
//   - Sell at most one ticket to each buyer.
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
	renewal "redislocklab/stage5_renewal"
)

const ttl = 10 * time.Second

// Buy handles one order, and returns nil if it has sold a ticket.
func Buy(ctx context.Context, client *redis.Client, db shop.DB, order shop.Order) error {
	lock := renewal.New(client, "stock")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	defer lock.Unlock(ctx)

	has, err := db.HasTicket(ctx, order.Buyer)
	if err != nil {
		return err
	}
	if has {
		return shop.ErrHasTicket
	}
	return sell(lock.Context(), client, db, order)
}

// sell sells a ticket under the lock of the stock.
func sell(ctx context.Context, client *redis.Client, db shop.DB, order shop.Order) error {
	// TODO: which process holds this lock now?
	lock := renewal.New(client, "stock")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	defer lock.Unlock(ctx)
	return shop.Sell(lock.Context(), db, order)
}
