package peers

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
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
	for _, symbol := range []struct {
		verdict        verdict.Verdict
		terminal, page string
	}{
		{verdict.Holds, "holds", "✅"},
		{verdict.Broken, "BROKEN", "❌"},
		{verdict.NotOffered, "-", "–"},
		{"", "not|run", "not|run"},
	} {
		for _, g := range groups() {
			results := sameResults(g.columns, symbol.verdict)
			terminal, page := verdictTable(g.columns, results), withMarks(verdictTable(g.columns, results))
			for n, row := range terminal.Rows[:len(terminal.Rows)-1] { // the last one has numbers
				for i, c := range g.columns {
					want := []string{symbol.terminal, symbol.page}
					if row[0] == exploration && !c.explored() {
						want = []string{"not|explored", "not|explored"}
					}
					require.Equal(t, want, []string{row[i+1], page.Rows[n][i+1]}, "%s on %s", row[0], c.Name)
				}
			}
		}
	}
}

// The page has a dash only in races that need waiting or a watchdog, and no lock holds in a race that it has a limitation for.
func TestDashesAndLimitationsInThePage(t *testing.T) {
	for _, g := range groups() {
		documented := documentedVerdicts(t, g.name)
		for _, race := range simulations.Scenarios() {
			for i, c := range g.columns {
				cell := documented[race.Name][i]
				require.True(t, cell != cannotRun || race.Waits || race.Renews, "%s can run on %s", race.Name, c.Name)
				if limitationOf(c.Name, race.Name) != nil {
					require.NotEqual(t, string(verdict.Holds), cell, "%s on %s", race.Name, c.Name)
				}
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
	report := c.run(t, world.Scenario{Name: "free-lock", About: judge.Exclusion, Story: func(w *world.World) {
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
	require.Equal(t, []string{"eval", "eval", "del"}, commands, "docgen/article2.go has their number")
}
