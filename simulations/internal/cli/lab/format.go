package lab

import (
	"slices"
	"strconv"
	"strings"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
	"redislocklab/simulations/locks"
)

// otherPromises lists what the lock does not promise.
func otherPromises(subject locks.Subject) string {
	promises := oracle.Promises(subject)
	return list(slices.DeleteFunc(oracle.Invariants(), func(i oracle.Invariant) bool { return slices.Contains(promises, i) }))
}

// describeRun returns a run under a heading. name is that of its race, or its schedule.
func describeRun(name, lock, result, timeline string) string {
	return i18n.Sprintf("%s on %s: %s", name, lock, result) + "\n\n" + timeline
}

// runBlock returns a run as a code block. It wraps the sentences, and leaves the rows of the timeline, which
// begin with a space.
func runBlock(run string) string {
	wrapped := ""
	for line := range strings.Lines(run) {
		if line[0] != ' ' && drawing.Width(strings.TrimSuffix(line, "\n")) > markdown.Width-2 {
			line = markdown.Wrap(line)
		}
		wrapped += line
	}
	return markdown.Fence("text", wrapped)
}

// explain returns the text of an error, wrapped for a terminal.
func explain(err error) (text string) {
	for line := range strings.Lines(err.Error()) {
		if drawing.Width(strings.TrimSuffix(line, "\n")) > markdown.Width {
			line = drawing.Fill(markdown.Width, line)
		}
		text += line
	}
	return strings.TrimSuffix(text, "\n")
}

func list(invariants []oracle.Invariant) string { return strings.Join(oracle.Names(invariants), ", ") }

// lastEvent describes the event that ends a trace: the one that broke the promise.
func lastEvent(tr trace.Trace) string {
	switch last := tr[len(tr)-1]; last.Kind {
	case trace.LeaseEnded, trace.StillFree:
		return i18n.Text("the lease's expiry")
	case trace.Entered:
		return i18n.Sprintf("%s's entry into the critical section", last.Actor)
	default:
		return i18n.Sprintf("%s's %s", last.Actor, drawing.Action(last))
	}
}

// replayCommand returns the make command that repeats a run. It sets ACTORS if the schedule does not name
// all processes. promises is the value of PROMISES; "": those of the lock.
func replayCommand(subject locks.Subject, b explorer.Bounds, schedule, promises string) string {
	return commands.Make("replay", commands.Stage(subject.Name), schedule, actorsArgument(b, schedule), promises)
}

// actorsArgument returns the value of ACTORS for a replay; "" if the schedule implies it. A process that takes no step
// matters, too: while it could start, time does not pass by itself.
func actorsArgument(b explorer.Bounds, schedule string) string {
	if b.Actors == 0 || b.Actors == explorer.ActorsIn(schedule) {
		return ""
	}
	return strconv.Itoa(b.Actors)
}

// countSchedules returns "1 schedule" or "2,568 schedules".
func countSchedules(n int) string {
	if n == 1 {
		return i18n.Text("1 schedule")
	}
	return i18n.Sprintf("%s schedules", drawing.Thousands(n))
}

// verdictColumn returns a verdict with the spaces before the text that follows it in a list.
func verdictColumn(v verdict.Verdict) string { return drawing.Pad(7, v.Word()) + " " }
