package userlock

import (
	"fmt"
	"slices"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/verdict"
)

// meanings say what the worst consequence means for a user.
var meanings = map[Consequence]string{
	TwoHolders: "Do not use this lock: two processes can hold it, or write, at the same time.",
	Failure:    "Do not use this lock yet: it fails in ordinary use.",
	Blocked:    "No check that counts found two holders, but the lock or a waiter can stay blocked.",
	Delay:      "In the runs that were tried, these violations only delay a process, by one TTL at most. No check that counts found two holders.",
}

const (
	forShortWork = "Use it for work that ends well within its lease, and that may sometimes be done twice."
	needsRenewal = "Longer work needs a lock that renews its lease, such as stage 5: %s"
	forLongWork  = "Use it for work that may sometimes be done twice."
	notTold      = "A holder that cannot reach Redis is not told of its loss. Stage 5 does that: %s"
	needsVersion = "Data that must never be wrong needs a version check, or a fencing token on every read and write: %s"
	forData      = "Its fencing token protects data in a store that checks and registers the token on every read and write."
	otherService = "A call to another service needs an idempotency key."
)

// guidance says what the verdict means for a user, and which lock does better.
func (c Conclusion) guidance() []string {
	if c.Verdict == verdict.Holds {
		return c.uses()
	}
	worst := c.Violations[0]
	sentences := []string{meanings[worst.Consequence()]}
	if worst.Consequence() != TwoHolders && worst.Consequence() != Failure && (c.Reason != "" || c.Incomplete) {
		sentences = []string{"Some checks did not run, so the lock may have worse bugs."}
	}
	switch solution := c.Solution(worst); solution {
	case "":
	case "fenced":
		sentences = append(sentences, fmt.Sprintf("The lock %s shows how to prevent this: %s", solution, commands.Make("beyond")))
	default:
		sentences = append(sentences, fmt.Sprintf("Stage %s shows how to prevent this: %s", solution, commands.Make("lesson", solution)))
	}
	return sentences
}

// uses says what a lock that holds can be used for. That depends on the races that break it although it promises nothing
// there. If the user has chosen the promises, there is no such advice.
func (c Conclusion) uses() []string {
	holds := func(race string) bool {
		f, played := c.race(race)
		return played && f.Verdict == verdict.Holds
	}
	switch _, keepsLease := c.longWork(); {
	case c.selected:
		return nil
	case !keepsLease:
		return []string{forShortWork, fmt.Sprintf(needsRenewal, commands.Make("lesson", "5"))}
	case !holds("partition"):
		return []string{forLongWork, fmt.Sprintf(notTold, commands.Make("lesson", "5"))}
	case !holds("stop-the-world") || !slices.Contains(c.Promises, judge.Fenced):
		return []string{forLongWork, fmt.Sprintf(needsVersion, commands.Make("beyond"))}
	}
	return []string{forData, otherService}
}
