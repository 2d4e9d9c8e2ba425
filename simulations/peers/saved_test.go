package peers

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/measured"
	"redislocklab/simulations/verdict"
)

func readSaved(t *testing.T, root string) measured.Locks {
	saved, err := measured.Read(root)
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
	require.NoError(t, measured.Write(dir, saved))
	require.NoError(t, saveVerdicts(dir, sameOutputs("")))
	require.Equal(t, saved, readSaved(t, dir), "make peers SAVE=1 updates %s", measured.File)
}

func TestSaveWritesOnlyWhatWasRun(t *testing.T) {
	dir := t.TempDir()
	old := map[string]verdict.Verdict{"resent": verdict.Broken, "failover": verdict.Broken, "removed": verdict.Holds}
	require.NoError(t, measured.Write(dir, measured.Locks{{Name: "redislock default", Races: old}}))
	outputs := sameOutputs("")
	outputs[0].results["resent"][0].report.Verdict = verdict.Holds
	outputs[0].results[exploration][0].report = verdict.Report{Verdict: verdict.Holds, Schedules: 7}
	require.NoError(t, saveVerdicts(dir, outputs))

	saved := readSaved(t, dir)
	races := map[string]verdict.Verdict{"resent": verdict.Holds, "failover": verdict.Broken}
	require.Equal(t, measured.Lock{Name: "redislock default", Group: "go", Races: races, Explored: verdict.Holds, Schedules: 7}, saved[0])
	require.Empty(t, saved.Find("redis-py").Races)
}
