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
		judged := userlock.Judged{Findings: []userlock.Finding{{Step: e.Race, Race: e.Race, Verdict: verdict.Broken}}}
		text := lab.exerciseResult(e, workshop.Request{}, judged, usualWayOn(e), false)
		require.Contains(t, strings.Join(strings.Fields(text), ""), strings.Join(strings.Fields(first), ""))
		require.NotRegexp(t, englishSentence, strings.ReplaceAll(text, "make exercise", ""), "exercise %d", e.Number)
	}
}

func TestVerdictOfAnExercise(t *testing.T) {
	after := func(last verdict.Verdict, steps ...string) (j userlock.Judged) {
		for _, step := range steps {
			j.Findings = append(j.Findings, userlock.Finding{Step: step, Verdict: verdict.Holds})
		}
		j.Findings[len(steps)-1].Verdict = last
		return j
	}
	const one, two, three = "the rules of step 1", "the rules of step 2", "the rules of step 3"
	for want, judged := range map[string]userlock.Judged{
		"Exercise 5  does not compile":                         {Compiler: "lock.go:1:1: no"},
		"Exercise 5, step 1 of 3  ends the process":            {Crash: "The lock panics."},
		"Exercise 5, step 1 of 3  BROKEN  overrun":             after(verdict.Broken, "overrun"),
		"Exercise 5, step 1 of 3  not judged  overrun":         after(verdict.NotJudged, "overrun"),
		"Exercise 5, step 2 of 3  BROKEN  the rules of step 2": after(verdict.Broken, one, two),
		"Exercise 5, step 3 of 3  BROKEN  partition":           after(verdict.Broken, one, two, three, "partition"),
		"Exercise 5  done":                                     after(verdict.Holds, one, two, three, "partition"),
	} {
		require.Equal(t, want, exerciseVerdict(workshop.Exercises()[4], judged))
	}
}
