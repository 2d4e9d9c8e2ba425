package lab

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/support/testlevel"
)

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
