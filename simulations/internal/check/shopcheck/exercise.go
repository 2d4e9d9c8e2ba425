package shopcheck

import (
	"cmp"
	"context"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/shop"
)

// HandlerFile is the file of an exercise that the reader edits.
const HandlerFile = "handler.go"

// Exercise is a handler with one mistake, and what it must survive. Package workshop manages its files.
type Exercise struct {
	Number         int
	Title, Heading string // see workshop.Exercise
	Optional       bool   // make next leaves it out
	Lesson         string // the name of its command and of its page in simulations/shop; "": the lesson of the shop
	Taught         string // follows a pass, if the next task comes before the rest of the lesson; i18n.Lookup translates it

	FailsIn     string      // the first situation in which the starter fails
	OnePerBuyer bool        // a buyer can click twice
	Guarded     bool        // the database has conditional writes and a unique key, and a lease can end during a sale
	Extra       []Situation // for the near misses of this exercise

	Own *Application // replaces the sale of tickets, and the three fields above; nil: the exercise is about Buy
}

// Application is the subject of an exercise that does not sell tickets.
type Application struct {
	Function   string                  // that the reader corrects: "Pay"
	Parameters string                  // of that function, for a reader: "context.Context, *redis.Client"
	Accepts    func(function any) bool // see hasType
	Situations []Situation             // each has Run
	Untried    string                  // a sentence on what the situations leave out; i18n.Lookup translates it

	Decisive func(trace.Event) bool // the steps that a shortened timeline keeps first; nil: there are none
}

// hasType reports whether a function has the type F, which must be an alias.
func hasType[F any](function any) bool {
	_, ok := function.(F)
	return ok
}

// Function returns the name of the function that the reader corrects.
func (e Exercise) Function() string {
	if e.Own != nil {
		return e.Own.Function
	}
	return "Buy"
}

// Handler returns the reader's handler. start initializes the package of a process, and returns its Function. The
// error says which type that must have.
func (e Exercise) Handler(start func(process int) any) (Handler, error) {
	switch {
	case e.Own != nil && !e.Own.Accepts(start(0)):
		return Handler{}, i18n.Errorf(wrongFunction, e.Own.Function, e.Own.Parameters)
	case e.Own != nil:
		return Handler{Start: start}, nil
	case e.Guarded:
		return handlerOf(start, "shop.GuardedDB", func(buy buyOn[shop.GuardedDB]) Buy { return buy })
	}
	return handlerOf(start, "shop.DB", OnPlain)
}

const wrongFunction = "the exercise needs func %s(%s) error"

type buyOn[DB any] = func(context.Context, *redis.Client, DB, shop.Order) error

func handlerOf[F any](start func(process int) any, database string, adapt func(F) Buy) (Handler, error) {
	if _, ok := start(0).(F); !ok {
		return Handler{}, i18n.Errorf(wrongFunction, "Buy", "context.Context, *redis.Client, "+database+", shop.Order")
	}
	return Handler{New: func(process int) Buy { return adapt(start(process).(F)) }}, nil
}

// situationMark separates a schedule from its situation: "AAcBB-crash". A schedule without it is for Exercise.FailsIn.
const situationMark = "-"

// Select returns the situations that a command asks for, and the steps of its schedule. Without a name and a schedule,
// it returns all situations.
func (e Exercise) Select(name, text string) (situations []Situation, steps string, err error) {
	if name == "" && text == "" {
		return e.Situations(), "", nil
	}
	steps, suffix, _ := strings.Cut(text, situationMark)
	s, err := e.FindSituation(cmp.Or(name, suffix, e.FailsIn))
	return []Situation{s}, steps, err
}

// Check explores a situation, or replays the steps if there are any. Besides the data, it checks that the handler
// releases its own locks, and no others. The schedule of the result is one for Select. The error says why there is no
// verdict.
func (e Exercise) Check(t *testing.T, h Handler, s Situation, steps string) (result appcheck.Result, err error) {
	defer search.TuneMemory()()
	program := s.program(h)
	switch {
	case s.Bounds.Faults > 0 || s.Bounds.Expiries > 0: // a lock can remain until its lease ends
	case schedule.Disturbed(steps): // the reader has added a fault, so a request may fail
		s.MinSales = 0
		program = s.program(h)
	case s.MinSales > 0: // otherwise a handler may run out of time before it unlocks
		program = requireUnlock(program)
	}
	if s.keepsLeases(steps) {
		program = requireOwner(program)
	}
	if steps == "" {
		result, err = appcheck.Explore(t, program, s.Bounds)
	} else {
		result, err = appcheck.Replay(t, program, s.Bounds, steps)
	}
	if result.Stopped {
		return result, errTooManyRuns
	}
	if result.Failure != "" && result.Overdue {
		result.Failure += s.brokenRule(overdue, len(result.Faults))
	}
	result.Trace = withoutLockDetails(result.Trace)
	for n := len(result.Trace); n > 0 && result.Trace[n-1].Kind == trace.KeyExpired; n-- { // no step depends on these
		result.Trace = result.Trace[:n-1]
	}
	if result.Schedule != "" && s.Name != e.FailsIn {
		result.Schedule += situationMark + s.Name
	}
	return result, err
}

// requireUnlock also fails a run that leaves the key of one of the lab's locks behind.
func requireUnlock(program appcheck.Program) appcheck.Program {
	return func(run *appcheck.Run) {
		program(run)
		keys := run.Redis().Keys(context.Background(), "lock:{*}").Val()
		if len(keys) > 0 && !run.Failed() {
			run.Fail(i18n.Sprintf("%s is still locked after the last request finished", keys[0]))
		}
	}
}
