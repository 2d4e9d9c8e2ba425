package shopcheck

import (
	"fmt"

	"redislocklab/simulations/internal/support/i18n"
)

// Exercises is the only list of the shop's exercises; package workshop adds them to those with a lock. The task of each
// is the comment at the top of its starter. Title and task state a symptom; only the hints name the mistake.
func Exercises() []Exercise {
	return []Exercise{
		{
			Heading: i18n.Mark("The ticket shop: use a lock"),

			Number: 9, Title: i18n.Mark("one ticket, two winners"), Optional: true,
			FailsIn: "last-ticket", Extra: []Situation{late("Bob")},
		}, {
			Number: 10, Title: i18n.Mark("the last ticket is sold twice"),
			FailsIn: "last-ticket", Extra: []Situation{late("Bob")},
			Taught: i18n.Mark("A lock must cover the whole sale, from the read to the commit. Other processes see a write only after " +
				"the commit, so if you unlock before it, the next holder reads the old stock. Put the transaction inside the lock."),
		}, {
			Number: 11, Title: i18n.Mark("a double click buys two tickets"),
			FailsIn: "double-click", OnePerBuyer: true, Extra: []Situation{late("Ann")},
			Taught: i18n.Mark("A lock excludes only requests that use the same lock name, and two clicks are two different orders. " +
				"So name a lock after the data that the requests share (here, the stock), not after the request."),
		}, {
			Number: 12, Title: i18n.Mark("too many tickets in a rush"), Optional: true,
			FailsIn: "last-ticket", Extra: []Situation{deadHolder()},
		}, {
			Number: 13, Title: i18n.Mark("a request that never ends"), Optional: true,
			FailsIn: "one-buyer", OnePerBuyer: true,
		}, {
			Number: 14, Title: i18n.Mark("oversold despite a watchdog"),
			FailsIn: "long-pause", OnePerBuyer: true, Guarded: true, Extra: []Situation{pausedClick(), unknownCommit(), longSale(), retryAfterCommit()},
		}, {
			Number: 15, Title: i18n.Mark("pay once"), Lesson: "payment", FailsIn: "failed-call", Own: payment(),
		}, {
			Number: 16, Title: i18n.Mark("run a job once"), Lesson: "job",
			FailsIn: "clocks", Own: scheduledJob(),
		},
	}
}

// Folder returns the folder of the exercise, from the root of the repository.
func (e Exercise) Folder() string { return fmt.Sprint("simulations/shop/exercise", e.Number) }

// ExerciseIn returns the exercise with that folder. For any other folder, e has only the basic situations.
func ExerciseIn(folder string) (e Exercise, found bool) {
	for _, e := range Exercises() {
		if e.Folder() == folder {
			return e, true
		}
	}
	return Exercise{}, false
}
