package peers

import (
	"os"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/cli/peerverdicts"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
)

func readBlock(t *testing.T, file, name string) string {
	document, err := os.ReadFile(documents + file)
	require.NoError(t, err)
	_, text, _, found := cutBlock(string(document), name)
	require.True(t, found, "%s has no block %q", file, name)
	return text
}

func saveBlocks(t *testing.T) {
	for _, b := range blocks() {
		require.NoError(t, Save(page, b.name, b.write))
	}
}

// What does not depend on a run is up to date, in both languages. The flag -save updates it.
func TestPage(t *testing.T) {
	if *save {
		saveBlocks(t)
	}
	defer i18n.Use("")
	for language, file := range map[string]string{"en": page + ".md", "zh": page + ".zh-CN.md"} {
		i18n.Use(language)
		for _, b := range blocks() {
			require.Equal(t, b.write(), readBlock(t, file, b.name), "in simulations/peers, go test -run TestPage . -save updates %s", file)
		}
	}
}

func TestTable(t *testing.T) {
	table := Table{Names: []string{"lock", "ms"}, Headings: []string{"ms"}, Rows: [][]string{{"stage1", "9"}, {}, {"stage2", "10"}}, Figures: true}
	require.Equal(t, "        ms\nstage1   9\n\nstage2  10\n", table.String())
	require.Equal(t, "| lock | ms |\n|---|--:|\n| stage1 | 9 |\n| stage2 | 10 |\n", table.Markdown())
}

func TestTableWithCellsOfSeveralLines(t *testing.T) {
	table := Table{Names: []string{"race", "a b c", "d"}, Headings: []string{"a|b|c", "d"}, Rows: [][]string{{"x", "not|run", "holds"}}}
	require.Equal(t, "  a   d\n  b\n  c\nx not holds\n  run\n", table.String())
	require.Equal(t, "| race | a b c | d |\n|---|---|---|\n| x | not run | holds |\n", table.Markdown())
}

// Save is assignable to both of its released signatures.
var (
	_ func(string, string, string) error        = Save
	_ func(string, string, func() string) error = Save
)

func TestSaveAcceptsAStringOrAFunction(t *testing.T) {
	document := func(text string) string { return "before\n<!-- measured costs -->\n" + text + "<!-- end -->\nafter\n" }
	old := &fstest.MapFile{Data: []byte(document("old\n"))}
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, fstest.MapFS{"peers/README.md": old, "docs/page.md": old, "docs/page.zh-CN.md": old}))
	t.Chdir(dir + "/peers")

	require.NoError(t, Save("README.md", "costs", "new\n"))
	require.NoError(t, Save("page", "costs", i18n.Language))
	require.ErrorContains(t, Save("README.md", "missing", "new\n"), "has no block")
	for path, want := range map[string]string{
		"README.md":             "```text\nnew\n```\n",
		"../docs/page.md":       "en",
		"../docs/page.zh-CN.md": "zh",
	} {
		got, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Equal(t, document(want), string(got), path)
	}
}

func readSaved(t *testing.T, root string) peerverdicts.Locks {
	saved, err := peerverdicts.Read(root)
	require.NoError(t, err)
	return saved
}

// sameOutputs returns one verdict for everything; "": nothing was run.
func sameOutputs(v verdict.Verdict) (outputs []output) {
	for _, g := range groups() {
		outputs = append(outputs, output{group: g, results: sameResults(g.columns, v)})
	}
	return outputs
}

// Saving without any run changes nothing. So the file also has the current columns, and no race that was removed.
func TestSaveKeepsWhatWasNotRun(t *testing.T) {
	saved, dir := readSaved(t, root), t.TempDir()
	require.NoError(t, peerverdicts.Write(dir, saved))
	require.NoError(t, saveVerdicts(dir, sameOutputs("")))
	require.Equal(t, saved, readSaved(t, dir), "make peers SAVE=1 updates %s", peerverdicts.File)
}

func TestSaveWritesOnlyWhatWasRun(t *testing.T) {
	dir := t.TempDir()
	old := map[string]verdict.Verdict{"resent": verdict.Broken, "failover": verdict.Broken, "removed": verdict.Holds}
	require.NoError(t, peerverdicts.Write(dir, peerverdicts.Locks{{Name: "redislock default", Races: old}}))
	outputs := sameOutputs("")
	outputs[0].results["resent"][0].report.Verdict = verdict.Holds
	outputs[0].results[exploration][0].report = verdict.Report{Verdict: verdict.Holds, Schedules: 7}
	require.NoError(t, saveVerdicts(dir, outputs))

	saved := readSaved(t, dir)
	races := map[string]verdict.Verdict{"resent": verdict.Holds, "failover": verdict.Broken}
	require.Equal(t, peerverdicts.Lock{Name: "redislock default", Group: "go", Races: races, Explored: verdict.Holds, Schedules: 7}, saved[0])
	require.Empty(t, saved.Find("redis-py").Races)
}
