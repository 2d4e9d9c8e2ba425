package shop

import (
	"cmp"
	"context"
	"crypto/rand"

	"github.com/redis/go-redis/v9"
)

// StockKey is the key in which the handlers with a script keep the stock.
const StockKey = "stock"

// ordersKey is the set of the orders that have taken a ticket. Delete it when the sale is over.
const ordersKey = StockKey + ":orders"

var decrement = redis.NewScript(`-- decrement.lua: subtract one ticket and return the new stock, or -1 if none is left.
if tonumber(redis.call('GET', KEYS[1]) or 0) < 1 then
  return -1
end
return redis.call('DECR', KEYS[1])`)

// SellWithScriptWithoutID is wrong: go-redis sends a script again if its reply is late, as after a long pause. The
// second run then takes another ticket, or reports that none is left.
func SellWithScriptWithoutID(ctx context.Context, client *redis.Client, db DB, order Order) error {
	left, err := decrement.Run(ctx, client, []string{StockKey}).Int()
	if err != nil {
		return err
	}
	if left < 0 {
		return ErrSoldOut
	}
	return db.AddTicket(context.WithoutCancel(ctx), order.Buyer)
}

var reserve = redis.NewScript(`-- reserve.lua: one ticket per order.
if redis.call('SISMEMBER', KEYS[2], ARGV[1]) == 1 then
  return 1 -- this order has its ticket already
end
if tonumber(redis.call('GET', KEYS[1]) or 0) < 1 then
  return 0
end
redis.call('DECR', KEYS[1])
redis.call('SADD', KEYS[2], ARGV[1])
return 1`)

// SellWithScript keeps the stock in Redis, and needs no lock. The script records the ID of the order, so go-redis can
// send it again. But no transaction spans the stock and the ticket: the handler is correct while Redis loses no write,
// no crash or error comes between the two, and no two calls have the same ID.
func SellWithScript(ctx context.Context, client *redis.Client, db DB, order Order) error {
	id := cmp.Or(order.ID, rand.Text()) // orders without an ID must not count as one
	reserved, err := reserve.Run(ctx, client, []string{StockKey, ordersKey}, id).Bool()
	if err != nil {
		return err
	}
	if !reserved {
		return ErrSoldOut
	}
	// This write is the commit of the sale. If the end of ctx stopped it, the ticket would be lost.
	return db.AddTicket(context.WithoutCancel(ctx), order.Buyer)
}
