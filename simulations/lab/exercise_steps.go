package lab

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

// stepsDone returns how many steps of a divided exercise are done: those whose last check holds.
func stepsDone(e workshop.Exercise, j userlock.Judged) (n int) {
	for _, step := range e.Steps {
		if !slices.ContainsFunc(j.Findings, func(f userlock.Finding) bool { return f.Step == step.LastCheck && f.Verdict == verdict.Holds }) {
			break
		}
		n++
	}
	return n
}

// stepProgress has a line for each step of a divided exercise.
func stepProgress(e workshop.Exercise, j userlock.Judged) string {
	var text strings.Builder
	done := stepsDone(e, j)
	for i, step := range e.Steps {
		state := "open"
		if i < done {
			state = "done"
		}
		text.WriteString(drawing.Pad(8, translate.Text(state)) + translate.Text(fmt.Sprintf("step %d: %s", i+1, step.Title)) + "\n")
	}
	return text.String()
}
