package userlock

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/sequences"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/verdict"
)

// The stage that is named for the violation of a sequence holds in a typical sequence of that kind.
func TestSolutionOfSequence(t *testing.T) {
	for _, test := range []struct {
		sequence string
		broken   judge.Invariant
		renews   []string
		stage    int
	}{
		{"Seq:a1.try,wait,b1.try,a1.unlock", judge.OwnerOnly, nil, 2},
		{"Seq:a1.try,a1.unlock,a1.try,wait", judge.Exclusion, []string{"TryLock"}, 5},
	} {
		c := Conclusion{Judged: Judged{Renews: test.renews}}
		require.Equal(t, strconv.Itoa(test.stage), c.Solution(Finding{Sequences: true, Verdict: verdict.Broken, Invariant: test.broken}))
		report, err := sequences.Replay(t, simulations.Stages()[test.stage-1], sequences.DefaultBounds(), test.sequence)
		require.NoError(t, err)
		require.Equal(t, verdict.Holds, report.Verdict, "%s", report)
	}
}
