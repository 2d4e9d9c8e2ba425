package docgen

import (
	"fmt"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/report"
)

// race shows a race on a lock as a picture.
func (g *Generator) race(args []string) (string, error) {
	run, err := g.Play(args[0], args[1])
	if err != nil {
		return "", err
	}
	return g.Picture(run, runAsText(run))
}

// timeline shows a race on a lock as text.
func (g *Generator) timeline(args []string) (string, error) {
	run, err := g.Play(args[0], args[1])
	return runAsText(run), err
}

func runAsText(run report.Run) string {
	column := markdown.Width - 4 - drawing.Width(string(run.Verdict)) // the same in both languages
	heading := drawing.Pad(column, run.Name()) + run.Verdict.Word()
	return markdown.Fence("text", fmt.Sprintf("%s\n\n%s", heading, run))
}

// promises lists the promises that the races judge.
func promises([]string) (text string, err error) {
	for _, invariant := range judge.Invariants() {
		text += i18n.Sprintf("- `%s`: %s\n", invariant, invariant.Meaning())
	}
	return text, nil
}
