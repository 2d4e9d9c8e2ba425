package shopcheck

import (
	"fmt"

	"redislocklab/simulations/internal/i18n"
)

// Exercises is the only list of the shop's exercises; package workshop adds them to those with a lock. The task of each
// is the comment at the top of its starter.
func Exercises() []Exercise {
	return []Exercise{
		{
			Heading: i18n.Mark("The ticket shop: use a lock"),

			Number: 9, Title: i18n.Mark("a stock that is out of date"), Mistake: i18n.Mark("reads the stock before it locks"),
			FailsIn: "last-ticket", Extra: []Situation{late("Bob")},
		}, {
			Number: 10, Title: i18n.Mark("a lock inside a transaction"), Mistake: i18n.Mark("unlocks before the commit"),
			FailsIn: "last-ticket", Extra: []Situation{late("Bob")},
		}, {
			Number: 11, Title: i18n.Mark("one ticket per buyer"), Mistake: i18n.Mark("locks the wrong name"),
			FailsIn: "double-click", OnePerBuyer: true, Extra: []Situation{late("Ann"), retryAfterCrash()},
		}, {
			Number: 12, Title: i18n.Mark("a sale without the lock"), Mistake: i18n.Mark("goes on without the lock"),
			FailsIn: "last-ticket", Extra: []Situation{outage(), deadHolder()},
		}, {
			Number: 13, Title: i18n.Mark("a handler that waits for itself"), Mistake: i18n.Mark("waits for its own lock"),
			FailsIn: "one-buyer", OnePerBuyer: true,
		}, {
			Number: 14, Title: i18n.Mark("a pause beyond the lease"), Mistake: i18n.Mark("is paused beyond its lease"),
			FailsIn: "long-pause", OnePerBuyer: true, Guarded: true, Extra: []Situation{pausedClick(), unknownCommit()},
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
