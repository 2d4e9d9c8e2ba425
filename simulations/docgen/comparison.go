package docgen

import (
	"fmt"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// A feature is a row of the table that compares the stages. A lock has it if it holds in all of its races.
type feature struct {
	name  string
	races []string
}

var (
	atomicAcquisition = feature{"Atomic acquisition", []string{"crash-before-expire"}}
	safeRelease       = feature{"Safe release", []string{"misdelete", "gc-pause"}}
	waiting           = feature{"Waiting", []string{"handoff", "wait-budget", "holder-crash"}}
	renewal           = feature{"Renewal", []string{"overrun"}}

	features = []feature{atomicAcquisition, safeRelease, waiting, renewal}
)

// descriptions are the rows of that table which no run fills. Each has a cell for each stage.
var descriptions = struct{ adds, suitableFor, needs, callerHandles []string }{
	adds: []string{
		"Adds", "one SET with NX and a TTL", "an owner token", "a Lua script for the release",
		"waiting, with a time limit", "a watchdog that renews the lease",
	},
	suitableFor: []string{
		"Suitable for", "lessons only", "lessons only", "short work, without waiting", "short work, with waiting", "long work",
	},
	needs: []string{
		"Needs from Redis", "2.6.12", "7.0", "7.0, scripts",
		"6.0.6, scripts, one connection per waiter", "the same, and one command per third of the TTL",
	},
	callerHandles: []string{
		"The caller must", "retry, and finish within the lease", "the same", "the same",
		"finish within the lease", "stop when `Context()` ends, and always unlock",
	},
}

// stageComparison compares the stages.
func (g *Generator) stageComparison([]string) (string, error) {
	readme := "README.md"
	if g.translated {
		readme = inChinese(readme)
	}
	head, roundTrips := []string{""}, []string{g.word("Round trips to acquire and release")}
	for i, stage := range simulations.Stages() {
		head = append(head, fmt.Sprintf("[%s %d](%s/%s)", g.word("stage"), i+1, stage.Name, readme))
		roundTrips = append(roundTrips, fmt.Sprint(g.roundTrips(stage)))
	}
	rows := [][]string{head, g.words(descriptions.adds), g.words(descriptions.suitableFor)}
	for _, f := range features {
		row := []string{f.name}
		for _, stage := range simulations.Stages() {
			has := "no"
			if g.worstVerdict(stage, f.races) == verdict.Holds {
				has = "yes"
			}
			row = append(row, has)
		}
		rows = append(rows, g.words(row))
	}
	rows = append(rows, roundTrips, g.words(descriptions.needs), g.words(descriptions.callerHandles))
	return markdownTable(rows), nil
}

// worstVerdict returns Holds, or the verdict of the first race in which the lock does not hold. A race that is not judged
// fails the test.
func (g *Generator) worstVerdict(lock locks.Subject, races []string) verdict.Verdict {
	for _, race := range races {
		scenario, err := simulations.FindScenario(race, simulations.Scenarios())
		if err != nil {
			g.T.Fatal(err)
		}
		report := simulations.Play(g.T, scenario, lock)
		if symbols[report.Verdict] == "" {
			g.T.Fatal(report)
		}
		if report.Verdict != verdict.Holds {
			return report.Verdict
		}
	}
	return verdict.Holds
}

// roundTrips counts the commands with which a process acquires and releases a free lock.
func (g *Generator) roundTrips(lock locks.Subject) (commands int) {
	once := world.Scenario{About: judge.OwnerOnly, Story: func(w *world.World) {
		w.A.TryLock(world.TTL)
		w.MustOwn(w.A)
		w.A.Unlock()
	}}
	for _, event := range simulations.Play(g.T, once, lock).Trace {
		if event.Kind == trace.Carried {
			commands++
		}
	}
	return commands
}

// markdownTable returns a table; its first row is the head.
func markdownTable(rows [][]string) string {
	text := ""
	for i, row := range rows {
		text += "| " + strings.Join(row, " | ") + " |\n"
		if i == 0 {
			text += strings.Repeat("|---", len(row)) + "|\n"
		}
	}
	return text
}
