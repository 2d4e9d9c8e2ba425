package drawing

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/meaning"
	"redislocklab/simulations/trace"
)

// maxRows limits a timeline. Its middle is omitted.
const maxRows = 80

// Rows draws the run of an application in that many columns: one row for each step, with its keys, values and source
// line. Each process has its own indentation. Lanes would be too narrow for the keys.
func Rows(tr trace.Trace, columns int) string {
	steps := rowSteps(tr)
	if omitted := len(steps) - maxRows; omitted > 1 {
		steps = slices.Replace(steps, maxRows/2, maxRows/2+omitted, gap(steps[maxRows/2:maxRows/2+omitted]))
	}
	return drawRows(steps, columns)
}

func rowSteps(tr trace.Trace) []Step {
	steps := stepsWith(tr, wording{actionWithArguments, explainedResult})
	for i, step := range steps {
		if step.Group.Times > 0 { // a row has more room than a lane
			steps[i].Action = i18n.Sprintf("(the last %d steps repeat %d more times)", step.Group.Steps, step.Group.Times)
		}
	}
	return steps
}

func drawRows(steps []Step, columns int) string {
	clockWidth, sourceWidth := 0, 0
	for _, step := range steps {
		clockWidth = max(clockWidth, len(trace.Seconds(step.At)))
		sourceWidth = max(sourceWidth, Width(step.Source))
	}
	var out strings.Builder
	for _, step := range steps {
		process := "*"
		if step.Actor != "" {
			process = strings.Repeat("   ", int(step.Actor[0]-'A')) + step.Actor
		}
		head := fmt.Sprintf("%*s  %s ", clockWidth, trace.Seconds(step.At), process)
		source, width := step.Source, max(24, columns-len(head)-sourceWidth-1)
		for _, line := range Wrap(step.Action, step.Result, width) {
			out.WriteString(strings.TrimRight(head+Pad(width, line)+" "+source, " ") + "\n")
			head, source = strings.Repeat(" ", len(head)), ""
		}
	}
	return out.String()
}

// actionWithArguments is Action with the keys and values of a command. The token in the SET of a lock says nothing new.
func actionWithArguments(raw trace.Event) string {
	e, known := meaning.Explain(raw)
	switch {
	case known && e.Command.Name == "set":
		return WithKey(raw)
	case isScript(e.Command) && !strings.HasSuffix(e.Command.Script, ".lua") && e.Call != "":
		return e.Call + ": " + commandWithArguments(e.Command) // only its sender tells what it does
	case e.Command.Name != "":
		return commandWithArguments(e.Command)
	}
	return Action(raw)
}

func commandWithArguments(c trace.Command) string {
	if c.Transaction != nil {
		return "EXEC " + joinCommands(c.Transaction, commandWithArguments)
	}
	args := c.Args
	if isScript(c) {
		args = args[min(2, len(args)):] // without the script and the number of keys
	}
	text := commandName(c)
	for _, arg := range args {
		if arg == "" {
			arg = `""`
		}
		text += " " + shorten(arg)
	}
	return text
}
