// Package shopcheck runs handlers of the ticket shop on a model of its database, and checks the data. Start with
// check.go; damage.go says what right data is. database.go and queries.go are the model, and table.go has the
// handlers, situations and cells of the lesson's table. exercise.go checks the handler of an exercise.
// The files whose names begin with "payment" are for exercise 15.
//
// # The situations of the exercises
//
// A handler can use the lock of any stage, and can wait or poll. Each request runs in a process of its own, with its own package
// variables, so a sync.Mutex does not help. Except in situations with a pause beyond the lease, a run fails if a process deletes,
// replaces or shortens another's lock: a key lock:{name}, or one that was set with NX and a TTL.
//
// In a preemption, a process is interrupted so that another one goes first. Exercises 9 to 14 try these situations:
//
//   - one-buyer, in-turn: buyers come alone, and must be served while there are tickets.
//   - last-ticket, two-tickets: two buyers come at once, with up to two preemptions.
//   - slow: two more buyers come during a sale of 3 seconds.
//   - slow-alone: a buyer who comes alone must be served by a sale of 3 seconds.
//   - redis-error: two sales overlap, and any one request or reply of Redis is lost.
//   - crash: a process crashes at any step, and a buyer must be served a minute later.
//   - outage: two buyers arrive while Redis is down for 20 seconds.
//
// Some of them try more:
//
//   - lost-unlock (9 to 13): the next buyer arrives just as a sale ends, with one preemption, and any one reply of Redis is lost.
//   - late (9 to 11): two requests overlap, with one preemption. A process can be delayed by up to a second while the other
//     sleeps, at most twice in a run.
//   - second-visit, double-click (11, 13, 14): one buyer orders twice, later or at the same time.
//   - retry, error-retry (11, 13, 14): a process crashes at any step, or any one request or reply of Redis is lost. The
//     buyer tries again a minute later.
//   - slow-click, error-click (11, 13): a buyer clicks again during a sale, with one preemption. The sale takes almost
//     3 seconds, or any one request or reply of Redis is lost.
//   - outage-click (11, 13): a buyer clicks twice while Redis is down for 15 seconds.
//   - dead-holder (12): two buyers arrive while the key of a crashed holder still exists.
//   - long-pause, pause-two (14): a lease ends at any step. Its holder resumes before, during or after the next sale.
//   - stall (14): a write is a minute late.
//   - pause-click (14): one buyer sends two requests, and a process is paused beyond its lease.
//   - commit (14): a commit returns an error, and takes effect at once, later or never.
//   - commit-retry (14): a commit returns an error, and the buyer tries again a minute later.
//   - long-sale (14): a buyer who comes alone must get a ticket from a sale of 20 seconds.
//
// Lock retries for one TTL, so a handler that ignores its error can pass if the TTL is longer than these outages.
//
// Only exercise 14 has conditional writes and a unique key. A new situation goes into exercise_situations.go or
// buyer_situations.go, and into this list.
//
// Exercises 15 and 16 have their own situations. In exercise 15, a run has at most one fault, or two in gives-up. double-click
// and two-orders have up to two preemptions, click-crash has up to one, and the others have none. In click-fault and two-fault,
// the requests overlap while a failed call waits for its timeout. In outage and no-replies, every call to the provider fails for
// the first minute: in outage without effect, and in no-replies after it has paid. In redis-down, every command to Redis fails
// for the first minute. In crash, the client comes back after 61 seconds and must have its answer 10 seconds later.
//
// In exercise 16, a run has at most one fault, and only together has preemptions, up to two. clocks and slow have three
// instances, hour-fault has one, and the others two. The calls end at most 70 seconds after the last report was sent, except in
// whole-hour. In send-outage and read-outage, every call of Send or of IsDone fails for the first minute, without effect. In
// hour-fault, the run begins five minutes before the next hour, and any one call, request or reply fails.
//
// "make exercise9 RACE=crash" tries one situation, and "make exercise9 SCHEDULE=ABAc-crash" shows one of its runs. If a schedule
// does not end with the name of a situation, the first situation in which the starter fails is used.
package shopcheck

import (
	"context"
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/shop"
)

// Buy handles one order, and returns nil if it has sold a ticket.
type Buy func(ctx context.Context, client *redis.Client, db shop.GuardedDB, order shop.Order) error

// Handler is one way to sell tickets.
type Handler struct {
	Name         string                // as a user types it: "stage3"
	Title        string                // "stage 3"; i18n.Lookup translates it
	Source       string                // its function, from the root of the repository: "simulations/shop/shop.go:Sell"
	New          func(process int) Buy // is called once for each process of a run, from 0
	StockInRedis bool                  // at shop.StockKey
	Start        func(process int) any // replaces New for an Application
}

// Request is an order that a process of its own handles.
type Request struct {
	shop.Order
	Arrives time.Duration // after the start of the run
	Works   time.Duration // before its first write to the database
}

// Situation says who buys, what can go wrong, and what the data must look like afterwards.
type Situation struct {
	Name       string
	Title      string // i18n.Lookup translates it
	Stock      int
	Requests   []Request
	UniqueKey  bool          // the database rejects a second ticket of a buyer
	MinSales   int           // so many requests must succeed
	MinTickets int           // so many tickets must be stored
	Outage     time.Duration // all commands of Redis fail until then
	Bounds     appcheck.Bounds

	// Run is one run of an Application, whose situations have only a name, a title, rules and bounds besides. It calls
	// start once for each of at most four processes, and gets the reader's function.
	Run func(run *appcheck.Run, start func(process int) any) damage

	rules   rules         // what the exercise's task demands here
	resends bool          // see BoundsFor
	observe func(Outcome) // gets the data after each run; nil: nothing does
}

// Explore runs a handler with every schedule of a situation. If no run fails, the result has the trace and the schedule
// of one that passes. The error says why there is no verdict.
func Explore(t *testing.T, h Handler, s Situation) (appcheck.Result, error) {
	result, err := appcheck.Explore(t, s.program(h), s.BoundsFor(h))
	result.Trace = withoutLockDetails(result.Trace)
	switch {
	case err != nil || result.Failure != "":
		return result, err
	case result.Stopped:
		return result, errTooManyRuns
	case result.Random: // the example may not repeat
		return result, nil
	}
	example, err := Replay(t, h, s, result.Example)
	result.Trace, result.Schedule = example.Trace, example.Schedule
	return result, err
}

const errTooManyRuns = i18n.Error("the handler has too many interleavings to try them all")

// Replay runs a handler with one schedule.
func Replay(t *testing.T, h Handler, s Situation, schedule string) (appcheck.Result, error) {
	result, err := appcheck.Replay(t, s.program(h), s.Bounds, schedule)
	result.Trace = withoutLockDetails(result.Trace)
	return result, err
}

// Report returns the verdict on a result of Explore, Replay or Check. It omits the trace, which Timeline draws.
func Report(r appcheck.Result, err error) verdict.Report {
	if err != nil {
		return verdict.Report{Verdict: verdict.NotJudged, Reason: err.Error()}
	}
	report := verdict.Report{Verdict: verdict.Holds, Cause: r.Cause, Schedule: r.Schedule, Schedules: r.Runs}
	if r.Failure != "" {
		report.Verdict, report.Violation.Text = verdict.Broken, strings.TrimSpace(r.Failure)
	}
	return report
}

// withoutLockDetails keeps only the first key of each script, and omits the renewals that a paused watchdog does not
// send and the expiry of a lock's additional keys, because the shop is not about the inside of a lock.
func withoutLockDetails(tr trace.Trace) trace.Trace {
	tr = trace.WithoutLockDetails(tr)
	const kept = 3 // the script, the number of keys, and the first key
	for i := range tr {
		if c := &tr[i].Command; strings.HasPrefix(c.Name, "eval") {
			c.Args = c.Args[:min(kept, len(c.Args))]
		}
	}
	return tr
}

func (s Situation) program(h Handler) appcheck.Program {
	if s.Run != nil {
		return func(run *appcheck.Run) { s.report(run, s.Run(run, h.Start), nil) }
	}
	return func(run *appcheck.Run) {
		db := &database{row: stockRow{stock: s.Stock}, uniqueKey: s.UniqueKey, locks: map[string]*transaction{}}
		db.open = map[string]*transaction{}
		db.commitsFail = s.Bounds.Kinds&faults.KindFailedCall != 0
		if h.StockInRedis {
			run.Redis().Set(context.Background(), shop.StockKey, s.Stock, 0)
		}
		confirmed, errs := make([]bool, len(s.Requests)), make([]error, len(s.Requests))
		for i, request := range s.Requests {
			buy := h.New(i)
			run.Process(func(ctx context.Context, client *redis.Client) {
				if s.Outage > 0 {
					client.AddHook(failUntil(time.Now().Add(s.Outage)))
				}
				time.Sleep(request.Arrives)
				errs[i] = buy(ctx, client, session{db: db, process: string(rune('A' + i)), delay: &request.Works}, request.Order)
				confirmed[i] = errs[i] == nil
			})
		}
		run.Wait()

		outcome := Outcome{Stock: db.row.stock, Tickets: db.tickets, Confirmed: confirmed}
		if h.StockInRedis {
			outcome.Stock, _ = run.Redis().Get(context.Background(), shop.StockKey).Int() // no key: no stock
		}
		if s.observe != nil {
			s.observe(outcome)
		}
		// After a rejection, the mistake is to have carried on, and the pause explains nothing.
		oversold := len(outcome.Tickets) > s.Stock
		if oversold && s.Bounds.Expiries > 0 && db.pausedWrite.Load() && !db.rejected {
			run.SetCause(cause.PausedWrite)
		}
		s.report(run, db.explain(s.damage(outcome)), errs)
	}
}

// report fails a run that has damage. errs has the results of s.Requests.
func (s Situation) report(run *appcheck.Run, d damage, errs []error) {
	if d.kind != noDamage {
		run.Fail(strings.TrimSpace(s.unusualErrors(errs) + d.text + "\n" + s.brokenRule(d.kind, run.Disturbances())))
	}
}

// unusualErrors has a line for each request that has failed for a reason that its timeline may not show.
func (s Situation) unusualErrors(errs []error) (text string) {
	for i, err := range errs {
		usual := errors.Is(err, shop.ErrSoldOut) || errors.Is(err, shop.ErrBusy) || errors.Is(err, shop.ErrHasTicket)
		if err != nil && !usual && s.MinSales+s.MinTickets > 0 {
			text += i18n.Sprintf("%s's request failed: %s", s.Requests[i].Buyer, strconv.Quote(err.Error())) + "\n"
		}
	}
	return text
}

func failUntil(end time.Time) clienthook.Hook {
	return func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		if time.Now().Before(end) {
			return clienthook.Fail(cmds, errors.New("connection refused"))
		}
		return send(ctx, cmds)
	}
}

// Columns is the width of a timeline: a terminal, without the indent of a code block.
const Columns = 76

// Timeline draws a run, and ends with its damage if there is any.
func Timeline(r appcheck.Result) string {
	text := drawing.Rows(r.Trace, Columns)
	if r.Failure != "" {
		text += "\n"
	}
	for line := range strings.Lines(r.Failure) {
		text += drawing.Fill(Columns, line)
	}
	return text
}
