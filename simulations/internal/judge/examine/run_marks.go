package examine

import (
	"os"
	"strings"
	"sync"

	"redislocklab/simulations/internal/simulator/stacktrace"
)

// An exercise has thousands of runs, and ends with the one that fails. The child process marks the beginning of each run
// in its output, so that the parent can keep what the reader's code has printed in the last one.

const runMark = "\x00next run\n"

// runMarks writes the marks. Each run has a synctest bubble of its own.
var runMarks struct {
	sync.Mutex
	enabled bool
	bubble  string // of the latest mark
}

// markRun writes a mark if the calling goroutine belongs to a new run.
func markRun() {
	if !runMarks.enabled {
		return
	}
	bubble := stacktrace.CurrentBubble()
	runMarks.Lock()
	defer runMarks.Unlock()
	if bubble != "" && bubble != runMarks.bubble {
		runMarks.bubble = bubble
		_, _ = os.Stdout.WriteString(runMark)
	}
}

// OfLastRun returns the output after the last mark, or all if it has none.
func OfLastRun(output string) string {
	if i := strings.LastIndex(output, runMark); i >= 0 {
		return output[i+len(runMark):]
	}
	return output
}
