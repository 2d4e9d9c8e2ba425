//go:build unix && exercises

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

// Each test needs an -overlay from testdata, which replaces a reader's solutions by the starters or by the answers.

func exerciseHandler(t *testing.T, e shopcheck.Exercise) shopcheck.Handler {
	buy := map[int]any{9: exercise9.Buy, 10: exercise10.Buy, 11: exercise11.Buy, 12: exercise12.Buy, 13: exercise13.Buy, 14: exercise14.Buy}
	h, err := e.Handler(func(int) any { return buy[e.Number] })
	require.NoError(t, err)
	h.Name = fmt.Sprint("exercise", e.Number)
	return h
}

func TestStartersOnRealServers(t *testing.T) {
	pg := pgtest.Start(t)
	for _, e := range shopcheck.Exercises() {
		s, err := e.FindSituation(e.FailsIn)
		require.NoError(t, err)
		require.True(t, replayCounterexample(t, pg, exerciseHandler(t, e), s), e.Number)
	}
}

func TestAnswersWithFiftyBuyers(t *testing.T) {
	pg := pgtest.Start(t)
	for _, e := range shopcheck.Exercises() {
		h := exerciseHandler(t, e)
		t.Run(h.Name, func(t *testing.T) { sellToFifty(t, pg, h) })
	}
}
