package shopcheck

import (
	"context"
	"fmt"
	"slices"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/shop"
)

// HandlerFile is the file of an exercise that the reader edits.
const HandlerFile = "handler.go"

// Exercise is a handler with a correct lock and one mistake. Package workshop manages its files.
type Exercise struct {
	Number      int
	Title       string
	Task        string      // also at the top of the starter, with the rules
	FailsIn     string      // the first situation in which the starter fails
	OnePerBuyer bool        // a buyer can click twice
	Extra       []Situation // for the near misses of this exercise
	Guarded     bool        // the database has conditional writes and a unique key, and a lease can end during a sale
}

// Exercises returns the exercises of the shop, in their order.
func Exercises() []Exercise {
	return []Exercise{
		{Number: 9, Title: "a stock that is out of date", Task: staleTask, FailsIn: "last-ticket", Extra: []Situation{late("Bob")}},
		{Number: 10, Title: "a lock inside a transaction", Task: commitTask, FailsIn: "last-ticket", Extra: []Situation{late("Bob")}},
		{
			Number: 11, Title: "one ticket per buyer", Task: nameTask, FailsIn: "double-click", OnePerBuyer: true,
			Extra: []Situation{late("Ann"), retryAfterCrash()},
		},
		{Number: 12, Title: "a sale without the lock", Task: refusalTask, FailsIn: "last-ticket", Extra: []Situation{outage(), deadHolder()}},
		{Number: 13, Title: "a handler that waits for itself", Task: reentryTask, FailsIn: "one-buyer", OnePerBuyer: true},
		{
			Number: 14, Title: "a pause beyond the lease", Task: pauseTask, FailsIn: "long-pause", OnePerBuyer: true, Guarded: true,
			Extra: []Situation{pausedClick()},
		},
	}
}

const (
	staleTask = "Buy holds the lock while it writes, and still sells the last ticket twice. " +
		"Make it decide on a stock that is up to date."
	commitTask = "Buy locks inside its transaction, like a Java method with @Transactional that locks in its body. " +
		"Make sure that the next holder sees the sale."
	nameTask = "A buyer who clicks twice gets two tickets, although Buy checks this under a lock. " +
		"Make the lock exclude the right requests."
	refusalTask = "Buy asks for the lock, and sells whatever the answer is. " +
		"Handle each result of TryLock."
	reentryTask = "Buy calls a function that takes the same lock, and waits for ever. " +
		"Redisson's lock is reentrant: the thread that holds it may take it again. " +
		"Go has no such locks, because a goroutine has no identity. Lock only once."
	pauseTask = "Buy uses the lock correctly, but its process can be paused until the lease has ended. " +
		"Keep the data right anyway. The database now has conditional writes (shop.GuardedTx), and a unique key on the buyer."
)

const (
	stockRule   = "Never oversell, and keep the stock in step with the tickets."
	buyerRule   = "Sell at most one ticket to each buyer."
	resultRule  = "Return nil only if the ticket is stored. Release each lock."
	serviceRule = "Serve a buyer who comes alone, and at least one of several."
	faultRule   = "A sale can take 3 seconds, and a command to Redis can fail."
	pauseRule   = "A sale can take any time, and a command to Redis can fail."
	crashRule   = "After a crash, sell again within a minute."
)

// Rules returns what the situations of the exercise check.
func (e Exercise) Rules() []string {
	rules := []string{stockRule}
	if e.OnePerBuyer {
		rules = append(rules, buyerRule)
	}
	faults := faultRule
	if e.Guarded {
		faults = pauseRule
	}
	return append(rules, resultRule, serviceRule, faults, crashRule)
}

// Folder returns the folder of the exercise, from the root of the repository.
func (e Exercise) Folder() string { return fmt.Sprint("simulations/shop/exercise", e.Number) }

// ExerciseIn returns the exercise with that folder, if it is one of the shop.
func ExerciseIn(folder string) (e Exercise, found bool) {
	all := Exercises()
	if i := slices.IndexFunc(all, func(e Exercise) bool { return e.Folder() == folder }); i >= 0 {
		return all[i], true
	}
	return Exercise{}, false
}

const wrongBuy = "the exercise needs func Buy(context.Context, *redis.Client, %s, shop.Order) error"

// Handler returns the reader's handler. start initializes the package of a process, and returns its function Buy. The
// error says which type that must have.
func (e Exercise) Handler(start func(process int) any) (Handler, error) {
	if e.Guarded {
		return handlerOf(start, "shop.GuardedDB", func(buy buyOn[shop.GuardedDB]) Buy { return buy })
	}
	return handlerOf(start, "shop.DB", OnPlain)
}

type buyOn[DB any] = func(context.Context, *redis.Client, DB, shop.Order) error

func handlerOf[F any](start func(process int) any, database string, adapt func(F) Buy) (Handler, error) {
	if _, ok := start(0).(F); !ok {
		return Handler{}, fmt.Errorf(wrongBuy, database)
	}
	return Handler{New: func(process int) Buy { return adapt(start(process).(F)) }}, nil
}
