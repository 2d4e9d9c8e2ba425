package shopcheck

import (
	"time"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/i18n"
)

// In these situations, all requests come from one buyer. A handler can have a lock for each buyer, and different buyers
// never show what is wrong with it.

// retryAfterCrash breaks a handler that remembers its buyers outside of the transaction, or locks them for too long.
func retryAfterCrash() Situation {
	sellAgain := i18n.Mark("After a crash, sell again within a minute.")
	return Situation{
		Name: "retry", Title: i18n.Mark("a crash, and the buyer tries again"),
		rules: rules{unserved: sellAgain, overdue: sellAgain},
		Stock: 2, Requests: spaced(afterRecovery, "Ann", "Ann"), MinTickets: 1, Bounds: crash().Bounds,
	}
}

// retryAfterError breaks a handler that returns an error without unlocking, so that a watchdog keeps the lock for ever.
func retryAfterError() Situation {
	s := retryAfterCrash()
	s.Name, s.Title, s.Bounds = "error-retry", i18n.Mark("a Redis error, and the buyer tries again"), redisError().Bounds
	serve := i18n.Mark("Serve a buyer who comes alone, even after an error.")
	s.rules = rules{unserved: serve, overdue: serve}
	return s
}

// retryAfterCommit is retryAfterError for the error of a commit.
func retryAfterCommit() Situation {
	s := retryAfterError()
	s.Name, s.Title, s.Bounds.Kinds = "commit-retry", i18n.Mark("a failed commit, and a second try"), faults.KindFailedCall
	return s
}

// lateClick returns a situation in which Ann clicks again just as her first request has done its work. With a
// preemption, the second request can look for her ticket before the commit, and lock the stock after it.
func lateClick(work time.Duration, kinds faults.Kinds) Situation {
	requests := spaced(work, "Ann", "Ann")
	requests[0].Works = work
	bounds := timed(2*afterRecovery, kinds)
	bounds.Preemptions = 1
	return Situation{Stock: 2, Requests: requests, Bounds: bounds}
}

// slowClick breaks a handler whose lock on the buyer expires during a sale. As in slowWork, a TTL of 3s is just enough.
func slowClick() Situation {
	s := lateClick(slowSale-time.Millisecond, 0)
	s.Name, s.Title = "slow-click", i18n.Mark("a second click during a slow sale")
	s.rules = rules{duplicate: i18n.Mark("Sell at most one ticket to each buyer, even if the sale is slow.")}
	return s
}

// errorClick breaks a handler that continues without its lock on the buyer after an error.
func errorClick() Situation {
	s := lateClick(20*time.Millisecond, faults.KindLostRequest|faults.KindLostReply)
	s.Name, s.Title = "error-click", i18n.Mark("a double click and a Redis error")
	s.rules = rules{duplicate: i18n.Mark("Sell at most one ticket to each buyer, even if a command to Redis fails.")}
	return s
}

// outageClick is errorClick for a Lock that retries. Redis is back before the handler's next Lock gives up.
func outageClick() Situation {
	s := errorClick()
	s.Name, s.Title = "outage-click", i18n.Mark("a double click, and no Redis for 15s")
	s.Outage, s.Bounds = 15*time.Second, outage().Bounds
	return s
}
