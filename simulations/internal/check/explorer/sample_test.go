package explorer

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestSampleFindsViolations(t *testing.T) {
	for i, faults := range testlevel.Choose([]int{0}, []int{0, 1, 0}) {
		bounds := Bounds{Actors: 3, Faults: faults}
		if i == 2 {
			bounds.Check = []oracle.Invariant{oracle.Exclusion}
		}
		found := Sample(t, simulations.Stages()[i], bounds, func(int) bool { return true })
		require.Equal(t, verdict.Broken, found.Verdict)
		again := Replay(t, simulations.Stages()[i], bounds, found.Schedule)
		require.Equal(t, found.String(), again.String())
	}
}

func TestSampleNeverHolds(t *testing.T) {
	testlevel.Long(t)
	bounds := Bounds{Actors: 2, Expiries: -1}
	sample := func() Sampled {
		return Sample(t, simulations.Stages()[4], bounds, func(runs int) bool { return runs < 300 })
	}
	first := sample()
	require.Equal(t, verdict.Stopped, first.Verdict)
	require.Equal(t, first, sample(), "the nth run always has the same schedule")
	require.GreaterOrEqual(t, first.Runs, 300)
	require.Greater(t, first.DetectionProbability(1, 0), 0.99)
	require.Greater(t, first.DetectionProbability(1, 0), first.DetectionProbability(2, 0))
	require.Greater(t, first.DetectionProbability(2, 0), first.DetectionProbability(2, 1))
}

func TestSampleIgnoresOnlyTheGivenPromises(t *testing.T) {
	testlevel.Long(t)
	sample := func(ignored oracle.Invariant) verdict.Verdict {
		bounds := Bounds{Ignore: []oracle.Invariant{ignored}}
		return Sample(t, simulations.Stages()[0], bounds, func(runs int) bool { return runs < 200 }).Verdict
	}
	require.Equal(t, verdict.Stopped, sample(oracle.OwnerOnly))
	require.Equal(t, verdict.Broken, sample(oracle.NoOrphan))
}
