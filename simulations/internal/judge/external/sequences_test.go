package external

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/simulator/verdict"
)

func TestProgramMeetsResendsAndErrorReplies(t *testing.T) {
	folder := pythonFolder(t, "testdata/faulty_lock.py")
	require.NoError(t, os.Rename(filepath.Join(folder, "faulty_lock.py"), filepath.Join(folder, "lock.py")))
	for _, test := range []struct {
		settings, breaksIn string
		resends            bool
	}{
		{"RESEND=1", "", true},
		{"RESEND=1 BUG=keeps-token", "Seq:a1.try,a1.unlock-resent,a1.try", true},
		{"BUG=keeps-token", "", false}, // it needs four steps
		{"BUG=loads-once", "Seq:a1.try,a1.unlock,noscript,a1.try", false},
		{"BUG=accepts-error", "Seq:a1.try-readonly", false},
	} {
		t.Run(test.settings, func(t *testing.T) {
			p := New(test.settings+" python3 adapter.py", folder)
			defer p.Close()
			bounds, tried := sequences.Bounds{Length: 3, Faults: 1, OneObject: true, OwnClock: true}, []string{}
			if test.settings == "BUG=loads-once" {
				bounds.Length = 4
			}
			found := sequences.Explore(t, p.Subject(), bounds, func(soFar sequences.Result) bool {
				tried = append(tried, soFar.Schedule)
				return true
			})
			require.Equal(t, test.resends, slices.Contains(tried, "Seq:a1.try,a1.unlock-resent"))
			require.False(t, p.KeepsState(), "an error reply is no state of an earlier run")
			require.Equal(t, test.breaksIn, found.Schedule, found.Report)
			require.Equal(t, test.breaksIn == "", found.Verdict == verdict.Holds, found.Report)
		})
	}
}
