package userlock

import (
	"testing"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/parent"

	"github.com/stretchr/testify/require"
)

// The judge's own test fails if a run does not repeat. That says nothing about the lock, whatever the test is called.
func TestExplainAFailedTest(t *testing.T) {
	for _, test := range []string{"TestJudge", "TestLock"} {
		printed, e := new(executable).explainExit(parent.Ending{}, "printed\n--- FAIL: "+test+" (0.00s)\n")
		require.Equal(t, "printed\n", printed)
		require.Equal(t, cause.Irreproducible, e.cause)
		require.NotEmpty(t, e.reason)
		require.Empty(t, e.crash())
	}
}
