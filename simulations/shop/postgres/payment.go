package postgres

import (
	"context"
	"database/sql"

	"redislocklab/simulations/shop"
)

// wallet is the shop.Wallet of one customer.
type wallet struct {
	pool *sql.DB
	id   int64
}

func (w wallet) Transaction(ctx context.Context, work func(shop.WalletTx) error) error {
	return inTransaction(ctx, w.pool, func(tx *sql.Tx) error { return work(walletTx{queries{db: tx}, w.id}) })
}

// walletTx implements shop.WalletTx with one statement for each method.
type walletTx struct {
	queries queries
	wallet  int64
}

func (tx walletTx) AddOrder(ctx context.Context, id string) (bool, error) {
	return tx.queries.change(ctx, addOrder, tx.wallet, id)
}

func (tx walletTx) RemoveOrder(ctx context.Context, id string) (bool, error) {
	return tx.queries.change(ctx, removeOrder, tx.wallet, id)
}

func (tx walletTx) Debit(ctx context.Context, amount int) error {
	ok, err := tx.queries.change(ctx, debit, tx.wallet, amount)
	if err == nil && !ok {
		return shop.ErrNoFunds
	}
	return err
}

func (tx walletTx) Credit(ctx context.Context, amount int) error {
	_, err := tx.queries.change(ctx, credit, tx.wallet, amount)
	return err
}
