//go:build unix

package postgres

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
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

// forEachExercise calls test with the version of each handler that has this suffix.
func forEachExercise(t *testing.T, suffix string, test func(*pgtest.Server, shopcheck.Exercise, shopcheck.Handler)) {
	if buyOf == nil {
		runWithExercises(t, suffix)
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

// buyOf has the function of each exercise, by its number. It is nil except in the program of runWithExercises.
var buyOf map[int]any

// suffixVariable tells that program, and the processes that it starts, which version of the exercises to use.
const suffixVariable = "EXERCISE_SUFFIX"

// buildFolder has that program; "": it has not been built.
var buildFolder string

func TestMain(m *testing.M) {
	m.Run()
	_ = os.RemoveAll(buildFolder)
}

// runWithExercises runs t again, in a program in which buyOf has the functions of the files with this suffix.
func runWithExercises(t *testing.T, suffix string) {
	pgtest.Require(t)
	program, err := buildOnce()
	require.NoError(t, err)
	cmd := exec.CommandContext(t.Context(), program, "-test.run=^"+t.Name()+"$", "-test.parallel=8", "-test.timeout=10m", "-test.v")
	cmd.Env = append(os.Environ(), suffixVariable+"="+suffix)
	output, err := cmd.CombinedOutput()
	t.Logf("%s", output)
	require.NoError(t, err)
}

var buildOnce = sync.OnceValues(buildWithExercises)

// buildWithExercises builds the tests of this package again, with all starters and answers.
func buildWithExercises() (program string, err error) {
	buildFolder, err = os.MkdirTemp("", "redislocklab-exercises-")
	if err != nil {
		return "", err
	}
	overlay, err := writeOverlay(buildFolder)
	if err != nil {
		return "", err
	}
	program = filepath.Join(buildFolder, "postgres.test")
	output, err := exec.Command("go", "test", "-c", "-vet=off", "-tags", "long", "-overlay", overlay, "-o", program, ".").CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%w: %s", err, output)
	}
	return program, nil
}

// writeOverlay makes a package of each starter and each answer, and adds a file that sets buyOf. A reader's solutions
// are not used.
func writeOverlay(folder string) (overlay string, err error) {
	source, overlay := filepath.Join(folder, "source"), filepath.Join(folder, "overlay.json")
	replace := map[string]string{"generated_test.go": source}
	var imports, entries string
	for _, version := range []string{"starter", "answer"} {
		entries += fmt.Sprintf("%q: {", "."+version)
		for _, e := range shopcheck.Exercises() {
			exercise, name := filepath.Join("../../..", e.Folder()), fmt.Sprint(version, e.Number)
			replace[filepath.Join(exercise, version, shopcheck.HandlerFile)] = filepath.Join(exercise, shopcheck.HandlerFile+"."+version)
			imports += fmt.Sprintf("import %s %q\n", name, "redislocklab/"+e.Folder()+"/"+version)
			entries += fmt.Sprintf("%d: %s.%s, ", e.Number, name, e.Function())
		}
		entries += "}, "
	}
	code := fmt.Sprintf("package postgres\nimport \"os\"\n%sfunc init() { buyOf = map[string]map[int]any{%s}[os.Getenv(suffixVariable)] }\n",
		imports, entries)
	if err := os.WriteFile(source, []byte(code), 0o644); err != nil {
		return "", err
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	return overlay, os.WriteFile(overlay, text, 0o644)
}
