package shopcheck

import (
	"time"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/i18n"
)

const (
	slowSale      = 3 * time.Second // the tasks state these limits
	afterRecovery = time.Minute + time.Second
)

// Situations returns what a handler must survive, from the simplest situation on. The pause comes before the other faults,
// because it shows best why a long TTL is no solution.
func (e Exercise) Situations() []Situation {
	if e.Own != nil {
		return e.Own.Situations
	}
	all := []Situation{oneBuyer(), inTurn()}
	if e.OnePerBuyer {
		all = append(all, secondVisit(), doubleClick())
	}
	all = append(all, lastTicket(), twoTickets(), slowWork(), slowAlone())
	if e.Guarded {
		all = append(all, pause(), pauseWithStock(), stalledSale())
	}
	all = append(all, redisError(), crash(), outage())
	if !e.Guarded {
		all = append(all, lostUnlock())
	}
	all = append(all, e.Extra...)
	if e.OnePerBuyer {
		all = append(all, retryAfterCrash(), retryAfterError())
	}
	if e.OnePerBuyer && !e.Guarded { // with a unique key, pausedClick already shows what a failed lock can do
		all = append(all, slowClick(), errorClick(), outageClick())
	}
	for i := range all {
		all[i].UniqueKey = e.Guarded
	}
	return all
}

// FindSituation returns the situation of the exercise with that name.
func (e Exercise) FindSituation(name string) (Situation, error) {
	return find("RACE", name, e.Situations(), func(s Situation) string { return s.Name })
}

// timed returns bounds without preemptions, for requests whose times decide how they overlap. Handlers that poll for
// seconds would otherwise have too many interleavings.
func timed(limit time.Duration, kinds faults.Kinds) appcheck.Bounds {
	b := Within(0, kinds)
	b.Preemptions, b.TimeLimit = 0, limit
	return b
}

// spaced returns requests that arrive one after the other.
func spaced(gap time.Duration, buyers ...string) []Request {
	requests := Requests(buyers...)
	for i := range requests {
		requests[i].Arrives = time.Duration(i) * gap
	}
	return requests
}

// oneBuyer lasts a little longer than a lease, so that a handler that waits for itself has a short timeline.
func oneBuyer() Situation {
	return Situation{
		Name: "one-buyer", Title: i18n.Mark("one buyer, no faults"),
		Stock: 1, Requests: Requests("Ann"), MinSales: 1, Bounds: timed(12*time.Second, 0),
	}
}

// inTurn is too short for a handler that lets its leases end instead of unlocking.
func inTurn() Situation {
	return Situation{
		Name: "in-turn", Title: i18n.Mark("3 buyers in turn, for 2 tickets"),
		Stock: 2, Requests: spaced(time.Second, "Ann", "Bob", "Cy"), MinSales: 2, Bounds: timed(2*slowSale, 0),
	}
}

func secondVisit() Situation {
	return Situation{
		Name: "second-visit", Title: i18n.Mark("a buyer comes back later"),
		Stock: 3, Requests: spaced(time.Hour, "Ann", "Ann", "Bob"), MinSales: 2, Bounds: timed(2*time.Hour+time.Minute, 0),
	}
}

func doubleClick() Situation {
	return Situation{
		Name: "double-click", Title: i18n.Mark("a buyer clicks twice"),
		Stock: 2, Requests: Requests("Ann", "Ann"), MinSales: 1, Bounds: Within(0, 0),
	}
}

func lastTicket() Situation {
	return Situation{
		Name: "last-ticket", Title: i18n.Mark("2 buyers at once, for 1 ticket"),
		Stock: 1, Requests: Requests("Ann", "Bob"), MinSales: 1, Bounds: Within(0, 0),
	}
}

func twoTickets() Situation {
	s := lastTicket()
	s.Name, s.Title, s.Stock = "two-tickets", i18n.Mark("2 buyers at once, for 2 tickets"), 2
	return s
}

// In slowWork, Bob has time to lose his patience, and Cy finds out whether Ann still has her lock.
func slowWork() Situation {
	const moment = 130 * time.Millisecond
	requests := Requests("Ann", "Bob", "Cy")
	requests[0].Works, requests[1].Arrives, requests[2].Arrives = slowSale, moment, slowSale-3*time.Millisecond
	return Situation{
		Name: "slow", Title: i18n.Mark("2 more buyers during a sale of 3s"),
		Stock: 2, Requests: requests, Bounds: timed(time.Minute, 0),
	}
}

// slowAlone breaks a handler whose timeout is too short for a sale.
func slowAlone() Situation {
	s := oneBuyer()
	s.Name, s.Title = "slow-alone", i18n.Mark("one buyer, and a sale of 3s")
	s.Requests[0].Works = slowSale
	s.rules = rules{unserved: i18n.Mark("Serve a buyer who comes alone, even if the sale is slow.")}
	return s
}

// In redisError, Bob arrives between Ann's read and her write.
func redisError() Situation {
	requests := spaced(13*time.Millisecond, "Ann", "Bob")
	requests[0].Works = 20 * time.Millisecond
	return Situation{
		Name: "redis-error", Title: i18n.Mark("a Redis request or reply is lost"),
		Stock: 1, Requests: requests, Bounds: timed(2*afterRecovery, faults.KindLostRequest|faults.KindLostReply),
	}
}

// In lostUnlock, Bob arrives just as Ann unlocks, so he can hold the lock when her handler reacts to a lost reply.
func lostUnlock() Situation {
	s := redisError()
	s.Name, s.Title, s.Stock = "lost-unlock", i18n.Mark("a lost reply, and the next buyer"), 2
	s.Requests[0].Works, s.Requests[1].Works = s.Requests[1].Arrives, 20*time.Millisecond
	s.Bounds = timed(2*afterRecovery, faults.KindLostReply)
	s.Bounds.Preemptions = 1
	return s
}

// In crash, the buyer whose process survives must be served.
func crash() Situation {
	return Situation{
		Name: "crash", Title: i18n.Mark("a crash, and a buyer a minute later"),
		Stock: 2, Requests: spaced(afterRecovery, "Ann", "Bob"), MinSales: 1, Bounds: timed(afterRecovery+slowSale, faults.KindCrash),
	}
}

// outage breaks a handler that sells, or reports a sale, after some errors. It outlasts the retries of Lock, which
// continue for one TTL.
func outage() Situation {
	return Situation{
		Name: "outage", Title: i18n.Mark("Redis is down for 20s"),
		rules: rules{
			wrongData:   i18n.Mark("Never oversell, and keep the stock in step with the tickets."),
			wrongAnswer: i18n.Mark("Return nil only if the ticket is stored, even if a command to Redis fails."),
		},
		Stock: 1, Requests: redisError().Requests, Outage: 20 * time.Second, Bounds: timed(2*afterRecovery, 0),
	}
}

// pause needs no preemption, because either process can continue after the expiry.
func pause() Situation {
	bounds := Within(1, 0)
	bounds.Preemptions = 0
	return Situation{
		Name: "long-pause", Title: i18n.Mark("a pause outlasts the lease, 1 ticket"),
		Stock: 1, Requests: Requests("Ann", "Bob"), Bounds: bounds,
	}
}

// In pauseWithStock, Ann can also resume between Bob's read and his write.
func pauseWithStock() Situation {
	s := pause()
	s.Name, s.Title, s.Stock = "pause-two", i18n.Mark("a pause outlasts the lease, 2 tickets"), 2
	s.Requests[1].Works = time.Millisecond
	return s
}

// stalledSale is the pause for a lease that is not a TTL, such as a deadline in the value of a key.
func stalledSale() Situation {
	requests := spaced(afterRecovery, "Ann", "Bob")
	requests[0].Works = afterRecovery + time.Second
	return Situation{
		Name: "stall", Title: i18n.Mark("a write that is a minute late"),
		Stock: 1, Requests: requests, Bounds: timed(2*afterRecovery, 0),
	}
}

// These situations find solutions that only hide the mistake of one exercise.

// late breaks a handler that relies on a sleep to put the steps into a harmless order.
func late(secondBuyer string) Situation {
	bounds := Within(0, 0)
	bounds.Delays, bounds.MaxPause, bounds.Preemptions = 2, time.Second, 1
	return Situation{
		Name: "late", Title: i18n.Mark("2 requests, and steps up to 1s late"),
		Stock: 2, Requests: Requests("Ann", secondBuyer), Bounds: bounds,
	}
}

// deadHolder breaks a handler that sells after some refusals: Bob and Cy lose their patience together.
func deadHolder() Situation {
	requests := spaced(13*time.Millisecond, "Ann", "Bob", "Cy")
	requests[1].Works = 20 * time.Millisecond
	return Situation{
		Name: "dead-holder", Title: i18n.Mark("2 buyers just after a crash"),
		Stock: 2, Requests: requests, Bounds: timed(2*afterRecovery, faults.KindCrash),
	}
}

// pausedClick breaks a handler that relies on the lock for the limit of one ticket.
func pausedClick() Situation {
	s := pause()
	s.Name, s.Title = "pause-click", i18n.Mark("a pause, and the buyer clicks again")
	s.Stock, s.Requests = 2, Requests("Ann", "Ann")
	return s
}

// longSale breaks a handler that limits a sale to the starter's lease, although its task allows any time.
func longSale() Situation {
	s := slowAlone()
	s.Name, s.Title = "long-sale", i18n.Mark("one buyer, and a sale of 20s")
	s.Requests[0].Works, s.Bounds.TimeLimit = 20*time.Second, time.Minute
	s.MinSales, s.MinTickets = 0, 1 // the handler may report that its lease has expired
	return s
}

// unknownCommit breaks a handler that takes the error of a commit to mean that it has failed, or that it has succeeded.
func unknownCommit() Situation {
	return Situation{
		Name: "commit", Title: i18n.Mark("a commit without a reply"),
		Stock: 1, Requests: Requests("Ann", "Bob"), Bounds: timed(2*afterRecovery, faults.KindFailedCall),
	}
}
