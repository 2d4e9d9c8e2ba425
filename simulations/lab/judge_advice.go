package lab

import (
	"fmt"
	"slices"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// advice says what the verdict means for a user of the lock, and which lock does better.
func advice(lock userlock.Lock, c userlock.Conclusion) string {
	switch {
	case c.Verdict == verdict.Broken:
		return adviceIfBroken(c.Violations[0])
	case lock.Bounds.Check != nil:
		return "Only these promises were checked: " + list(lock.Bounds.Check) + ". Without PROMISES, the judge checks all that the lock makes."
	case c.RealTime != "":
		return "The lock holds in the races. The judge could not try every interleaving."
	case len(c.Kept) == 0:
		return "The lock holds in the races on your server. The judge could not try every interleaving."
	}
	return adviceIfItHolds(c)
}

// consequences says what it means for users that a lock breaks a promise.
var consequences = map[judge.Invariant]string{
	judge.Sound:       "it fails in ordinary use",
	judge.OwnerOnly:   "a process can take away the lock of another",
	judge.Exclusion:   "two processes can be in the critical section at the same time",
	judge.NoOrphan:    "it can stay locked although no process uses it",
	judge.BoundedWait: "a process can wait for it too long, or give up too early",
	judge.Told:        "a holder may not learn in time that it has lost the lock",
	judge.Honest:      "a process can be refused because of its own earlier command",
	judge.Fenced:      "a store that checks its fencing token can accept a late write",
}

// adviceIfBroken is about the worst violation.
func adviceIfBroken(worst userlock.Finding) string {
	text := fmt.Sprintf("The lock is not ready for use: %s.", consequences[worst.Invariant])
	onlyCrashes := worst.Run != nil && judge.IsCrashConflict(worst.Run.Trace)
	if better := keeper(worst.Invariant, onlyCrashes); better != "" {
		text += " " + better
	}
	return text
}

// keeper names the first lock that keeps a promise in every race about it; "" if no race is about it. Races with
// servers of their own do not count, because they break every lock on one server. onlyCrashes leaves out lost replies.
func keeper(promise judge.Invariant, onlyCrashes bool) string {
	var races []string
	for _, race := range simulations.Scenarios() {
		if race.About == promise && !race.OwnServers && !(onlyCrashes && race.Name == "lost-reply") {
			races = append(races, race.Name)
		}
	}
	for i, column := range beyond.Columns() {
		breaks := func(race string) bool { return simulations.Cell(race, i) != verdict.Holds }
		if len(races) == 0 || slices.ContainsFunc(races, breaks) {
			continue
		}
		if stage := commands.Stage(column.Name); len(stage) == 1 {
			return fmt.Sprintf("Stage %s shows how to prevent this: `%s`", stage, commands.Make("lesson", stage))
		}
		return fmt.Sprintf("The lock %s shows how to prevent this: `%s`", column.Name, commands.Make("beyond"))
	}
	return ""
}

// adviceIfItHolds says what the lock can be used for. That depends on the races that break it, although it does
// not promise to hold there.
func adviceIfItHolds(c userlock.Conclusion) string {
	breaks := func(promises ...judge.Invariant) (race string, found bool) {
		for _, f := range slices.Concat(c.Races, c.ServerRaces) {
			scenario, _ := simulations.FindScenario(f.Race, simulations.Scenarios())
			if f.Verdict == verdict.Broken && !scenario.OwnServers && slices.Contains(promises, f.Invariant) {
				if !f.OnServer { // a replay is simulated
					race = f.Race
				}
				return race, true
			}
		}
		return "", false
	}
	text := "The lock is safe for data in a store that checks and registers its fencing token on every read and write. " +
		"The token does not protect calls to other services."
	race := ""
	if example, found := breaks(judge.Exclusion, judge.Told); found {
		text, race = "The lock is safe for work that ends well within its lease, and that may sometimes be done twice. "+
			"Longer work needs a lock that renews its lease, such as stage 5: `"+commands.Make("lesson", "5")+"`", example
	} else if example, found := breaks(judge.Fenced); found {
		text, race = "The lock is safe for work of any length that may sometimes be done twice. "+
			"Data that must never be wrong needs a version check, or a fencing token on every read and write. "+
			"A call to another service needs an idempotency key: `"+commands.Make("beyond")+"`", example
	}
	if race == "" {
		return text
	}
	return text + "\n\n" + markdown.Fence("text", commands.Fold(markdown.Width-4, "An example: ", commands.Make("replay-lock", c.Argument, race))+"\n")
}
