package simulations

import (
	"path"
	"slices"
	"strings"

	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// scenarios lists the races in the order of the lessons. Each names the locks that break in it. TestStaircase checks
// these verdicts in the simulation, and the tests of realredis check them in real time.
//
// No lock of the articles renews its lease, reports a loss or has a fencing token, so overrun, partition and
// stop-the-world break for all of them, as for stages 1 to 4.
var scenarios = course.Add(
	crashBeforeExpire, misdelete, gcPause,
	handoff, waitBudget, holderCrash, lostReply, resent,
	overrun, partition, deadConnection,
	stopTheWorld, failover,
)

// Scenarios returns all races, in the order of the lessons.
func Scenarios() (races []world.Scenario) { return slices.Clone(scenarios) }

// Expected returns the verdict that a race must give on a lock, whose name is "stage1_setnx" or only
// "stage1". It is "" if the race is not one of Scenarios, or if no verdict is expected of the lock.
func Expected(race, lock string) verdict.Verdict {
	if _, err := FindScenario(race, scenarios); err != nil {
		return ""
	}
	lock, _, _ = strings.Cut(path.Base(lock), "_")
	return course.Races[race].Verdict(lock)
}

// Cell returns what Expected does, for the nth lock of beyond.Columns, from 0.
func Cell(race string, nth int) verdict.Verdict {
	if nth < 0 || nth >= len(course.Columns) {
		return ""
	}
	return Expected(race, course.Columns[nth])
}

// Answer returns the index in beyond.Columns of the first lock that holds in the race: the lesson that
// solves its problem. It is -1 if no lock holds, or if there is no such race.
func Answer(race string) int {
	return slices.IndexFunc(course.Columns, func(lock string) bool { return Expected(race, lock) == verdict.Holds })
}
