package docgen

import (
	"fmt"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/report"
	"redislocklab/simulations/verdict"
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

// brokenRaces lists the races that break a lock, and those that do not fit it: args are the lock, and the race to
// suggest.
func (g *Generator) brokenRaces(args []string) (string, error) {
	lock := args[0]
	races := map[verdict.Verdict][]string{}
	for _, scenario := range simulations.Scenarios() {
		run, err := g.Play(scenario.Name, lock)
		if err != nil {
			return "", err
		}
		races[run.Verdict] = append(races[run.Verdict], scenario.Name)
	}
	text := ""
	for _, v := range []verdict.Verdict{verdict.Broken, verdict.NotOffered} {
		if names := races[v]; names != nil {
			list := strings.TrimSpace(drawing.Fill(markdown.Width-12, strings.Join(names, ", ")))
			text += drawing.Pad(8, v.Word()) + strings.ReplaceAll(list, "\n", "\n        ") + "\n"
		}
	}
	return markdown.Fence("text", text+"\n"+commands.Make("race", args[1], commands.Stage(lock))+"\n"), nil
}

// promises lists the promises that the races judge.
func promises([]string) (text string, err error) {
	for _, invariant := range judge.Invariants() {
		text += i18n.Sprintf("- `%s`: %s\n", invariant, invariant.Meaning())
	}
	return text, nil
}
