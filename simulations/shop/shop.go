// Package shop is a ticket shop that shows what a lock is for, and what it cannot do. Start with Sell in this file.
// database.go lists the queries. The handlers rely on a lock in locked.go, on SQL in guarded.go, and on Lua in script.go.
// payment.go has the wallet and the provider of exercise 15.
package shop

import (
	"context"
	"errors"
)

// Order is one request for a ticket.
type Order struct {
	ID    string // differs in each request, also if a buyer clicks twice
	Buyer string
}

// A handler returns nil if it has sold a ticket. These are the usual reasons why it has not.
var (
	ErrSoldOut   = errors.New("shop: sold out")
	ErrBusy      = errors.New("shop: busy, try again")
	ErrHasTicket = errors.New("shop: the buyer has a ticket already")
)

// Sell sells a ticket if one is left. It is correct only if no other
// process is selling: the transaction makes the two writes atomic, but two
// processes can still read the same stock.
func Sell(ctx context.Context, db DB, order Order) error {
	return Transact(ctx, db, func(tx Tx) error {
		stock, err := tx.Stock(ctx)
		if err != nil {
			return err
		}
		if stock == 0 {
			return ErrSoldOut
		}
		if err := tx.SetStock(ctx, stock-1); err != nil {
			return err
		}
		return tx.AddTicket(ctx, order.Buyer)
	})
}
