package docgen

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// A feature is a row of the table that compares the stages. A lock has it if it holds in all of its races.
type feature struct {
	name  string
	races []string
}

var (
	atomicAcquisition = feature{i18n.Mark("Atomic acquisition"), []string{"crash-before-expire"}}
	safeRelease       = feature{i18n.Mark("Safe release"), []string{"misdelete", "gc-pause"}}
	waiting           = feature{i18n.Mark("Waiting"), []string{"handoff", "wait-budget", "holder-crash"}}
	renewal           = feature{i18n.Mark("Renewal"), []string{"overrun"}}

	features = []feature{atomicAcquisition, safeRelease, waiting, renewal}
)

// purposes and demands return the rows of that table which no run fills. Each has a cell for each stage.
func purposes() [][]string {
	return [][]string{{
		i18n.Text("Adds"), i18n.Text("one SET with NX and a TTL"), i18n.Text("an owner token"), i18n.Text("a Lua unlock script"),
		i18n.Text("waiting with a timeout, and recovery from lost replies"), i18n.Text("a watchdog that renews the lease"),
	}, {
		i18n.Text("Suitable for"), i18n.Text("learning only"), i18n.Text("learning only"), i18n.Text("short work, without waiting"),
		i18n.Text("short work, with waiting"), i18n.Text("long work"),
	}}
}

func demands() [][]string {
	return [][]string{{
		i18n.Text("Redis requirements"), "`SET`", "`SET … GET`", i18n.Text("the same, plus scripts"),
		i18n.Text("scripts, one connection per waiter"), i18n.Text("the same, plus one command every third of the TTL"),
	}, {
		i18n.Text("The caller must"), i18n.Text("finish within the lease, and retry if the lock is busy"), i18n.Text("the same"), i18n.Text("the same"),
		i18n.Text("finish within the lease"), i18n.Text("use `WithLock` and stop when cancelled"),
	}}
}

// stageHeads returns the heads of the stages' columns.
func stageHeads() []string {
	return []string{"1. SETNX", i18n.Text("2. Token"), "3. Lua", i18n.Text("4. Waiting"), i18n.Text("5. Renewal")}
}

// stageComparison compares the stages.
func (g *Generator) stageComparison([]string) (string, error) {
	readme := "README.md"
	if i18n.Chinese() {
		readme = inChinese(readme)
	}
	head, roundTrips := []string{""}, []string{i18n.Text("Round trips to acquire and release")}
	for i, stage := range simulations.Stages() {
		head = append(head, fmt.Sprintf("[%s](%s/%s)", stageHeads()[i], stage.Name, readme))
		roundTrips = append(roundTrips, fmt.Sprint(g.roundTrips(stage)))
	}
	rows := append([][]string{head}, purposes()...)
	for _, f := range features {
		row := []string{i18n.Lookup(f.name)}
		for _, stage := range simulations.Stages() {
			has := i18n.TextIn("has a feature", "no")
			if g.worstVerdict(stage, f.races) == verdict.Holds {
				has = i18n.TextIn("has a feature", "yes")
			}
			row = append(row, has)
		}
		rows = append(rows, row)
	}
	return markdownTable(slices.Concat(rows, [][]string{roundTrips}, demands())), nil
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
	once := world.Scenario{About: oracle.OwnerOnly, Story: func(w *world.World) {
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
