//go:build unix && starters

package postgres

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/shopcheck"
	exercise10 "redislocklab/simulations/shop/exercise10"
	exercise11 "redislocklab/simulations/shop/exercise11"
	exercise12 "redislocklab/simulations/shop/exercise12"
	exercise13 "redislocklab/simulations/shop/exercise13"
	exercise14 "redislocklab/simulations/shop/exercise14"
	exercise9 "redislocklab/simulations/shop/exercise9"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

// This test needs -overlay testdata/starters.json, which replaces a reader's solutions by the starters.
func TestStartersOnRealServers(t *testing.T) {
	pg := pgtest.Start(t)
	starters := []any{exercise9.Buy, exercise10.Buy, exercise11.Buy, exercise12.Buy, exercise13.Buy, exercise14.Buy}
	for i, e := range shopcheck.Exercises() {
		h, err := e.Handler(func(int) any { return starters[i] })
		require.NoError(t, err)
		h.Name = fmt.Sprint("exercise", e.Number)
		s, err := e.FindSituation(e.FailsIn)
		require.NoError(t, err)
		require.True(t, replayCounterexample(t, pg, h, s), h.Name)
	}
}
