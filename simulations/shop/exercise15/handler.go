// Exercise 15: pay once.
//
// Checkout debits a wallet, and lets a provider pay the amount out. After a timeout, the shop has
// paid 120 and debited 60. The wallet and the provider are in simulations/shop/payment.go.
//   - Pay an order at most once, and never without its debit.
//   - Answer with nil if the order is paid, and with shop.ErrNoFunds if the balance is too low.
//   - Any other error is not an answer. After it, or after a crash, the client gives up, or
//     repeats the request, up to a day later.
//   - Once every request has an answer, debited equals paid.
//   - Payments, commits and commands to Redis can fail. Requests can overlap.
//   - Every call to the provider can fail for a minute, with or without effect.
//   - After a crash, answer again within a minute.
package exercise

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/shop"
	renewal "redislocklab/stage5_renewal"
)

const ttl = 10 * time.Second

// Checkout handles one request, and returns nil if its order is paid.
func Checkout(
	ctx context.Context, client *redis.Client,
	wallet shop.Wallet, provider shop.Provider, payment shop.Payment,
) error {
	// TODO: find the mistakes, and correct them.
	lock := renewal.New(client, "wallet")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	defer lock.Unlock(ctx)

	return shop.Transact(ctx, wallet, func(tx shop.WalletTx) error {
		added, err := tx.AddOrder(ctx, payment.OrderID)
		if err != nil || !added {
			return err
		}
		if err := tx.Debit(ctx, payment.Amount); err != nil {
			return err
		}
		return provider.Pay(ctx, payment, rand.Text())
	})
}
