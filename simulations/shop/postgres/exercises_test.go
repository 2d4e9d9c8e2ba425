//go:build unix

package postgres

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

func TestStartersOnRealServers(t *testing.T) {
	t.Parallel()
	forEachExercise(t, ".starter", func(pg *pgtest.Server, e shopcheck.Exercise, h shopcheck.Handler) {
		s, err := e.FindSituation(e.FailsIn)
		require.NoError(t, err)
		require.True(t, replayCounterexample(t, pg, h, s), h.Name)
		if e.Guarded {
			require.True(t, replayCounterexample(t, pg, h, unknownCommit(t, e)), h.Name)
		}
	})
}

func TestAnswersOnRealServers(t *testing.T) {
	t.Parallel()
	forEachExercise(t, ".answer", func(pg *pgtest.Server, e shopcheck.Exercise, h shopcheck.Handler) {
		t.Run(h.Name+"/fifty buyers", func(t *testing.T) { sellToFifty(t, pg, h) })
		t.Run(h.Name+"/ended request", func(t *testing.T) { endRequests(t, pg, h) })
		if e.Guarded {
			replayUnknownCommits(t, pg, h, unknownCommit(t, e))
		}
	})
}

func unknownCommit(t *testing.T, e shopcheck.Exercise) shopcheck.Situation {
	s, err := e.FindSituation("commit")
	require.NoError(t, err)
	return s
}

// forEachExercise calls test with the version of each handler that has this suffix.
func forEachExercise(t *testing.T, suffix string, test func(*pgtest.Server, shopcheck.Exercise, shopcheck.Handler)) {
	if buyOf == nil {
		runWithExercises(t, suffix)
		return
	}
	pg := pgtest.Start(t)
	for _, e := range shopcheck.Exercises() {
		if e.Own != nil { // it has tests of its own
			continue
		}
		h, err := e.Handler(func(int) any { return buyOf[e.Number] })
		require.NoError(t, err)
		h.Name = fmt.Sprint("exercise", e.Number)
		test(pg, e, h)
	}
}
