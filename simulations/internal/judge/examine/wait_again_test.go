package examine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestProgramThatWaitsAgain(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	for _, test := range []struct {
		settings, bug string
		want          verdict.Verdict
	}{
		{"", examine.KeepsAbandonedToken, verdict.Broken},
		{"OFFERS=lost", examine.KeepsAbandonedToken, verdict.Broken},
		{"OFFERS=lost", examine.DropsAbandonedToken, verdict.Holds},
		{"OFFERS=lost", "", verdict.Holds}, // it waits for its last reply
	} {
		t.Run(test.settings+" "+test.bug, func(t *testing.T) {
			t.Parallel()
			lock := renewingProgram(t, test.settings, test.bug)
			lock.Race = races.WaitAgain.Name
			c := concludeLock(t, lock)
			c.Last().Run.Require(t, test.want, oracle.Exclusion)
			require.Equal(t, test.want, c.Verdict)
			require.Equal(t, test.want == verdict.Broken, strings.Contains(adviceOf(c), "make stage4 SHOW=more"), adviceOf(c))
		})
	}
}
