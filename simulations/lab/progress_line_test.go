package lab

import (
	"bytes"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/translate"
)

func TestProgressStaysOnOneLine(t *testing.T) {
	for _, name := range []string{"lock", strings.Repeat("a long name/", 20), strings.Repeat("锁", 100), "x" + strings.Repeat("锁", 100), "two\nlines"} {
		var terminal bytes.Buffer
		(&Lab{Progress: &terminal}).showProgress("%s …", name)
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

func TestProgressIsTranslated(t *testing.T) {
	translate.Use("zh")
	t.Cleanup(func() { translate.Use("") })
	for _, text := range []string{"go build", "the contract", "every interleaving: 1 schedule", "every interleaving: 1,234 schedules", "gc-pause on stage3_lua", "rule: unlock twice", "gc-pause on your server", "gc-pause in real time"} {
		var terminal bytes.Buffer
		(&Lab{Progress: &terminal}).showProgress("%s …", text)
		require.NotContains(t, terminal.String(), text)
	}
}

func TestOnlyASlowBuildIsExplained(t *testing.T) {
	for takes, want := range map[time.Duration]string{3 * time.Second: "", time.Minute: slowBuild + "\n"} {
		synctest.Test(t, func(t *testing.T) {
			var pipe bytes.Buffer
			notice := (&Lab{Notices: &pipe}).explainSlowBuild()
			time.Sleep(takes)
			notice.Stop()
			synctest.Wait()
			require.Equal(t, want, pipe.String())
		})
	}
}
