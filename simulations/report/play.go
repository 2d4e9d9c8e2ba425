package report

import (
	"slices"
	"testing"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// Lab runs everything that the lab can show: every race on every lock, an exploration of each lock on one
// server, and every handler of the shop in every situation.
func Lab(t *testing.T) Page {
	var p Page
	for _, table := range []struct {
		title string
		races []world.Scenario
		locks []locks.Subject
	}{
		{i18n.Mark("The five stages, and the locks beyond them"), simulations.Scenarios(), beyond.Columns()},
		{i18n.Mark("More races, for the locks beyond the stages"), beyond.Scenarios(), beyond.Subjects()},
		{i18n.Mark("The locks of three articles, as they were printed"), simulations.Scenarios(), articles.Subjects()},
	} {
		p.Tables = append(p.Tables, Races(t, table.title, table.races, table.locks))
	}
	for _, lock := range slices.Concat(beyond.Columns(), articles.Subjects()) {
		if lock.Nodes < 2 { // the exploration of a quorum takes a minute
			p.Orders = append(p.Orders, OfExploration(lock, explorer.Explore(t, lock, explorer.Bounds{})))
		}
	}
	p.Highlights = p.lessonHighlights()
	p.Games = Games(t)
	p.shop = exploreShop(t, shopcheck.Handlers(), shopcheck.Situations())
	return p
}

// Races runs every race on every lock.
func Races(t *testing.T, title string, races []world.Scenario, subjects []locks.Subject) Table {
	table := Table{Title: title, Rows: make([][]Run, len(races))}
	for _, lock := range subjects {
		table.Locks = append(table.Locks, lock.Name)
		runner := simulations.NewRunner(lock)
		for i, race := range races {
			table.Rows[i] = append(table.Rows[i], OfRace(race, lock, runner.Play(t, race)))
		}
	}
	return table
}

// OfRace returns the run of a race on a lock, which had this result.
func OfRace(race world.Scenario, lock locks.Subject, r verdict.Report) Run {
	return Run{
		Race: race.Name, What: race.What, About: race.About, Lock: lock.Name,
		Again:  commands.Make("race", race.Name, lock.Name),
		Report: r,
	}
}

// OneInterleaving is the What of a run that the explorer has found.
const OneInterleaving = "one interleaving of the steps of the processes"

// OfExploration returns the run that an exploration of a lock has found.
func OfExploration(lock locks.Subject, r verdict.Report) Run {
	return Run{
		What: i18n.Mark(OneInterleaving), About: r.Violation.Invariant, Schedule: r.Schedule, Lock: lock.Name,
		Again:  commands.Make("replay", lock.Name, r.Schedule),
		Report: r,
	}
}

// Schedule runs a schedule on a lock, for Page.Asked.
func Schedule(t *testing.T, lock locks.Subject, schedule string) (Run, error) {
	r, err := explorer.TryReplay(t, lock, explorer.Bounds{}, schedule)
	return OfExploration(lock, r), err
}
