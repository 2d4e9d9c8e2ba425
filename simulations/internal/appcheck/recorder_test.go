package appcheck

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/trace"
)

func TestLateStartIsShownUnlessAnotherPauseExplainsIt(t *testing.T) {
	for _, c := range []struct {
		at, lasts time.Duration // of the late start
		shown     bool
	}{{2, 3, false}, {3, 1, false}, {0, 1, true}, {0, 5, true}, {2, 4, true}} {
		late := trace.Event{Kind: trace.Stopped, Actor: "B", At: c.at, Lasts: c.lasts}
		all := trace.Trace{{Kind: trace.Stepped, Actor: "A"}, late, {Kind: trace.Stopped, Actor: "A", At: 2, Lasts: 3}}
		require.Equal(t, c.shown, len(withoutLateStarts(all)) == len(all), "%+v", c)
	}
}
