package explorer

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/verdict"
)

// A limit ends an exploration at the same point each time, whatever else the machine does.
func TestLimitsOfTheWork(t *testing.T) {
	testlevel.Normal(t)
	subject := simulations.Stages()[2]
	all := Explore(t, subject, Bounds{Faults: 1})
	require.Equal(t, verdict.Holds, all.Verdict)
	for name, bounds := range map[string]Bounds{
		"commands": {Faults: 1, MaxCommands: all.Commands / 2},
		"states":   {Faults: 1, MaxStates: all.States / 2},
	} {
		first := Explore(t, subject, bounds)
		require.Equal(t, verdict.Stopped, first.Verdict, name)
		require.Less(t, first.Runs, all.Runs, name)
		require.Equal(t, first, Explore(t, subject, bounds), name)
	}
	require.Equal(t, all, Explore(t, subject, Bounds{Faults: 1, MaxCommands: all.Commands, MaxStates: all.States + 1}))
}

// A violation that was found is reported, even if the limit ends the search for a simpler one.
func TestLimitHidesNoViolation(t *testing.T) {
	subject := simulations.Stages()[0]
	broken := Explore(t, subject, Bounds{})
	require.Equal(t, verdict.Broken, broken.Verdict)
	early := false
	for commands := 10; commands < broken.Commands; commands += 10 {
		limited := Explore(t, subject, Bounds{MaxCommands: commands})
		early = early || limited.Verdict == verdict.Broken && limited.Runs < broken.Runs
	}
	require.True(t, early)
}
