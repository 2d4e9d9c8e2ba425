package shopcheck

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/shop"
)

// Checkout is the function of the payment exercise. payment_model.go has its wallet and its provider.
type Checkout = func(context.Context, *redis.Client, shop.Wallet, shop.Provider, shop.Payment) error

func payment() *Application {
	const failedCall, crash = faults.KindFailedCall, faults.KindCrash
	const day = 24 * time.Hour // the task states it
	one := checkouts{funds: 100, orders: [][]string{{"41"}}}
	again := checkouts{funds: 150, orders: [][]string{{"41", "41"}}}
	inTurn := checkouts{funds: 150, orders: [][]string{{"41", "42", "43", "42", "43"}}}
	click := checkouts{funds: 100, orders: [][]string{{"41"}, {"41"}}}
	two := checkouts{funds: 100, orders: [][]string{{"41"}, {"42"}}}
	givesUp := checkouts{funds: 100, orders: one.orders, givesUp: true}
	comesBack := checkouts{funds: 100, orders: one.orders, comesBack: afterRecovery}
	down := checkouts{funds: 100, orders: one.orders, down: callOutage}
	silent := checkouts{funds: 100, orders: one.orders, silent: callOutage, givesUp: true}
	noRedis := checkouts{funds: 100, orders: one.orders, redisDown: callOutage}
	nextDay := checkouts{funds: 100, orders: one.orders, givesUp: true, comesBack: day}
	lastClick := checkouts{funds: 100, orders: click.orders, givesUp: true}

	within := func(kinds faults.Kinds) appcheck.Bounds { return timed(15*time.Minute, kinds) }
	overlap, twoFaults := within(0), within(failedCall|crash)
	overlap.Preemptions, twoFaults.Faults = 2, 2
	crashInOverlap := within(crash)
	crashInOverlap.Preemptions = 1
	answerAgain := i18n.Mark("After a crash, answer again within a minute.")
	return &Application{
		Function: "Checkout", Parameters: "context.Context, *redis.Client, shop.Wallet, shop.Provider, shop.Payment",
		Accepts: hasType[Checkout],
		Untried: i18n.Mark("Not tried: a pause that outlasts the lease, a Redis failover, a Redis error or a second fault while requests overlap, a third fault, an outage of more than a minute, and a provider that declines a payment or forgets a key."),
		Situations: []Situation{
			again.situation("same-order", i18n.Mark("the same order twice in a row"), within(0)),
			inTurn.situation("in-turn", i18n.Mark("3 orders in turn, with money for 2"), within(0)),
			one.situation("failed-call", i18n.Mark("a payment or a commit fails"), within(failedCall)),
			givesUp.situation("gives-up", i18n.Mark("up to 2 faults, and the client gives up"), twoFaults),
			{
				Name: "crash", Title: i18n.Mark("a crash, and the client comes back"),
				rules: rules{unserved: answerAgain, overdue: answerAgain},
				Run:   comesBack.run, Bounds: timed(afterRecovery+10*time.Second, crash),
			},
			one.situation("redis-error", i18n.Mark("a Redis request or reply is lost"), within(faults.KindLostRequest|faults.KindLostReply)),
			{
				Name: "redis-down", Title: i18n.Mark("Redis is down for a minute"),
				rules: rules{wrongAnswer: i18n.Mark("Answer with nil if the order is paid, and with ErrNoFunds if the balance is too low. Commands to Redis can fail.")},
				Run:   noRedis.run, Bounds: within(0),
			},
			down.situation("outage", i18n.Mark("the provider is down for a minute"), within(0)),
			silent.situation("no-replies", i18n.Mark("Pay pays without replying for a minute"), within(0)),
			nextDay.situation("next-day", i18n.Mark("a fault, and a retry a day later"), timed(day+time.Hour, failedCall|crash)),
			click.situation("double-click", i18n.Mark("the same order twice at once"), overlap),
			two.situation("two-orders", i18n.Mark("2 orders at once, with money for 1"), overlap),
			lastClick.situation("click-fault", i18n.Mark("a double click, a failure, and no retry"), within(failedCall)),
			click.situation("click-crash", i18n.Mark("a double click and a crash"), crashInOverlap),
			two.situation("two-fault", i18n.Mark("2 orders at once, and a fault"), within(failedCall|crash)),
		},
	}
}

// checkouts says who pays what.
type checkouts struct {
	funds     int
	orders    [][]string    // each process handles its orders in turn
	givesUp   bool          // the client does not repeat a request at the same process
	comesBack time.Duration // when it repeats its open requests at another process; 0: never

	down, silent time.Duration // for how long the provider is so
	redisDown    time.Duration // for how long all commands to Redis fail
}

func (c checkouts) situation(name, title string, bounds appcheck.Bounds) Situation {
	return Situation{Name: name, Title: title, Bounds: bounds, Run: c.run}
}

func (c checkouts) run(run *appcheck.Run, start func(process int) any) damage {
	customer := &customer{
		wallet: &wallet{balance: c.funds, orders: map[string]bool{}, locks: map[string]*walletTx{}},
		provider: &provider{
			downUntil: time.Now().Add(c.down), silentUntil: time.Now().Add(c.silent),
			keys: map[string]bool{}, paid: map[string]int{}, lastKey: map[string]string{},
		},
	}
	process := func(i int, requests []*paymentRequest, waits ...time.Duration) {
		checkout := start(i).(Checkout)
		run.Process(func(ctx context.Context, client *redis.Client) {
			if c.redisDown > 0 {
				client.AddHook(failUntil(time.Now().Add(c.redisDown)))
			}
			for _, r := range requests {
				customer.send(ctx, client, checkout, r, waits)
			}
		})
	}
	waits := []time.Duration{0, time.Second, afterRecovery, afterRecovery} // a late commit can lock its rows for a minute
	if c.givesUp {
		waits = waits[:1]
	}
	for i, orders := range c.orders {
		process(i, customer.plan(orders), waits...)
	}
	if c.comesBack > 0 {
		process(len(c.orders), customer.requests, c.comesBack, time.Second)
	}
	run.Wait()
	found := customer.damage(c.funds, !c.givesUp)
	if found.kind == wrongData && customer.provider.paidWithNewKey {
		run.SetCause(cause.NewPaymentKey)
	}
	return found
}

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
			appcheck.Step(ctx, i18n.Sprintf("receives a retry of order %s", r.order))
		}
		err := checkout(ctx, client, c.wallet, c.provider, shop.Payment{OrderID: r.order, Amount: Price})
		if errors.Is(err, shop.ErrNoFunds) {
			appcheck.Note(ctx, i18n.Sprintf("answers order %s with ErrNoFunds", r.order))
		}
		if c.record(r, err) {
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
func (c *customer) damage(funds int, needsAnswers bool) damage {
	if len(c.unpaid) > 0 {
		return damage{wrongAnswer, i18n.Sprintf("order %s was confirmed but had not been paid", c.unpaid[0])}
	}
	settled := !slices.ContainsFunc(c.requests, func(r *paymentRequest) bool { return !r.answered })
	d := books{
		funds: funds, balance: c.wallet.balance, stored: c.wallet.orders, paid: c.provider.paid, refused: c.refused, settled: settled,
	}.damage()
	if d.kind == noDamage && needsAnswers && len(c.abandoned) > 0 {
		r := c.abandoned[0]
		return damage{unserved, i18n.Sprintf("order %s never gets an answer; its last error is %s", r.order, strconv.Quote(r.lastError))}
	}
	return d
}

// Price is the amount of every order.
const Price = 60

// books is the money after a run of the payment.
type books struct {
	funds, balance int             // of the wallet, before and after
	stored         map[string]bool // the wallet's orders
	paid           map[string]int  // by order
	refused        []string        // the orders that got shop.ErrNoFunds
	settled        bool            // every request has an answer
}

// damage says what is wrong with the books. A debit without its payment is
// no damage until the books are settled, because a process can crash between the two.
func (b books) damage() damage {
	paid, debited := 0, b.funds-b.balance
	for _, order := range slices.Sorted(maps.Keys(b.paid)) {
		if b.paid[order] != Price {
			return damage{wrongData, i18n.Sprintf("order %s costs %d, but %d was paid and %d debited", order, Price, b.paid[order], debited)}
		}
		paid += Price
	}
	debitedTooMuch := b.settled && paid < debited
	for _, order := range b.refused {
		if b.paid[order] > 0 {
			return damage{wrongAnswer, i18n.Sprintf("order %s was refused for lack of funds but was paid", order)}
		}
		if b.stored[order] && debitedTooMuch {
			return damage{wrongAnswer, i18n.Sprintf("order %s was answered with ErrNoFunds, although the balance was not too low: %d was paid, but %d debited", order, paid, debited)}
		}
	}
	switch {
	case paid > debited || debitedTooMuch:
		return damage{wrongData, i18n.Sprintf("%d was paid, but %d debited", paid, debited)}
	case len(b.refused) > 0 && b.balance >= Price:
		return damage{wrongAnswer, i18n.Sprintf("order %s was refused, although the balance is %d", b.refused[0], b.balance)}
	}
	return damage{}
}
