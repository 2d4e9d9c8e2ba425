package faultsim

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// A command that wakes a process in BLPOP is recorded before the command that it woke, in whatever order Go
// runs the two goroutines.
func TestTheCauseResumesBeforeWhatItWoke(t *testing.T) {
	release, woken := &Step{inFlight: true, token: &RunToken{}}, &Step{inFlight: true, wokenByOther: true, token: &RunToken{}}
	for _, order := range [][]*Step{{release, woken}, {woken, release}} {
		rt := new(Runtime)
		for _, s := range order {
			rt.addStep(s)
		}
		require.Same(t, release, rt.nextStep())
	}
}
