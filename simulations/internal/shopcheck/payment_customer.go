package shopcheck

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/appcheck"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/shop"
)

// customer is the client of the handler. It repeats each request until that has an answer: nil or shop.ErrNoFunds.
type customer struct {
	wallet   *wallet
	provider *provider
	requests []*paymentRequest

	mu        sync.Mutex // also for the fields of the requests
	refused   []string   // orders
	unpaid    []string   // orders that were confirmed before their payment
	abandoned []*paymentRequest
}

type paymentRequest struct {
	order          string
	sent, answered bool
	lastError      string
}

func (c *customer) plan(orders []string) (requests []*paymentRequest) {
	for _, order := range orders {
		requests = append(requests, &paymentRequest{order: order})
	}
	c.requests = append(c.requests, requests...)
	return requests
}

// send tries a request after each of the waits, until it has an answer.
func (c *customer) send(ctx context.Context, client *redis.Client, checkout Checkout, r *paymentRequest, waits []time.Duration) {
	for _, wait := range waits {
		time.Sleep(wait)
		sent, answered := c.begin(r)
		if answered {
			return
		}
		if sent {
			appcheck.Step(ctx, i18n.Sprintf("the client repeats order %s", r.order))
		}
		if c.record(r, checkout(ctx, client, c.wallet, c.provider, shop.Payment{OrderID: r.order, Amount: Price})) {
			return
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.abandoned = append(c.abandoned, r)
}

// begin marks a request as sent, and returns its earlier state.
func (c *customer) begin(r *paymentRequest) (sent, answered bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	sent, r.sent = r.sent, true
	return sent, r.answered
}

// record notes the result of a try, and reports whether it is an answer.
func (c *customer) record(r *paymentRequest, err error) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case errors.Is(err, shop.ErrNoFunds):
		c.refused = append(c.refused, r.order)
	case err != nil:
		r.lastError = err.Error()
		return false
	case !c.provider.hasPaid(r.order):
		c.unpaid = append(c.unpaid, r.order)
	}
	r.answered = true
	return true
}

// damage is books.damage, and also checks the answers.
func (c *customer) damage(funds int, needsAnswers bool) string {
	if len(c.unpaid) > 0 {
		return i18n.Sprintf("order %s was confirmed, but had not been paid", c.unpaid[0])
	}
	settled := !slices.ContainsFunc(c.requests, func(r *paymentRequest) bool { return !r.answered })
	damage := books{funds: funds, balance: c.wallet.balance, paid: c.provider.paid, refused: c.refused, settled: settled}.damage()
	if damage == "" && needsAnswers && len(c.abandoned) > 0 {
		r := c.abandoned[0]
		return i18n.Sprintf("order %s never gets an answer; its last error is %s", r.order, strconv.Quote(r.lastError))
	}
	return damage
}
