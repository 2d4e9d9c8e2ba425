package lab

import (
	"fmt"

	"redislocklab/simulations"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/verdict"
)

// maxStates limits an exploration of growth. The cell of a larger one stays empty.
const maxStates = 100_000

// growth prints, as a Markdown table, the number of schedules and states by processes and faults, with one expiry.
func (l *Lab) growth(arguments) error {
	fmt.Fprintln(l.Out, "| stage | processes | no fault | one fault | two faults |\n|---|---|---|---|---|")
	for _, subject := range simulations.Stages()[2:] {
		for actors := 2; actors <= 4; actors++ {
			fmt.Fprintf(l.Out, "| %s | %d |", commands.Stage(subject.Name), actors)
			tooMany := false
			for faults := range 3 {
				cell := "too many"
				if !tooMany {
					bounds := explorer.Bounds{Actors: actors, Faults: faults}
					report := explorer.ExploreWhile(l.T, subject, bounds, func(soFar verdict.Report) bool { return soFar.States < maxStates })
					tooMany = report.Verdict != verdict.Holds
					if !tooMany {
						cell = fmt.Sprintf("%s / %s", drawing.Thousands(report.Schedules), drawing.Thousands(report.States))
					}
				}
				fmt.Fprintf(l.Out, " %s |", cell)
			}
			fmt.Fprintln(l.Out)
		}
	}
	return nil
}
