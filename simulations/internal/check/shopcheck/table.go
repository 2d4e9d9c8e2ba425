package shopcheck

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/shop"
)

// Handlers returns the rows of the table in the shop's lesson.
func Handlers() []Handler {
	const folder = "simulations/shop/"
	return []Handler{
		{Name: "no-lock", Title: i18n.Mark("no lock"), Source: folder + "shop.go:Sell", New: shared(withoutLock)},
		{Name: "mutex", Title: i18n.Mark("a local mutex"), Source: folder + "locked.go:SellWithMutex", New: withOwnMutex},
		{Name: "stage3", Title: i18n.Mark("stage 3's lock"), Source: folder + "locked.go:SellWithLock", New: shared(OnPlain(shop.SellWithLock))},
		{Name: "stage5", Title: i18n.Mark("stage 5's lock"), Source: folder + "locked.go:SellWithWatchdog", New: shared(OnPlain(shop.SellWithWatchdog))},
		{Name: "write-token", Title: i18n.Mark("a fencing token on writes only"), Source: folder + "guarded.go:SellWithTokenOnWrites", New: shared(shop.SellWithTokenOnWrites)},
		{Name: "token", Title: i18n.Mark("a fencing token on reads and writes"), Source: folder + "guarded.go:SellWithToken", New: shared(shop.SellWithToken)},
		{Name: "update", Title: i18n.Mark("a conditional update"), Source: folder + "guarded.go:SellWithConditionalUpdate", New: shared(withConditionalUpdate)},
		{Name: "script", Title: i18n.Mark("the stock in Redis, with a Lua script"), Source: folder + "script.go:SellWithScriptWithoutID", New: shared(OnPlain(shop.SellWithScriptWithoutID)), StockInRedis: true},
		{Name: "script-id", Title: i18n.Mark("a Lua script with an order ID"), Source: folder + "script.go:SellWithScript", New: shared(OnPlain(shop.SellWithScript)), StockInRedis: true},
	}
}

// OnPlain adapts a handler that gets only reads, writes and transactions.
func OnPlain(buy func(context.Context, *redis.Client, shop.DB, shop.Order) error) Buy {
	return func(ctx context.Context, client *redis.Client, db shop.GuardedDB, order shop.Order) error {
		return buy(ctx, client, Plain(db), order)
	}
}

// shared is Handler.New for a function without variables of its own.
func shared(buy Buy) func(int) Buy { return func(int) Buy { return buy } }

func withoutLock(ctx context.Context, _ *redis.Client, db shop.GuardedDB, order shop.Order) error {
	return shop.Sell(ctx, Plain(db), order)
}

func withOwnMutex(int) Buy {
	var mu sync.Mutex
	return func(ctx context.Context, _ *redis.Client, db shop.GuardedDB, order shop.Order) error {
		return shop.SellWithMutex(ctx, &mu, Plain(db), order)
	}
}

func withConditionalUpdate(ctx context.Context, _ *redis.Client, db shop.GuardedDB, order shop.Order) error {
	return shop.SellWithConditionalUpdate(ctx, db, order)
}

// Situations returns the columns of the table. In each, two buyers want the last ticket.
func Situations() []Situation {
	both, slow := Requests("Ann", "Bob"), Requests("Ann", "Bob")
	slow[0].Works, slow[1].Arrives = 15*time.Second, 11*time.Second
	lateCommit := Within(0, faults.KindFailedCall)
	lateCommit.TimeLimit = 10 * time.Second // the commit is up to half of this late, so no lease ends
	return []Situation{
		{Name: "simultaneous", Title: i18n.Mark("simultaneous requests"), Stock: 1, Requests: both, MinSales: 1, Bounds: Within(0, 0)},
		{Name: "slow", Title: i18n.Mark("slow work"), Stock: 1, Requests: slow, MinSales: 1, Bounds: Within(0, 0)},
		{Name: "pause", Title: i18n.Mark("a long pause"), Stock: 1, Requests: both, Bounds: Within(1, 0), resends: true},
		{Name: "crash", Title: i18n.Mark("a crash"), Stock: 1, Requests: both, Bounds: Within(0, faults.KindCrash)},
		{Name: "failover", Title: i18n.Mark("a Redis failover"), Stock: 1, Requests: both, Bounds: Within(0, faults.KindFailover)},
		{Name: "commit", Title: i18n.Mark("a commit without a reply"), Stock: 1, Requests: both, Bounds: lateCommit},
	}
}

// BoundsFor returns the bounds within which a handler is explored. A pause can outlast the time for which go-redis waits
// for a reply, and go-redis then resends the command. That is only tried on a stock in Redis: the locks have their own
// checks for it, and would have too many runs here.
func (s Situation) BoundsFor(h Handler) appcheck.Bounds {
	b := s.Bounds
	if s.resends && h.StockInRedis {
		b.Faults, b.Kinds = 1, faults.KindResend
	}
	return b
}

// Requests returns simultaneous requests of these buyers.
func Requests(buyers ...string) (requests []Request) {
	for i, buyer := range buyers {
		requests = append(requests, Request{Order: shop.Order{ID: fmt.Sprint(i + 1), Buyer: buyer}})
	}
	return requests
}

// Within returns bounds with two preemptions, and with one fault if there are kinds.
func Within(expiries int, kinds faults.Kinds) appcheck.Bounds {
	b := appcheck.DefaultBounds()
	b.Expiries, b.Delays, b.Preemptions, b.TimeLimit = expiries, 0, 2, time.Minute
	b.TrustsSubscriptions = true // the shop is not about the inside of a lock
	if kinds != 0 {
		b.Faults, b.Kinds = 1, kinds
	}
	return b
}

// FindHandler returns the row with that name.
func FindHandler(name string) (Handler, error) {
	return find("HANDLER", name, Handlers(), func(h Handler) string { return h.Name })
}

// FindSituation returns the column with that name.
func FindSituation(name string) (Situation, error) {
	return find("CASE", name, Situations(), func(s Situation) string { return s.Name })
}

func find[T any](variable, name string, all []T, nameOf func(T) string) (found T, err error) {
	var names []string
	for _, item := range all {
		names = append(names, nameOf(item))
	}
	if i := slices.Index(names, strings.ToLower(name)); i >= 0 {
		return all[i], nil
	}
	return found, i18n.Errorf("%s must be one of: %s", variable, strings.Join(names, ", "))
}

// Mark is what the lesson's table says about a handler in a situation.
type Mark int

const (
	Right         Mark = iota // in every run that was tried
	SoldTwice                 // in the simplest run that damages the data
	NotSold                   // in that run, the ticket has left the stock, and no buyer has it
	NotApplicable             // the fault is one of Redis, which the handler does not use
)

// String returns the text of a cell, in the language of the output.
func (m Mark) String() string {
	return [...]string{Right: "✅", SoldTwice: i18n.Text("twice"), NotSold: i18n.Text("unsold"), NotApplicable: "–"}[m]
}

// ExploreCell is Explore for a cell of the table, and also returns its mark.
func ExploreCell(t *testing.T, h Handler, s Situation) (appcheck.Result, Mark, error) {
	result, err := Explore(t, h, s)
	usesRedis := slices.ContainsFunc(result.Trace, func(e trace.Event) bool { return e.Kind == trace.Carried })
	switch {
	case err != nil:
		return result, Right, err
	case s.Bounds.Kinds == faults.KindFailover && !usesRedis:
		return result, NotApplicable, nil
	case result.Failure == "":
		return result, Right, nil
	}
	mark := NotSold
	s.observe = func(o Outcome) {
		if s.oversold(o) {
			mark = SoldTwice
		}
	}
	_, err = Replay(t, h, s, result.Schedule)
	return result, mark, err
}

// oversold reports whether a ticket has two buyers, or has a buyer and is still for sale.
func (s Situation) oversold(o Outcome) bool { return len(o.Tickets)+max(o.Stock, 0) > s.Stock }
