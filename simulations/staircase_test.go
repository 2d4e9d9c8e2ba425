package simulations_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/simulator/verdict"
)

// Every race on every lock gives the expected verdict. To print one run:
// go test ./simulations -run 'Staircase/gc-pause/stage2' -v
func TestStaircase(t *testing.T) {
	runners := map[string]*simulations.Runner{}
	for _, subject := range beyond.Columns() {
		runners[subject.Name] = simulations.NewRunner(subject)
	}
	for _, race := range simulations.Scenarios() {
		t.Run(race.Name, func(t *testing.T) {
			for _, subject := range beyond.Columns() {
				t.Run(subject.Name, func(t *testing.T) {
					want := simulations.Expected(race.Name, subject.Name)
					report := runners[subject.Name].Play(t, race)
					fmt.Fprintf(t.Output(), "%s on %s: %s (expected: %s)\n\n%s\n", race.Name, subject.Name, report.Verdict, want, report)
					report.Require(t, want, race.About)
				})
			}
		})
	}
}

// Cell and Answer count the locks in the order of beyond.Columns.
func TestExpectedVerdictsMatchTheColumns(t *testing.T) {
	columns := beyond.Columns()
	for _, race := range simulations.Scenarios() {
		for i, subject := range columns {
			want := simulations.Expected(race.Name, subject.Name)
			require.Contains(t, []verdict.Verdict{verdict.Holds, verdict.Broken, verdict.NotOffered}, want, "%s on %s", race.Name, subject.Name)
			require.Equal(t, want, simulations.Cell(race.Name, i), "%s on %s", race.Name, subject.Name)
		}
		require.Empty(t, simulations.Cell(race.Name, len(columns)), "racespec.Columns has a lock too many")
	}
	require.Equal(t, "stage3_lua", columns[simulations.Answer("gc-pause")].Name)
	require.Equal(t, -1, simulations.Answer("no-such-race"))
	require.Empty(t, simulations.Expected("gc-pause", "no-such-lock"))
	require.Empty(t, simulations.Expected("gc-pause", "sleeping"))
	require.Empty(t, simulations.Expected("node-down", "quorum"), "the race is one of beyond")
}

func TestRacesAreComplete(t *testing.T) {
	require.Len(t, racespec.Races, len(beyond.Rows()), "two races have the same name")
	for _, race := range simulations.Scenarios() {
		require.NotEmpty(t, racespec.Races[race.Name].Summary, "%s has no Summary", race.Name)
		require.NotEmpty(t, racespec.Races[race.Name].Cost, "%s has no Cost", race.Name)
	}
	for _, race := range racespec.Races {
		for _, lock := range race.Breaks {
			require.True(t, lock == "articles" || race.Verdict(lock) == verdict.Broken, "%s cannot run on %q", race.Name, lock)
		}
	}
}

// A run is deterministic: its report is identical every time, even if others
// run in parallel.
func TestRunsAreDeterministic(t *testing.T) {
	for _, subject := range beyond.Columns() {
		t.Run(subject.Name, func(t *testing.T) {
			t.Parallel()
			var runners [4]*simulations.Runner
			for i := range runners {
				runners[i] = simulations.NewRunner(subject)
			}
			for _, race := range simulations.Scenarios() {
				t.Run(race.Name, func(t *testing.T) {
					first := fmt.Sprintf("%#v", runners[0].Play(t, race))
					for _, runner := range runners[1:] {
						require.Equal(t, first, fmt.Sprintf("%#v", runner.Play(t, race)))
					}
				})
			}
		})
	}
}
