//go:build unix

package postgres

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
	"redislocklab/simulations/workshop"
)

func TestStartersOnRealServers(t *testing.T) {
	t.Parallel()
	forEachExercise(t, ".starter", func(pg *pgtest.Server, e shopcheck.Exercise, h shopcheck.Handler) {
		s, err := e.FindSituation(e.FailsIn)
		require.NoError(t, err)
		require.True(t, replayCounterexample(t, pg, h, s), h.Name)
		if e.Guarded {
			require.True(t, replayCounterexample(t, pg, h, unknownCommit(t, e)), h.Name)
		}
	})
}

// One test has all checks of the answers, because each rebuild takes seconds.
func TestAnswersOnRealServers(t *testing.T) {
	t.Parallel()
	forEachExercise(t, ".answer", func(pg *pgtest.Server, e shopcheck.Exercise, h shopcheck.Handler) {
		t.Run(h.Name+"/fifty buyers", func(t *testing.T) { sellToFifty(t, pg, h) })
		t.Run(h.Name+"/ended request", func(t *testing.T) { endRequests(t, pg, h) })
		if e.Guarded {
			replayUnknownCommits(t, pg, h, unknownCommit(t, e))
		}
	})
}

func unknownCommit(t *testing.T, e shopcheck.Exercise) shopcheck.Situation {
	s, err := e.FindSituation("commit")
	require.NoError(t, err)
	return s
}

// buyOf has the function of each exercise, by its number. It is nil unless rebuild has added the exercises.
var buyOf map[int]any

// forEachExercise calls test with the version of each handler that has this suffix.
func forEachExercise(t *testing.T, suffix string, test func(*pgtest.Server, shopcheck.Exercise, shopcheck.Handler)) {
	if buyOf == nil {
		rebuild(t, suffix)
		return
	}
	pg := pgtest.Start(t)
	for _, e := range shopcheck.Exercises() {
		if e.Own != nil { // it has tests of its own
			continue
		}
		h, err := e.Handler(func(int) any { return buyOf[e.Number] })
		require.NoError(t, err)
		h.Name = fmt.Sprint("exercise", e.Number)
		test(pg, e, h)
	}
}

// rebuild runs t again, in a program that imports the exercises. An overlay adds a file that sets buyOf, and replaces a
// reader's solutions by the files with the suffix.
func rebuild(t *testing.T, suffix string) {
	pgtest.Require(t)
	source, overlay := filepath.Join(t.TempDir(), "source"), filepath.Join(t.TempDir(), "overlay.json")
	replace := map[string]string{"generated_test.go": source}
	var imports, entries string
	for _, e := range workshop.All() {
		if !e.IsHandler() {
			continue
		}
		file := filepath.Join("../../..", e.Folder, e.File())
		replace[file] = file + suffix
		imports += fmt.Sprintf("import exercise%d %q\n", e.Number, "redislocklab/"+e.Folder)
		exercise, _ := shopcheck.ExerciseIn(e.Folder)
		entries += fmt.Sprintf("%d: exercise%[1]d.%s, ", e.Number, exercise.Function())
	}
	code := fmt.Sprintf("package postgres\n%sfunc init() { buyOf = map[int]any{%s} }\n", imports, entries)
	require.NoError(t, os.WriteFile(source, []byte(code), 0o644))
	text, err := json.Marshal(map[string]any{"Replace": replace})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(overlay, text, 0o644))

	output, err := exec.CommandContext(t.Context(), "go", "test", "-vet=off", "-overlay", overlay,
		"-run", "^"+t.Name()+"$", "-count=1", "-parallel=8", "-v", ".").CombinedOutput()
	t.Logf("%s", output)
	require.NoError(t, err)
}
