package docgen

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/cli/peerverdicts"
	"redislocklab/simulations/internal/simulator/verdict"
)

type verdictsByRace = map[string]verdict.Verdict

func withSaved(t *testing.T, libraries ...peerverdicts.Lock) *Generator {
	g := &Generator{T: t, Root: t.TempDir()}
	require.NoError(t, peerverdicts.Write(g.Root, libraries))
	return g
}

// A new race is in no saved column, and its author may have neither Java nor a server.
func TestRaceWithoutSavedVerdictIsNotMeasured(t *testing.T) {
	g := withSaved(t, peerverdicts.Lock{Name: redissonColumn, Group: "languages", Races: verdictsByRace{"misdelete": verdict.Holds}})
	const page = "<!-- begin library-verdicts languages -->\n<!-- end -->\n<!-- begin article2-comparison -->\n<!-- end -->\n"
	for path, missing := range map[string]string{"page.md": "not measured", "page.zh-CN.md": "未测量"} {
		text, err := g.withNewBlocks(path, page)
		require.NoError(t, err)
		require.Contains(t, text, "| misdelete | ✅ |\n")
		require.Contains(t, text, "| gc-pause | "+missing+" |\n")
		require.Regexp(t, "`gc-pause`[^|]*\\|[^|]*\\| "+missing+" \\|", text, "Redisson's cell needs both of its races")
	}
}

func TestSavedCell(t *testing.T) {
	races := verdictsByRace{"overrun": verdict.Holds, "misdelete": verdict.Holds, "resent": verdict.Broken, "handoff": verdict.NotOffered}
	lock := peerverdicts.Lock{Races: races}
	require.Equal(t, "✅", savedCell(lock, "misdelete"))
	require.Equal(t, "–", savedCell(lock, "handoff"))
	require.Equal(t, "❌", savedCell(lock, "misdelete", "new-race", "resent"))
	require.Equal(t, "cancels the work", savedCell(lock, "overrun"))
	require.Equal(t, "✅", savedCell(peerverdicts.Lock{Races: races, Renews: true}, "overrun"))
}

// A mistake in the file or in a page must not look like a missing measurement.
func TestUnknownVerdictOrGroupIsAnError(t *testing.T) {
	_, err := withSaved(t, peerverdicts.Lock{Group: "go", Races: verdictsByRace{"resent": "hold"}}).libraryVerdicts([]string{"go"})
	require.ErrorContains(t, err, `"hold" is not a verdict`)
	_, err = withSaved(t, peerverdicts.Lock{Group: "go"}).libraryVerdicts([]string{"rust"})
	require.ErrorContains(t, err, `no group "rust"`)
}
