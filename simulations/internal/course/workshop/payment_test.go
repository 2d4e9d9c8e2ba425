package workshop

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/shop"
	lua "redislocklab/stage3_lua"
	renewal "redislocklab/stage5_renewal"
)

// checkout has the arguments of exercise 15. Its methods are possible answers, and their parts.
type checkout struct {
	ctx      context.Context
	client   *redis.Client
	wallet   shop.Wallet
	provider shop.Provider
	shop.Payment
}

func (c checkout) pay(key string) error { return c.provider.Pay(c.ctx, c.Payment, key) }

// debit stores a new order with its debit, and then calls beforeCommit.
func (c checkout) debit(beforeCommit func() error) (added bool, err error) {
	err = shop.Transact(c.ctx, c.wallet, func(tx shop.WalletTx) error {
		added, err = tx.AddOrder(c.ctx, c.OrderID)
		if err != nil || !added {
			return err
		}
		if err := tx.Debit(c.ctx, c.Amount); err != nil {
			return err
		}
		return beforeCommit()
	})
	return added, err
}

func nothingMore() error { return nil }

func (c checkout) debitThenPay(key string) error {
	if _, err := c.debit(nothingMore); err != nil {
		return err
	}
	return c.pay(key)
}

func (c checkout) withWatchdog(work func() error) error {
	lock := renewal.New(c.client, "wallet")
	if err := lock.Lock(c.ctx, 10*time.Second); err != nil {
		return err
	}
	defer lock.Unlock(c.ctx)
	return work()
}

func (c checkout) keepsTheLock() error {
	return c.withWatchdog(func() error { return c.debitThenPay(c.OrderID) })
}

// cachesAndRetries turns a second click away, remembers paid orders in Redis, and repeats the payment itself.
func (c checkout) cachesAndRetries() error {
	if c.client.Exists(c.ctx, "paid:"+c.OrderID).Val() == 1 {
		return nil
	}
	lock := lua.New(c.client, c.OrderID)
	if taken, err := lock.TryLock(c.ctx, 30*time.Second); !taken {
		return errors.Join(shop.ErrBusy, err)
	}
	defer lock.Unlock(c.ctx)
	if _, err := c.debit(nothingMore); err != nil {
		return err
	}
	for c.pay("order "+c.OrderID) != nil {
		time.Sleep(time.Second)
	}
	c.client.Set(c.ctx, "paid:"+c.OrderID, 1, 0)
	return nil
}

func (c checkout) onlyChangesTheKey() error {
	return c.withWatchdog(func() error {
		_, err := c.debit(func() error { return c.pay(c.OrderID) })
		return err
	})
}

func (c checkout) knownMeansPaid() error {
	if added, err := c.debit(nothingMore); err != nil || !added {
		return err
	}
	return c.pay(c.OrderID)
}

func (c checkout) refunds() error {
	if _, err := c.debit(nothingMore); err != nil {
		return err
	}
	if err := c.pay(c.OrderID); err != nil {
		return errors.Join(err, c.refund())
	}
	return nil
}

// undoesAFailedCommit has not paid yet, but another request for its order may have.
func (c checkout) undoesAFailedCommit() error {
	if _, err := c.debit(nothingMore); err != nil {
		return errors.Join(err, c.refund())
	}
	return c.pay(c.OrderID)
}

func (c checkout) refund() error {
	return shop.Transact(c.ctx, c.wallet, func(tx shop.WalletTx) error {
		if removed, err := tx.RemoveOrder(c.ctx, c.OrderID); !removed {
			return err
		}
		return tx.Credit(c.ctx, c.Amount)
	})
}

func (c checkout) debitsEveryRequest() error {
	if err := shop.Transact(c.ctx, c.wallet, func(tx shop.WalletTx) error { return tx.Debit(c.ctx, c.Amount) }); err != nil {
		return err
	}
	return c.pay(c.OrderID)
}

func (c checkout) ignoresTheCommit() error {
	if _, err := c.debit(nothingMore); errors.Is(err, shop.ErrNoFunds) {
		return err
	}
	return c.pay(c.OrderID)
}

func (c checkout) refusesAfterAnError() error {
	if c.debitThenPay(c.OrderID) != nil {
		return shop.ErrNoFunds
	}
	return nil
}

// storesARefusedOrder takes the order for a debited one when it comes again.
func (c checkout) storesARefusedOrder() error {
	var refusal error
	err := shop.Transact(c.ctx, c.wallet, func(tx shop.WalletTx) error {
		added, err := tx.AddOrder(c.ctx, c.OrderID)
		if added {
			refusal = tx.Debit(c.ctx, c.Amount)
		}
		return err
	})
	if err != nil || refusal != nil {
		return cmp.Or(err, refusal)
	}
	return c.pay(c.OrderID)
}

// repeatsItsCommit takes a refusal of the second try for the effect of the first, but another order can have the money.
func (c checkout) repeatsItsCommit() error {
	_, err := c.debit(nothingMore)
	if err != nil && !errors.Is(err, shop.ErrNoFunds) {
		_, err = c.debit(nothingMore)
		if errors.Is(err, shop.ErrNoFunds) {
			err = nil
		}
	}
	if err != nil {
		return err
	}
	return c.pay(c.OrderID)
}

// reliesOnTheFirstClick never gives up, so only a crash ends its lease before the payment.
func (c checkout) reliesOnTheFirstClick() error {
	lock := lua.New(c.client, c.OrderID)
	taken, err := lock.TryLock(c.ctx, 30*time.Second)
	if !taken {
		time.Sleep(2 * time.Minute)
		return err
	}
	defer lock.Unlock(c.ctx)
	for {
		if err := c.debitThenPay(c.OrderID); err == nil || errors.Is(err, shop.ErrNoFunds) {
			return err
		}
	}
}

func (c checkout) paysFirst() error {
	if err := c.pay(c.OrderID); err != nil {
		return err
	}
	_, err := c.debit(nothingMore)
	return err
}

func (c checkout) locksForAnHour() error {
	lock := lua.New(c.client, c.OrderID)
	if taken, _ := lock.TryLock(c.ctx, time.Hour); !taken {
		return shop.ErrBusy
	}
	defer lock.Unlock(c.ctx)
	return c.debitThenPay(c.OrderID)
}

// The starter and the answer of the exercise are tested with those of all exercises.
func TestPaymentAnswers(t *testing.T) {
	paidTwice := i18n.Sprintf("order %s costs %d, but %d was paid and %d debited", "41", 60, 120, 60)
	refusedButPaid := i18n.Sprintf("order %s was refused for lack of funds but was paid", "43")
	unpaid := func(order string) string { return i18n.Sprintf("order %s was confirmed but had not been paid", order) }
	unequal := func(paid, debited int) string { return i18n.Sprintf("%d was paid, but %d debited", paid, debited) }
	for _, c := range []struct {
		name            string
		answer          func(checkout) error
		failsIn, damage string // "": it passes
	}{
		{"keeps the lock", checkout.keepsTheLock, "", ""},
		{"caches and retries", checkout.cachesAndRetries, "", ""},

		{"only changes the key", checkout.onlyChangesTheKey, "gives-up", unequal(60, 0)},
		{"known means paid", checkout.knownMeansPaid, "failed-call", unpaid("41")},
		{"refunds", checkout.refunds, "gives-up", unequal(60, 0)},
		{"undoes a failed commit", checkout.undoesAFailedCommit, "click-fault", unequal(60, 0)},
		{"stores a refused order", checkout.storesARefusedOrder, "in-turn", refusedButPaid},
		{"repeats its commit", checkout.repeatsItsCommit, "two-fault", unequal(120, 60)},
		{"relies on the first click", checkout.reliesOnTheFirstClick, "click-crash", unpaid("41")},
		{"ignores the commit", checkout.ignoresTheCommit, "failed-call", unequal(60, 0)},
		{"a new key", func(c checkout) error { return c.debitThenPay(rand.Text()) }, "same-order", paidTwice},
		{"no key", func(c checkout) error { return c.debitThenPay("") }, "same-order", paidTwice},
		{"one key", func(c checkout) error { return c.debitThenPay("key") }, "in-turn", unpaid("42")},
		{"debits every request", checkout.debitsEveryRequest, "same-order", unequal(60, 120)},
		{"refuses after an error", checkout.refusesAfterAnError, "failed-call",
			i18n.Sprintf("order %s was answered with ErrNoFunds, although the balance was not too low: %d was paid, but %d debited", "41", 0, 60)},
		{"always refuses", func(checkout) error { return shop.ErrNoFunds }, "same-order",
			i18n.Sprintf("order %s was refused, although the balance is %d", "41", 150)},
		{"pays first", checkout.paysFirst, "in-turn", refusedButPaid},
		{"locks for an hour", checkout.locksForAnHour, "crash", shop.ErrBusy.Error()},
	} {
		t.Run(c.name, func(t *testing.T) {
			if c.failsIn != "same-order" { // the first situation, and the quickest
				testlevel.Long(t)
			}
			failsIn, damage := checkPayment(t, c.answer)
			require.Equal(t, c.failsIn, failsIn, damage)
			require.Contains(t, damage, c.damage)
		})
	}
}

// checkPayment returns the first situation in which an answer fails, and its damage. It also replays that run.
func checkPayment(t *testing.T, answer func(checkout) error) (failsIn, damage string) {
	e, _ := shopcheck.ExerciseIn("simulations/shop/exercise15")
	handler, err := e.Handler(func(int) any {
		return func(ctx context.Context, client *redis.Client, wallet shop.Wallet, provider shop.Provider, payment shop.Payment) error {
			return answer(checkout{ctx, client, wallet, provider, payment})
		}
	})
	require.NoError(t, err)
	for _, s := range e.Situations() {
		result, err := e.Check(t, handler, s, "")
		require.NoError(t, err, s.Name)
		if result.Failure == "" {
			continue
		}
		t.Log("\n" + shopcheck.Timeline(result))
		selected, steps, err := e.Select("", result.Schedule)
		require.NoError(t, err)
		again, err := e.Check(t, handler, selected[0], steps)
		require.NoError(t, err)
		require.Equal(t, result.Failure, again.Failure)
		return s.Name, result.Failure
	}
	return "", ""
}
