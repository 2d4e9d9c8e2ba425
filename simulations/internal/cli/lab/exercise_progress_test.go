package lab

import (
	"bytes"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestOnlyASlowExplorationOfExercise5BlamesPolling(t *testing.T) {
	first, second := findings.Finding{Step: "first", Bounds: &explorer.Bounds{}}, findings.Finding{Step: "second", Bounds: &explorer.Bounds{}}
	rules := findings.Finding{Step: "the contract"}
	for name, c := range map[string]struct {
		exercise, secondsEach int
		checks                []findings.Finding
		notices               int
	}{
		"slow explorations":  {5, 20, []findings.Finding{first, second}, 1},
		"quick explorations": {5, 4, []findings.Finding{rules, first, second}, 0},
		"slow rules":         {5, 20, []findings.Finding{rules}, 0},
		"another exercise":   {4, 20, []findings.Finding{first}, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			var terminal bytes.Buffer
			report := (&Lab{Progress: &terminal}).checkReporter(workshop.Exercise{Number: c.exercise})
			for _, check := range c.checks {
				for range c.secondsEach {
					report(check)
					time.Sleep(time.Second)
				}
			}
			require.Equal(t, c.notices, strings.Count(terminal.String(), "Frequent polling"), name)
			require.Equal(t, len(c.checks)*c.secondsEach, strings.Count(terminal.String(), "In progress: "), name)
		})
	}
}

// The exploration of a lock that polls every 50ms takes seconds, so the progress line is updated many times.
func TestTerminalShowsTheProgressOfAnExercise(t *testing.T) {
	testlevel.Long(t)
	lab, e := newLab(t), workshop.Exercises()[4]
	files, err := e.Solution(lab.Root)
	require.NoError(t, err)
	files["lock.go"] = bytes.Replace(files["lock.go"], []byte("400 * time.Millisecond"), []byte("50 * time.Millisecond"), 1)
	var terminal bytes.Buffer
	lab.Progress = &terminal
	judged, err := lab.runExercise(e, workshop.Request{Files: files})
	require.NoError(t, err)
	require.True(t, judged.Done())
	require.Regexp(t, `In progress: every interleaving: [1-9][\d,]* commands so far`, terminal.String())
	require.True(t, strings.HasSuffix(terminal.String(), clearLine), "the line is removed at the end")
}
