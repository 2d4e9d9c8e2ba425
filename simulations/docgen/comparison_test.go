package docgen

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

func TestComparisonsAreTranslated(t *testing.T) {
	testlevel.Long(t)
	i18n.Use("zh")
	t.Cleanup(func() { i18n.Use("") })
	g := &Generator{T: t, Root: "../.."}
	for _, name := range []string{"stage-comparison", "stage-verdicts", "article2-comparison"} {
		table, err := g.renderBlock([]string{name})
		require.NoError(t, err)
		require.NotRegexp(t, `[a-z]+ [a-z]+|\| (yes|no|simple|blocked) \|`, table, name)
	}
}

// The table of races says what a failure costs. The judge must say the same about each run that breaks.
func TestCostsAgreeWithTheJudge(t *testing.T) {
	consequences := map[string]userlock.Consequence{
		course.TwoHolders: userlock.TwoHolders, course.Blocked: userlock.Blocked,
		course.BlockedForATTL: userlock.Delay, course.LateWait: userlock.Delay, course.WrongError: userlock.Delay,
	}
	for _, lock := range slices.Concat(simulations.Stages(), articles.Subjects()) {
		runner := simulations.NewRunner(lock)
		for _, race := range simulations.Scenarios() {
			run := runner.Play(t, race)
			neverExpires := lock.Name == "article2/setnx-expire" && race.Name == "lost-reply" // it has a second bug
			if run.Verdict != verdict.Broken || neverExpires {
				continue
			}
			cost := course.Races[race.Name].Cost
			finding := userlock.Finding{Race: race.Name, Invariant: run.Violation.Invariant, Run: &run}
			want := consequences[cost]
			if race.Name == course.Partition { // its run ends before the second holder enters
				want = userlock.Unprotected
			}
			require.Equal(t, want, finding.Consequence(), "%s on %s", race.Name, lock.Name)
			require.Equal(t, cost == course.WrongError, run.Violation.Invariant == judge.Honest)
		}
	}
}
