package peers

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/testlevel"
)

// sameResults returns one verdict for every race and exploration; "": nothing was run.
func sameResults(columns []column, v verdict.Verdict) map[string][]result {
	rows := []string{exploration}
	for _, race := range simulations.Scenarios() {
		rows = append(rows, race.Name)
	}
	results := map[string][]result{}
	for _, row := range rows {
		results[row] = make([]result, len(columns))
		for i, c := range columns {
			if v != "" && (row != exploration || c.explored()) {
				results[row][i] = result{c.Name, row, verdict.Report{Verdict: v}}
			}
		}
	}
	return results
}

// In every column and race, a cell shows what the run found, whatever the library promises. What was not run says so.
func TestEachSymbolHasOneMeaning(t *testing.T) {
	for v, symbol := range map[verdict.Verdict]string{verdict.Holds: "holds", verdict.Broken: "BROKEN", verdict.NotOffered: "-", "": "not|run"} {
		for _, g := range groups() {
			rows := verdictTable(g.columns, sameResults(g.columns, v)).Rows
			for _, row := range rows[:len(rows)-1] { // the last one has numbers
				for i, c := range g.columns {
					want := symbol
					if row[0] == exploration && !c.explored() {
						want = "not|explored"
					}
					require.Equal(t, want, row[i+1], "%s on %s", row[0], c.Name)
				}
			}
		}
	}
}

// Only races that need waiting or a watchdog cannot run, and no lock holds in a race that it has a limitation for.
func TestSavedDashesAndLimitations(t *testing.T) {
	for _, lock := range readSaved(t, root) {
		for _, race := range simulations.Scenarios() {
			v := lock.Races[race.Name]
			require.True(t, v != verdict.NotOffered || race.Waits || race.Renews, "%s can run on %s", race.Name, lock.Name)
			if limitationOf(lock.Name, race.Name) != nil {
				require.NotEqual(t, verdict.Holds, v, "%s on %s", race.Name, lock.Name)
			}
		}
	}
}

func TestLimitationsNameLocksAndRaces(t *testing.T) {
	names := namesOf(slices.Concat(columns(), programColumns()))
	for _, l := range limitations {
		for lock := range strings.SplitSeq(l.locks, ", ") {
			require.True(t, slices.ContainsFunc(names, limitation{locks: lock}.covers), lock)
		}
		for race := range strings.SplitSeq(l.races, ", ") {
			_, err := simulations.FindScenario(race, simulations.Scenarios())
			require.NoError(t, err)
		}
	}
}

func TestARaceThatBreaksInSomeRunIsBroken(t *testing.T) {
	const limit = 3
	for broken := 1; broken <= limit+1; broken++ {
		runs := 0
		report := untilBroken(limit, func() verdict.Report {
			runs++
			if runs == broken {
				return verdict.Report{Verdict: verdict.Broken}
			}
			return verdict.Report{Verdict: verdict.Holds}
		})
		require.Equal(t, broken <= limit, report.Verdict == verdict.Broken, "run %d breaks", broken)
		require.Equal(t, min(broken, limit), runs)
	}
}

// Redisson acquires a free lock with one script. It releases it with another, and then deletes a key in which that script
// has saved its result.
func TestCommandsOfRedisson(t *testing.T) {
	testlevel.Long(t)
	c := programColumns()[0] // it has the simulated clock, so no renewal can come in between
	require.Equal(t, "RLock with lease", c.Name)
	c.program.start(t, t)
	report := c.run(t, world.Scenario{Name: "free-lock", About: oracle.Exclusion, Story: func(w *world.World) {
		w.A.TryLock(10 * time.Second)
		w.MustOwn(w.A)
		w.A.Unlock()
	}})
	require.Equal(t, verdict.Holds, report.Verdict, report)
	var commands []string
	for _, event := range report.Trace {
		if event.Kind == trace.Carried {
			commands = append(commands, event.Command.Name)
		}
	}
	require.Equal(t, []string{"eval", "eval", "del"}, commands, "docgen/verdict_tables.go has their number")
}
