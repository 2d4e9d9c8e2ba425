package peers

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// The adapters that judge-your-lock.md and package userlock name work with make judge. The verdicts on redislock
// equal those in the page about other libraries.
func TestAdapters(t *testing.T) {
	testlevel.Normal(t)
	documented := documentedVerdicts(t, "go")
	for _, name := range []string{"redislock", "acquire"} {
		judged, err := userlock.Lock{Folder: "simulations/peers/adapters/" + name}.Run(t.Context(), "../..", func(userlock.Finding) {})
		require.NoError(t, err)
		require.True(t, judged.Ran(), "%+v", judged)
		for _, f := range judged.Findings {
			if f.Checked != nil {
				require.Equal(t, verdict.Holds, f.Verdict, f.Story)
			}
			if cells := documented[f.Step]; cells != nil && name == "redislock" {
				require.Equal(t, cells[0], result{race: f.Step, report: verdict.Report{Verdict: f.Verdict}}.cell(), f.Step)
			}
		}
	}
}
