package lab

import (
	"cmp"
	"fmt"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/verdict"
)

// matrix prints the verdict of every race, and of every interleaving, on every stage and the locks beyond, or on
// one lock: args are its name.
func (l *Lab) matrix(args []string) error {
	columns := beyond.Columns()
	if args[0] != "" {
		lock, err := simulations.FindSubject(args[0], subjects())
		if err != nil {
			return err
		}
		columns = []locks.Subject{lock}
	}
	row := func(cells ...any) string {
		text := drawing.Pad(21, translate.Lines(cells[0].(string)))
		for _, cell := range cells[1:] {
			text += drawing.Pad(7, fmt.Sprint(cell))
		}
		return strings.TrimRight(text, " ") + "\n"
	}
	head := []any{"race on stage"}
	var runners []*simulations.Runner
	for _, subject := range columns {
		head = append(head, commands.Stage(subject.Name))
		runners = append(runners, simulations.NewRunner(subject))
	}
	fmt.Fprint(l.Out, row(head...))
	for _, scenario := range simulations.Scenarios() {
		cells := []any{scenario.Name}
		for _, runner := range runners {
			cells = append(cells, runner.Play(l.T, scenario).Verdict)
		}
		fmt.Fprint(l.Out, l.colours.Verdicts(row(cells...)))
	}
	bounds := explorer.Bounds{Actors: 2, Expiries: 1}
	verdicts, schedules, omitted, simplest := []any{"every interleaving"}, []any{"  schedules"}, "", ""
	for _, subject := range columns {
		if subject.Nodes > 1 { // its interleavings take a minute
			verdicts, schedules = append(verdicts, ""), append(schedules, "")
			omitted = "A quorum takes a minute: " + commands.Make("explore", subject.Name) + "\n"
			continue
		}
		report := explorer.Explore(l.T, subject, bounds)
		verdicts = append(verdicts, report.Verdict)
		schedules = append(schedules, cmp.Or(report.Schedule, drawing.Thousands(report.Schedules)))
		if report.Verdict == verdict.Broken {
			simplest = "The simplest violation: " + replayCommand(subject, bounds, report.Schedule, "") + "\n"
		}
	}
	fmt.Fprint(l.Out, l.colours.Verdicts(row(verdicts...)), row(schedules...))
	fmt.Fprintf(l.Out, "\nThe last two rows: %s.\n%s\n%s", bounds, omitted, simplest)
	fmt.Fprintln(l.Out, "One race as a timeline:", commands.MakeExample("race"))
	return nil
}
