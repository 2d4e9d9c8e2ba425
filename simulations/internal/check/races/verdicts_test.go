package races_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
)

// A lock that offers fewer methods has fewer promises to keep, and keeps those, on one server and on three.
func TestRacesWithFewerMethods(t *testing.T) {
	for _, lock := range testlevel.Choose(simulations.Stages()[4:], beyond.Columns()[2:]) {
		for _, offers := range []toy.Offers{{}, {Waits: true}, {Tells: true}, {Fences: true}, {Waits: true, Fences: true}, {Waits: true, Tells: true}} {
			subject := toy.Only(lock, offers)
			promises, runner := oracle.Promises(subject), simulations.NewRunner(subject)
			for _, race := range simulations.Scenarios() {
				if slices.Contains(promises, race.About) && simulations.Expected(race.Name, lock.Name) == verdict.Holds {
					t.Run(fmt.Sprintf("%s/%s/%+v", race.Name, lock.Name, offers), func(t *testing.T) {
						require.NotEqual(t, verdict.Broken, runner.Play(t, race).Verdict)
					})
				}
			}
		}
	}
}

// On the simulated clock, two events can happen at the same instant, such as the end of a pause and that of a lease. In
// real time they never do, so no verdict may depend on their order. Subject.Lease stretches all times of a race, but not
// the TTL that the lock gets.
func TestNoVerdictRestsOnATie(t *testing.T) {
	testlevel.Long(t)
	for _, shift := range []time.Duration{-time.Millisecond, time.Millisecond} {
		for _, subject := range beyond.Columns() {
			subject.Lease = func(ttl time.Duration) time.Duration { return ttl + shift }
			for _, race := range beyond.Rows() {
				if race.Name == "fence-lost" && subject.Name != "fenced" {
					continue // it is about fencing tokens
				}
				t.Run(fmt.Sprint(race.Name, "/", subject.Name, "/", shift), func(t *testing.T) {
					report := verdict.RunRace(race, func(run func(*world.World)) { // Play would notice the wrong Lease
						require.Nil(t, embedded.Run(t, subject, 3, []oracle.Invariant{race.About}, run))
					})
					lock, _, _ := strings.Cut(subject.Name, "_")
					report.Require(t, racespec.Races[race.Name].Verdict(lock), race.About)
				})
			}
		}
	}
}

// Of two, For and the judge would ignore one without a word.
func TestEveryRaceHasOneKindOfSteps(t *testing.T) {
	all := slices.Concat(races.All(), races.FixedSequences(), slices.Collect(maps.Values(racespec.Races))) // with those of beyond
	for _, race := range all {
		kinds := 0
		for _, has := range []bool{race.Story != nil, race.StoryFor != nil, race.Calls != ""} {
			if has {
				kinds++
			}
		}
		require.Equal(t, 1, kinds, "%s needs exactly one of Story, StoryFor and Calls", race.Name)
	}
}
