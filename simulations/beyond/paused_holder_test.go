package beyond_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/trace"
)

// Exclusion and Told leave out a paused holder, but only the explorer excuses one. A race that paused its holder would
// give these promises a second meaning.
func TestRacesAboutExclusionOrToldPauseNoProcess(t *testing.T) {
	played := 0
	for _, race := range beyond.Rows() {
		if race.About != judge.Exclusion && race.About != judge.Told {
			continue
		}
		for _, lock := range beyond.Columns() {
			require.False(t, simulations.Play(t, race, lock).Trace.Has(trace.Stopped), "%s on %s", race.Name, lock.Name)
			played++
		}
	}
	require.NotZero(t, played)
}
