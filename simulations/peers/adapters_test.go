package peers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// The adapters that judge-your-lock.md and package userlock name work with make judge. The verdicts on redislock
// equal the saved ones.
func TestAdapters(t *testing.T) {
	testlevel.Long(t)
	saved := readSaved(t, root).Find("redislock default").Races
	for _, name := range []string{"redislock", "acquire"} {
		judged, err := userlock.Lock{Folder: "simulations/peers/adapters/" + name}.Run(t.Context(), "../..", func(userlock.Finding) {})
		require.NoError(t, err)
		require.True(t, judged.Ran(), "%+v", judged)
		for _, f := range judged.Findings {
			if f.Checked != nil {
				require.Equal(t, verdict.Holds, f.Verdict, f.Story)
			}
			if want, found := saved[f.Step]; found && name == "redislock" {
				require.Equal(t, want, f.Verdict, f.Step)
			}
		}
	}
}

// The manual prints this adapter, so it must pass, and its TryLock must not wait.
func TestPrintedAdapter(t *testing.T) {
	testlevel.Long(t)
	lock := userlock.Lock{
		Folder: "simulations/peers/adapters/testdata/redsync", Bounds: userlock.DefaultBounds(), Length: userlock.DefaultLength(), Offline: true,
	}
	judged, err := lock.Run(t.Context(), "../..", nil)
	require.NoError(t, err)
	c := judged.Conclude(lock)
	require.Equal(t, verdict.Holds, c.Verdict, c.Compiler+c.Reason)
	require.NotContains(t, strings.Join(c.Assumptions, " "), "TryLock waits")
}
