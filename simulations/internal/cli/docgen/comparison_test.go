package docgen

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestComparisonsAreTranslated(t *testing.T) {
	testlevel.Long(t)
	i18n.Use("zh")
	t.Cleanup(func() { i18n.Use("") })
	g := &Generator{T: t, Root: "../../../.."}
	for _, name := range []string{"stage-comparison", "stage-verdicts", "article2-comparison"} {
		table, err := g.renderBlock([]string{name})
		require.NoError(t, err)
		require.NotRegexp(t, `[a-z]+ [a-z]+|\| (yes|no|simple|blocked) \|`, table, name)
	}
}

// The table of races says what a failure costs. The judge must say the same about each run that breaks.
func TestCostsAgreeWithTheJudge(t *testing.T) {
	consequences := map[string]conclusion.Consequence{
		racespec.TwoHolders: conclusion.TwoHolders, racespec.Blocked: conclusion.Blocked,
		racespec.BlockedForATTL: conclusion.Delay, racespec.LateWait: conclusion.Delay, racespec.WrongError: conclusion.Delay,
	}
	for _, lock := range slices.Concat(simulations.Stages(), articles.Subjects()) {
		runner := simulations.NewRunner(lock)
		for _, race := range simulations.Scenarios() {
			run := runner.Play(t, race)
			neverExpires := lock.Name == "article2/setnx-expire" && race.Name == "lost-reply" // it has a second bug
			if run.Verdict != verdict.Broken || neverExpires {
				continue
			}
			cost := racespec.Races[race.Name].Cost
			finding := findings.Finding{Race: race.Name, Invariant: run.Violation.Invariant, Run: &run}
			want := consequences[cost]
			if race.Name == racespec.Partition { // its run ends before the second holder enters
				want = conclusion.Unprotected
			}
			require.Equal(t, want, conclusion.ConsequenceOf(finding), "%s on %s", race.Name, lock.Name)
			require.Equal(t, cost == racespec.WrongError, run.Violation.Invariant == oracle.Honest)
		}
	}
}
