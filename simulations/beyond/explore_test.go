package beyond_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/verdict"
)

// In every interleaving, the store accepts no late write. Stage 5 does not promise that, and breaks it.
func TestExploreFenced(t *testing.T) {
	fenced, bounds := beyond.Subjects()[0], explorer.Bounds{}
	if testlevel.IsLong() {
		bounds.Faults = 1
	}
	require.Contains(t, judge.Promises(fenced), judge.Fenced)
	report := explorer.Explore(t, fenced, bounds)
	report.Require(t, verdict.Holds, "")

	bounds.Check = []judge.Invariant{judge.Fenced}
	report = explorer.Explore(t, simulations.Stages()[4], bounds)
	report.Require(t, verdict.Broken, judge.Fenced)
	t.Logf("\n%s", report)
}

// In every interleaving, native deletes only its own key.
func TestExploreNative(t *testing.T) {
	testlevel.Normal(t)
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
