package external

import (
	"regexp"
	"strings"

	"redislocklab/simulations/bubble"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/parent"
)

// failure is the refusal of a program that real time would not help.
func failure(reason string) parent.Ending { return parent.Ending{Kind: parent.Refused, Reason: reason} }

// unscheduled is the refusal of a program whose commands the simulation cannot put in order.
func unscheduled(reason string) parent.Ending {
	return parent.Ending{Kind: parent.NeedsRealTime, Reason: reason}
}

// refuse ends the process that judges the lock, and adds what the program has printed to the reason.
func (p *process) refuse(refusal parent.Ending) {
	refusal.Brief, refusal.Stacks = refusal.Reason, goPanic.FindString(p.output.String())
	if printed := p.lastOutput(); printed != "" {
		inOneLine := strings.Join(strings.Fields(strings.ReplaceAll(printed, "\n", " | ")), " ")
		refusal.Reason = i18n.Sprintf("%s; its last output: %s", refusal.Reason, inOneLine)
	}
	refusal.Calls = bubble.Calls()
	parent.End(refusal)
}

// goPanic matches the end of the output of a program in Go that has panicked.
var goPanic = regexp.MustCompile(`(?ms)^panic: .*^goroutine \d+ .*`)

// RefuseSimulation ends this process, because the program uses a feature that the simulation lacks. It may be judged in
// real time.
func RefuseSimulation(feature string) {
	reason := i18n.Sprintf("the program uses %s, which cannot be simulated", i18n.Lookup(feature))
	parent.End(parent.Ending{Kind: parent.MetLimit, Reason: reason, Brief: reason})
}
