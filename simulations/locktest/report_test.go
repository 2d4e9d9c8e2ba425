package locktest

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/explorer"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

func TestDescribe(t *testing.T) {
	const bounds = "every interleaving of 2 processes, up to 1 expiry, no fault: "
	for _, test := range []struct {
		verdict   verdict.Verdict
		schedules int
		want      string
	}{
		{verdict.Holds, 44, "holds, 44 schedules"},
		{verdict.Holds, math.MaxInt, "holds"},
		{verdict.Stopped, math.MaxInt, "stopped"},
		{verdict.NotJudged, 0, "not judged"},
	} {
		text := describe(userlock.Finding{Verdict: test.verdict, Schedules: test.schedules, Bounds: &explorer.Bounds{}})
		require.Equal(t, bounds+test.want, text)
	}
}
