package drawing

import (
	"cmp"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

// SourceLines says which lines of the lock sent the last commands of the process that broke a promise. It names two if
// there are two, because the race is between them. The result is "" if the process has sent nothing since it acquired
// the lock.
//
// A sequence of calls often ends with a process that only shows the damage. Then the lines are those of the process
// that the conflict names, also from before its acquisition.
func SourceLines(tr trace.Trace) string {
	if len(tr) == 0 {
		return ""
	}
	var last, before trace.Event
	end, isSequence := tr[len(tr)-1], tr.Has(trace.Stepped)
	process := end.Actor
	if isSequence && end.Source == "" {
		process = cmp.Or(end.Conflict.Process, process)
	}
	for _, e := range tr {
		switch {
		case e.Actor != process || process == "":
		case e.Kind == trace.Entered && !isSequence:
			last, before = trace.Event{}, trace.Event{}
		case e.Source != "" && e.Source != last.Source:
			last, before = explained(e), last
		}
	}
	switch {
	case last.Source == "":
		return ""
	case before.Source == "":
		return i18n.Sprintf("%s sent %s at %s.", process, commandName(last.Command), last.Source)
	}
	return i18n.Sprintf("%s sent %s at %s, and %s at %s.", process, commandName(before.Command), before.Source, commandName(last.Command), last.Source)
}

// commandName is a command without its arguments: "SET", "unlock.lua".
func commandName(c trace.Command) string {
	return commandWords(c)[0]
}
