package userlock

import (
	"os"
	"reflect"
	"strings"
	"sync"

	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/printable"
)

// The longest texts in a result, in characters.
const (
	longestMessage = 2000
	longestStory   = 20_000 // a timeline, or what the lock has printed
)

// printable returns the result with all texts shortened, and with their control characters as text, because any of them
// may quote the lock. All results pass through it, so no output format has to do that. It also renders the findings.
func (j Judged) printable() Judged {
	makePrintable(reflect.ValueOf(&j).Elem(), longestMessage)
	for i := range j.Findings {
		f := &j.Findings[i]
		if f.Rule != "" { // the message is no timeline
			f.Message = printable.Text(f.Message, longestMessage)
		}
		f.render()
	}
	return j
}

// makePrintable changes all strings in a value, except those in maps.
func makePrintable(v reflect.Value, limit int) {
	switch v.Kind() {
	case reflect.String:
		if v.CanSet() {
			v.SetString(printable.Text(v.String(), limit))
		}
	case reflect.Pointer:
		makePrintable(v.Elem(), limit)
	case reflect.Slice:
		for i := range v.Len() {
			makePrintable(v.Index(i), limit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			switch v.Type().Field(i).Name {
			case "Schedule": // it is the lab's own, and useless unless it is complete
			case "Message", "Transcript", "Printed":
				makePrintable(v.Field(i), longestStory)
			default:
				makePrintable(v.Field(i), limit)
			}
		}
	}
}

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

// ofLastRun returns the output after the last mark, or all if it has none.
func ofLastRun(output string) string {
	if i := strings.LastIndex(output, runMark); i >= 0 {
		return output[i+len(runMark):]
	}
	return output
}
