package oracle_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
)

func TestMeaningOfNoOrphanFitsTheRun(t *testing.T) {
	const mustRelease = "process must release a lock that it no longer uses."
	meaning := func(earlier trace.Kind, conflict trace.ConflictKind) string {
		return oracle.NoOrphan.MeaningIn(trace.Trace{{Kind: earlier}, {Conflict: trace.Conflict{Kind: conflict}}})
	}
	for _, conflict := range []trace.ConflictKind{trace.NotReleased, trace.NeverExpires, trace.SendsAfterEnd} {
		require.Equal(t, "a "+mustRelease, meaning(trace.Carried, conflict))
		require.Equal(t, "a "+mustRelease, meaning(trace.Lost, conflict))
	}
	require.Equal(t, "a "+mustRelease, meaning(trace.Crashed, trace.NotReleased), "another process has crashed")
	for _, conflict := range []trace.ConflictKind{"", trace.OutlivesOwner, trace.HeldByDead, trace.NeverExpires} {
		require.Equal(t, oracle.CrashHalf, meaning(trace.Crashed, conflict))
	}
	require.Contains(t, meaning(trace.Lost, trace.OwnKey), "a lost reply")
	require.NotContains(t, meaning(trace.Lost, ""), mustRelease, "such a run doesn't test that")
	require.Contains(t, oracle.NoOrphan.Meaning(), mustRelease)
}
