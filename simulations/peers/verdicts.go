package peers

import (
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// result is the result of one race, or of an exploration, on one column.
type result struct {
	column, race string // "" if it was not run
	report       verdict.Report
}

// cell returns the text of the result in the table. It depends only on the run, and not on what the library promises.
func (r result) cell() string {
	if r.race == "" {
		return notRun
	}
	if r.report.Verdict == verdict.NotOffered {
		return cannotRun
	}
	return string(r.report.Verdict)
}

// These are the cells without a verdict. In a terminal, "|" begins a new line.
var (
	cannotRun   = "-"
	notRun      = i18n.Mark("not|run")
	notExplored = i18n.Mark("not|explored")
)

// exploration is the name of the explorer's row.
var exploration = i18n.Mark("explorer:|owner-only")

// selection says which races, and explorations, run on which columns.
type selection func(c column, race string) bool

func everything(column, string) bool { return true }

// runAll runs the selected races on the columns. The results are in the order of the columns. Races in real time need the
// processor in time, so they begin when the simulated ones have ended. They mostly wait, and run in parallel.
func runAll(t *testing.T, columns []column, selected selection) (results map[string][]result) {
	var mu sync.Mutex
	results = map[string][]result{exploration: make([]result, len(columns))}
	for _, race := range simulations.Scenarios() {
		results[race.Name] = make([]result, len(columns))
	}
	save := func(i int, race string, report verdict.Report) {
		mu.Lock()
		defer mu.Unlock()
		results[race][i] = result{columns[i].Name, race, report}
	}
	for _, realTime := range []bool{false, true} {
		t.Run(fmt.Sprint("real time ", realTime), func(phase *testing.T) {
			for i, c := range columns {
				c.runSelected(phase, t, realTime, selected, func(race string, report verdict.Report) { save(i, race, report) })
			}
		})
	}
	return results
}

// runSelected runs the selected races, either those in real time, or the others and the exploration. It may return before
// they end, but phase waits for them. The program of the column ends with owner.
func (c column) runSelected(phase, owner *testing.T, realTime bool, selected selection, save func(race string, report verdict.Report)) {
	races := slices.DeleteFunc(simulations.Scenarios(), func(race world.Scenario) bool {
		return !selected(c, race.Name) || c.inRealTime(race) != realTime
	})
	explores := !realTime && selected(c, exploration) && c.explored()
	if len(races) == 0 && !explores {
		return
	}
	phase.Run(c.Name, func(t *testing.T) {
		if realTime || c.program != nil {
			t.Parallel()
		}
		if c.program != nil {
			c.program.start(t, owner)
		}
		for _, race := range races {
			t.Run(race.Name, func(t *testing.T) {
				if c.needsServer {
					t.Parallel()
				}
				save(race.Name, c.run(t, race))
			})
		}
		if explores {
			save(exploration, c.explore(t))
		}
	})
}

// explored reports whether every interleaving is tried: not of a lock that sends several commands at once, which gives
// too many schedules, nor in real time.
func (c column) explored() bool {
	return !c.needsServer && c.Nodes <= 1 && (c.program == nil || !c.program.renews)
}

// explore tries every interleaving of two processes that try to acquire the lock once, work and unlock. One lease can
// end early.
func (c column) explore(t *testing.T) verdict.Report {
	subject := c.Subject
	if c.program != nil {
		subject = c.program.running.Subject()
	} else {
		subject.NewOn = func(clients []redis.UniversalClient, name string) locks.Locker {
			lock := c.Holder(clients, name)
			if s, ok := lock.(*snippetLock); ok {
				s.once = true
			}
			return withoutWait{lock}
		}
	}
	return explorer.Explore(t, subject, explorer.Bounds{Actors: 2, Expiries: 1, Check: []oracle.Invariant{oracle.OwnerOnly}})
}

// withoutWait hides the method Lock, so that the explorer uses TryLock.
type withoutWait struct{ locks.Locker }

// verdictTable returns the table of verdicts on some columns. results are those of these columns.
func verdictTable(columns []column, results map[string][]result) Table {
	table := Table{Headings: headingsOf(columns)}
	for _, race := range simulations.Scenarios() {
		row := []string{race.Name}
		for _, r := range results[race.Name] {
			row = append(row, r.cell())
		}
		table.Rows = append(table.Rows, row)
	}
	verdicts, schedules := []string{exploration}, []string{i18n.TextIn("number", "schedules")}
	for i, r := range results[exploration] {
		cell := r.cell()
		if !columns[i].explored() {
			cell = notExplored
		}
		verdicts, schedules = append(verdicts, cell), append(schedules, fmt.Sprint(r.report.Schedules))
	}
	table.Rows = append(table.Rows, verdicts, schedules)
	return table
}
