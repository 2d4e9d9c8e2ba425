package lab

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/locks"
)

// matrix prints the verdict of every race, and of every interleaving, on every stage and the locks beyond, or on
// one lock. It fails if a verdict is not the expected one.
func (l *Lab) matrix(args arguments) error {
	m := &matrix{lab: l, columns: beyond.Columns()}
	if args.stage != "" {
		lock, err := simulations.FindSubject(args.stage, subjects())
		if err != nil {
			return err
		}
		m.columns = []locks.Subject{lock}
	}
	m.printRaces()
	m.printExplorations()
	fmt.Fprintln(l.Out, i18n.Sprintf("To see one race as a timeline: %s", commands.MakeExample("race")))
	if m.changed == nil {
		return nil
	}
	if err := l.print("\n" + i18n.Sprintf(marksUnexpected, "`"+m.again+"`") + "\n\n" + l.howToRestore(m.changed...)); err != nil {
		return err
	}
	return exitStatus(1)
}

const marksUnexpected = "^^^^^^ marks an unexpected verdict, or a run that breaks a different promise than expected. To see the first one: %s"

// matrix is the table of make matrix while it is printed.
type matrix struct {
	lab     *Lab
	columns []locks.Subject

	changed []string // the folders of the locks with an unexpected verdict
	again   string   // the command that repeats the first unexpected run
}

func (m *matrix) printRaces() {
	var head []string
	var runners []*simulations.Runner
	for _, subject := range m.columns {
		head = append(head, commands.Stage(subject.Name))
		runners = append(runners, simulations.NewRunner(subject))
	}
	m.printRow(i18n.Text("race on stage"), head)
	for _, race := range simulations.Scenarios() {
		verdicts, marks := make([]string, len(m.columns)), make([]string, len(m.columns))
		for i, subject := range m.columns {
			report := runners[i].Play(m.lab.T, race)
			verdicts[i] = report.Verdict.Word()
			if !isExpected(report, simulations.Expected(race.Name, subject.Name), race.About) {
				marks[i] = m.mark(subject, commands.Make("race", race.Name, commands.Stage(subject.Name)))
			}
		}
		m.printRow(race.Name, verdicts)
		m.printRow("", marks)
	}
}

func (m *matrix) printExplorations() {
	bounds := explorer.Bounds{Actors: 2, Expiries: 1}
	n := len(m.columns)
	verdicts, marks, schedules := make([]string, n), make([]string, n), make([]string, n)
	omitted, simplest := "", ""
	for i, subject := range m.columns {
		if subject.Nodes > 1 { // its interleavings take minutes
			omitted = i18n.Sprintf("Exploring a quorum lock takes minutes: %s", commands.Make("explore", subject.Name)) + "\n"
			continue
		}
		report := explorer.Explore(m.lab.T, subject, bounds)
		verdicts[i], schedules[i] = report.Verdict.Word(), cmp.Or(report.Schedule, drawing.Thousands(report.Schedules))
		if !isExpected(report, expectedOfExploration(subject), oracle.OwnerOnly) {
			marks[i] = m.mark(subject, commands.Make("explore", commands.Stage(subject.Name)))
		}
		if report.Verdict == verdict.Broken {
			simplest = i18n.Sprintf("The simplest violation: %s", replayCommand(subject, bounds, report.Schedule, "")) + "\n"
		}
	}
	m.printRow(i18n.Text("every interleaving"), verdicts)
	m.printRow("", marks)
	m.printRow("  "+i18n.Text("schedules"), schedules)
	fmt.Fprintf(m.lab.Out, "\n%s\n%s\n%s", i18n.Sprintf("The last two rows: %s.", bounds), omitted, simplest)
}

// expectedOfExploration is "" for the locks of the articles, which have several bugs. The others break in some
// interleaving exactly if a pause inside Unlock breaks them.
func expectedOfExploration(subject locks.Subject) verdict.Verdict {
	column := slices.IndexFunc(beyond.Columns(), func(s locks.Subject) bool { return s.Name == subject.Name })
	return simulations.Cell("gc-pause", column)
}

// mark notes that a lock has an unexpected verdict in the run of a command, and returns the text below its cell.
func (m *matrix) mark(subject locks.Subject, command string) string {
	for _, folder := range sourceFolders(subject.Name) {
		if !slices.Contains(m.changed, folder) {
			m.changed = append(m.changed, folder)
		}
	}
	m.again = cmp.Or(m.again, command)
	return "^^^^^^"
}

// printRow prints a row, unless it is empty.
func (m *matrix) printRow(name string, cells []string) {
	text := drawing.Pad(21, name)
	for _, cell := range cells {
		text += drawing.Pad(7, cell)
	}
	text = strings.TrimRight(text, " ")
	if text != "" {
		fmt.Fprint(m.lab.Out, m.lab.colours.Verdicts(text+"\n"))
	}
}
