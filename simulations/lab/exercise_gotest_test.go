package lab

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

func TestGoTestInAnExercise(t *testing.T) {
	lab := copyLab(t)
	for number, name := range map[string]string{"1": "lock.go", "12": "handler.go"} {
		e, err := workshop.Find(number)
		require.NoError(t, err)
		folder := filepath.Join(lab.Root, e.Folder)
		goTest := func(passes bool) string {
			command := exec.Command("go", "test", "-vet=off", "-v")
			command.Dir = folder
			command.Env = append(command.Environ(), "LAB_LANG=en")
			output, err := command.CombinedOutput()
			require.Equal(t, passes, err == nil, "%s", output)
			return string(output)
		}
		starter, err := e.Starter(lab.Root)
		require.NoError(t, err)
		answer, err := e.Solution(lab.Root)
		require.NoError(t, err)

		require.Regexp(t, `Exercise \d+ is not started. Edit `+name+` at the TODO in line \d+.*\n--- SKIP`, goTest(true))
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), append(starter[name], "\n// Begun.\n"...), 0o644))
		require.Contains(t, goTest(false), "BROKEN  "+e.Race)
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), answer[name], 0o644))
		require.Contains(t, goTest(true), "Done.")

		require.NotContains(t, lab.run(nil, "reset", number), "_test.go")
		require.FileExists(t, filepath.Join(folder, "simulator_test.go"))
	}
}

func TestTasksArePrintedInChinese(t *testing.T) {
	i18n.Use("zh")
	t.Cleanup(func() { i18n.Use("") })
	lab := newLab(t)
	for _, e := range workshop.All() {
		task, err := e.Task(lab.Root)
		require.NoError(t, err)
		first, _, _ := strings.Cut(task, "\n")
		starter, err := e.Starter(lab.Root)
		require.NoError(t, err)
		judged := userlock.Judged{Files: starter, Findings: []userlock.Finding{{Step: e.Race, Race: e.Race, Verdict: verdict.Broken}}}
		text := lab.exerciseResult(e, workshop.Request{}, judged, usualWayOn(e), false)
		require.Contains(t, strings.Join(strings.Fields(text), ""), strings.Join(strings.Fields(plain.Replace(first)), ""))
		require.NotRegexp(t, englishSentence, strings.ReplaceAll(text, "make exercise", ""), "exercise %d", e.Number)
	}
}
