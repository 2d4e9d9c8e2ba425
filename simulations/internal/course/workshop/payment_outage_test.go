package workshop

import (
	"crypto/rand"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/shop"
	renewal "redislocklab/stage5_renewal"
)

// triesThreeTimes outlasts the faults of a run, but not an outage. It then leaves the result to giveUp.
func (c checkout) triesThreeTimes(giveUp func(error) error) error {
	_, err := c.debit(nothingMore)
	if err != nil {
		return err
	}
	for range 3 {
		err = c.pay(c.OrderID)
		if err == nil {
			return nil
		}
	}
	return giveUp(err)
}

func (c checkout) keepsItsKeyInRedis() error {
	if err := c.client.SetNX(c.ctx, c.OrderID, rand.Text(), time.Hour).Err(); err != nil {
		return err
	}
	key, err := c.client.Get(c.ctx, c.OrderID).Result()
	if err != nil {
		return err
	}
	return c.debitThenPay(key)
}

// locksFor leaves the result to failed if it does not get the lock.
func (c checkout) locksFor(ttl time.Duration, failed func(error) error) error {
	lock := renewal.New(c.client, "wallet")
	if err := lock.Lock(c.ctx, ttl); err != nil {
		return failed(err)
	}
	defer lock.Unlock(c.ctx)
	return c.debitThenPay(c.OrderID)
}

func TestPaymentAnswersThatFailOnlyWithTime(t *testing.T) {
	testlevel.Long(t)
	paidTwice := i18n.Sprintf("order %s costs %d, but %d was paid and %d debited", "41", 60, 120, 60)
	for name, c := range map[string]struct {
		answer          func(checkout) error
		failsIn, damage string
	}{
		"retries and confirms": {
			func(c checkout) error { return c.triesThreeTimes(func(error) error { return nil }) },
			"outage", i18n.Sprintf("order %s was confirmed but had not been paid", "41"),
		},
		"retries and refunds": {
			func(c checkout) error {
				return c.triesThreeTimes(func(err error) error { return errors.Join(err, c.refund()) })
			},
			"no-replies", i18n.Sprintf("%d was paid, but %d debited", 60, 0),
		},
		"confirms if Lock fails": {
			func(c checkout) error { return c.locksFor(30*time.Second, func(error) error { return nil }) },
			"redis-down", i18n.Sprintf("order %s was confirmed but had not been paid", "41"),
		},
		"refuses if Lock fails": {
			func(c checkout) error {
				return c.locksFor(10*time.Second, func(error) error { return shop.ErrNoFunds })
			},
			"redis-down", i18n.Sprintf("order %s was refused, although the balance is %d", "41", 100),
		},
		"waits for a lease of ten minutes": {
			func(c checkout) error { return c.locksFor(10*time.Minute, func(err error) error { return err }) },
			"crash", "After a crash, answer again within a minute.",
		},
		"a key that expires": {checkout.keepsItsKeyInRedis, "next-day", paidTwice},
		"a key with the date": {
			func(c checkout) error { return c.debitThenPay(c.OrderID + time.Now().Format(time.DateOnly)) },
			"next-day", paidTwice,
		},
	} {
		t.Run(name, func(t *testing.T) {
			failsIn, damage := checkPayment(t, c.answer)
			require.Equal(t, c.failsIn, failsIn, damage)
			require.Contains(t, damage, c.damage)
		})
	}
}
