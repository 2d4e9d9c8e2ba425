package game

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/oracle"
)

var keepsItsOwn = regexp.MustCompile(`This lock keeps its own promises in all \d+ schedules: owner-only and no-orphan\.`)

// A level begins with a promise that can be broken, unless the player has chosen the promises.
func TestLevelBeginsWithAPromiseThatCanBeBroken(t *testing.T) {
	stage3 := levels[2:3]
	for _, test := range []struct {
		bounds explorer.Bounds
		goal   string
	}{
		{explorer.Bounds{}, "breaks exclusion:"},
		{explorer.Bounds{Check: []oracle.Invariant{oracle.OwnerOnly}}, "breaks owner-only:"},
	} {
		_, out := play(&Game{T: t, Levels: stage3, Bounds: test.bounds}, "")
		out = strings.Join(strings.Fields(out), " ")
		require.Contains(t, out, test.goal)
		require.Equal(t, test.bounds.Check == nil, keepsItsOwn.MatchString(out))
		require.Equal(t, test.bounds.Check != nil, strings.Contains(out, "can't win this one"))
	}
	g := newGame(t, 1)
	_, out := play(g, "n")
	require.Contains(t, strings.Join(strings.Fields(out), " "), "breaks exclusion:")
}

// The program unlocks again after an error. That shows nothing new if the lock sends nothing.
func TestFailedUnlockIsShownOnce(t *testing.T) {
	_, out := play(newGame(t, 2), "aataa")
	require.Equal(t, 1, strings.Count(out, "Unlock: not held"))
}

func TestImpossibleFaultIsExplained(t *testing.T) {
	_, out := play(newGame(t, 1), "aca") // A crashes, which uses the only fault
	require.Contains(t, out, "  -  a fault: the only one has been used\n")

	withoutFaults := newGame(t, 1)
	withoutFaults.Bounds.Faults, withoutFaults.shortestWins = 0, nil
	_, out = play(withoutFaults, "a")
	require.NotContains(t, out, "a fault", "this game has none")
}
