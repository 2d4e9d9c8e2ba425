package shop

import (
	"context"
	"errors"
)

// Payment is a request to pay an order. A repeated request has the same ID and the same amount.
type Payment struct {
	OrderID string // unique among the orders of all customers
	Amount  int
}

// ErrNoFunds is a final answer: the client does not repeat the request.
var ErrNoFunds = errors.New("shop: not enough money in the wallet")

// Wallet is the database with the balance and the orders of one customer.
type Wallet interface {
	// Transaction calls work. It then commits, or rolls back if work has returned an error.
	Transaction(ctx context.Context, work func(tx WalletTx) error) error
}

// WalletTx has the writes of a wallet. As in Tx, each locks its row until the transaction ends.
type WalletTx interface {
	// AddOrder stores an order, unless it is stored already. Its ID is a unique key.
	AddOrder(ctx context.Context, id string) (added bool, err error)
	// RemoveOrder deletes an order, if it is stored.
	RemoveOrder(ctx context.Context, id string) (removed bool, err error)
	// Debit subtracts the amount from the balance. If that is too low, it returns ErrNoFunds instead.
	// It rejects a negative amount with a different error.
	Debit(ctx context.Context, amount int) error
	// Credit adds the amount to the balance.
	Credit(ctx context.Context, amount int) error
}

// Provider is a payment service. It is not part of any transaction, and a payment cannot be undone.
type Provider interface {
	// Pay pays the amount out. If the provider has seen the idempotency key before, it pays nothing, and returns nil.
	// An empty key is no key. The provider never declines a payment, and never forgets a key.
	Pay(ctx context.Context, payment Payment, idempotencyKey string) error
}
