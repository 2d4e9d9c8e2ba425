package beyond_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestScenarios(t *testing.T) {
	for _, scenario := range beyond.Scenarios() {
		for _, subject := range beyond.Subjects()[:2] {
			t.Run(scenario.Name+"/"+subject.Name, func(t *testing.T) {
				report := simulations.Play(t, scenario, subject)
				t.Logf("\n%s", report)
				report.Require(t, racespec.Races[scenario.Name].Verdict(subject.Name), scenario.About)
			})
		}
	}
}

// TryLock fails while its requests are still in flight. The release must not overtake them; otherwise
// the key would stay for a whole lease.
func TestReleaseDoesNotOvertake(t *testing.T) {
	report := simulations.Play(t, world.Scenario{About: oracle.NoOrphan, Story: func(w *world.World) {
		w.A.SlowDown(2 * time.Second)
		w.A.TryLock(10 * time.Second)
		w.Advance(500 * time.Millisecond)
		w.A.SlowDown(0)
		w.Advance(5 * time.Second)
		w.B.TryLock(10 * time.Second)
		w.MustOwn(w.B)
	}}, beyond.Subjects()[1])
	require.Equal(t, verdict.Holds, report.Verdict, "\n%s", report)
}

// Exclusion and Told leave out a paused holder, but only the explorer excuses one. A race that paused its holder would
// give these promises a second meaning.
func TestRacesAboutExclusionOrToldPauseNoProcess(t *testing.T) {
	played := 0
	for _, race := range beyond.Rows() {
		if race.About != oracle.Exclusion && race.About != oracle.Told {
			continue
		}
		for _, lock := range beyond.Columns() {
			require.False(t, simulations.Play(t, race, lock).Trace.Has(trace.Stopped), "%s on %s", race.Name, lock.Name)
			played++
		}
	}
	require.NotZero(t, played)
}

// In every interleaving, the store accepts no late write. Stage 5 does not promise that, and breaks it.
func TestExploreFenced(t *testing.T) {
	fenced, bounds := beyond.Subjects()[0], explorer.Bounds{}
	if testlevel.IsLong() {
		bounds.Faults = 1
	}
	require.Contains(t, oracle.Promises(fenced), oracle.Fenced)
	report := explorer.Explore(t, fenced, bounds)
	report.Require(t, verdict.Holds, "")

	bounds.Check = []oracle.Invariant{oracle.Fenced}
	report = explorer.Explore(t, simulations.Stages()[4], bounds)
	report.Require(t, verdict.Broken, oracle.Fenced)
	t.Logf("\n%s", report)
}

// In every interleaving, native deletes only its own key.
func TestExploreNative(t *testing.T) {
	testlevel.Long(t)
	for _, bounds := range []explorer.Bounds{{Actors: 3}, {Faults: 1}} {
		report := explorer.Explore(t, beyond.Subjects()[2], bounds)
		report.Require(t, verdict.Holds, "")
	}
}

// In every interleaving, a quorum has at most one holder.
func TestExploreQuorum(t *testing.T) {
	testlevel.Long(t)
	report := explorer.Explore(t, beyond.Subjects()[1], explorer.Bounds{Expiries: -1})
	report.Require(t, verdict.Holds, "")
}
