package lab

import (
	"bytes"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/gobuild"
	"redislocklab/simulations/internal/ui/drawing"
)

func TestProgressStaysOnOneLine(t *testing.T) {
	for _, name := range []string{"lock", strings.Repeat("a long name/", 20), strings.Repeat("锁", 100), "x" + strings.Repeat("锁", 100), "two\nlines"} {
		var terminal bytes.Buffer
		(&Lab{Progress: &terminal}).showBusy(name)
		visible := strings.NewReplacer(clearLine, "", "\x1b[?7l", "", "\x1b[?7h", "").Replace(terminal.String())
		require.Less(t, drawing.Width(visible), 80)
		require.True(t, strings.HasSuffix(visible, "…"))
		require.NotContains(t, visible, "\n")
	}
}

func TestProgressIsRemoved(t *testing.T) {
	var terminal bytes.Buffer
	(&Lab{Progress: &terminal}).showProgress("")
	require.Equal(t, clearLine, terminal.String())
}

func TestOnlyASlowBuildIsExplained(t *testing.T) {
	for seconds, want := range map[int]string{3: "", 20: "Compiling package 8 of 90\nCompiling package 16 of 90\n"} {
		synctest.Test(t, func(t *testing.T) {
			var pipe bytes.Buffer
			report := (&Lab{Notices: &pipe}).buildReporter()
			for i := range seconds {
				time.Sleep(time.Second)
				report(gobuild.Progress{Number: i + 1, Total: 90})
			}
			report(gobuild.Progress{})
			require.Equal(t, want, pipe.String())
		})
	}
}

func TestBuildUsesTheProgressLineOfATerminal(t *testing.T) {
	var terminal bytes.Buffer
	report := (&Lab{Progress: &terminal, Notices: &terminal}).buildReporter()
	report(gobuild.Progress{Number: 2, Module: "example.com/a v1.0.0"})
	report(gobuild.Progress{})
	require.Equal(t, clearLine+"\x1b[?7lDownloading module 2: example.com/a v1.0.0 …\x1b[?7h"+clearLine, terminal.String())
}
