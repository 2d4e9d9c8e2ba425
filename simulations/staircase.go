package simulations

import (
	"path"
	"slices"
	"strings"

	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
)

// scenarios lists the races in lesson order. Each race names the locks that
// fail it. TestStaircase checks these verdicts in the simulation, and package
// realredis's tests check them in real time.
//
// None of the articles' locks renews its lease, reports a loss or has a fencing
// token. Like stages 1 to 4, they all fail overrun, partition and
// stop-the-world.
var scenarios = racespec.Add(
	crashBeforeExpire, misdelete, gcPause,
	handoff, waitBudget, holderCrash, lostReply, resent,
	overrun, partition, deadConnection,
	stopTheWorld, failover,
)

// Scenarios returns all races in lesson order.
func Scenarios() (races []world.Scenario) { return slices.Clone(scenarios) }

// Expected returns the verdict that a lock should get in a race. The lock's
// name may be full ("stage1_setnx") or short ("stage1"). Expected returns "" if
// the race is not in [Scenarios] or the lock has no expected verdict.
func Expected(race, lock string) verdict.Verdict {
	if _, err := FindScenario(race, scenarios); err != nil {
		return ""
	}
	lock, _, _ = strings.Cut(path.Base(lock), "_")
	return racespec.Races[race].Verdict(lock)
}

// Cell is like [Expected] but identifies the lock by its zero-based index in
// beyond.Columns.
func Cell(race string, nth int) verdict.Verdict {
	if nth < 0 || nth >= len(racespec.Columns) {
		return ""
	}
	return Expected(race, racespec.Columns[nth])
}

// Answer returns the index in beyond.Columns of the first lock that passes the
// race, which identifies the lesson that solves the problem. It returns -1 if
// no lock passes or there is no such race.
func Answer(race string) int {
	return slices.IndexFunc(racespec.Columns, func(lock string) bool { return Expected(race, lock) == verdict.Holds })
}
