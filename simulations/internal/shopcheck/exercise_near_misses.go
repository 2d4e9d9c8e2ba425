package shopcheck

import (
	"time"

	"redislocklab/simulations/internal/appcheck"
)

// These situations find solutions that only hide the mistake of one exercise.

// In late, a sleep cannot put the steps into a harmless order.
func late(secondBuyer string) Situation {
	bounds := Within(0, 0)
	bounds.Delays, bounds.Preemptions = 2, 1
	return Situation{
		Name: "late", Title: "2 requests, and steps up to 1s late",
		Stock: 2, Requests: Requests("Ann", secondBuyer), Bounds: bounds,
	}
}

// retryAfterCrash breaks a handler that remembers its buyers outside of the transaction.
func retryAfterCrash() Situation {
	return Situation{
		Name: "retry", Title: "a crash, and the buyer tries again",
		Stock: 2, Requests: spaced(afterRecovery, "Ann", "Ann"), MinTickets: 1, Bounds: crash().Bounds,
	}
}

// outage breaks a handler that sells after some errors.
func outage() Situation {
	return Situation{
		Name: "outage", Title: "Redis is down for 20s",
		Stock: 1, Requests: redisError().Requests, Outage: 20 * time.Second, Bounds: timed(2*afterRecovery, 0),
	}
}

// deadHolder breaks a handler that sells after some refusals: Bob and Cy lose their patience together.
func deadHolder() Situation {
	requests := spaced(13*time.Millisecond, "Ann", "Bob", "Cy")
	requests[1].Works = 20 * time.Millisecond
	return Situation{
		Name: "dead-holder", Title: "2 buyers just after a crash",
		Stock: 2, Requests: requests, Bounds: timed(2*afterRecovery, appcheck.Crash),
	}
}

// pausedClick breaks a handler that relies on the lock for the limit of one ticket.
func pausedClick() Situation {
	s := pause()
	s.Name, s.Title = "pause-click", "a pause, and the buyer clicks again"
	s.Stock, s.Requests = 2, Requests("Ann", "Ann")
	return s
}
