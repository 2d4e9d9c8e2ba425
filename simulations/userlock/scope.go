package userlock

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/races"
	"redislocklab/simulations/internal/sim"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
)

// The scope of a verdict: what was tested, what was not, and what the simulation assumes.

func (c Conclusion) tested() (sentences []string) {
	played := map[string]bool{}
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		if f.hasVerdict() {
			played[f.Race] = true
		}
	}
	if len(played) > 0 {
		sentences = append(sentences, fmt.Sprintf("%d races.", len(played)))
	}
	if last := c.lastExploration(); last.Verdict == verdict.Holds {
		sentences = append(sentences, "E"+strings.TrimPrefix(last.Bounds.String(), "e")+".")
	}
	if f, kept := c.longWork(); kept {
		sentences = append(sentences, fmt.Sprintf("The watchdog, during work of up to %d leases.", races.LongWork(f.OnServer)))
	}
	return sentences
}

// longWork returns the result of long-work, and whether a watchdog has kept the lock to the end of the work. The race also
// holds if the lock gives up earlier, and tells its holder.
func (c Conclusion) longWork() (result Finding, kept bool) {
	f, _ := c.race("long-work")
	return f, c.Renews != nil && f.Verdict == verdict.Holds && !f.hasEvent(trace.Told)
}

func (f Finding) hasEvent(kind trace.Kind) bool { return f.Run != nil && f.Run.Trace.Has(kind) }

// race returns the first result of a race that has one.
func (c Conclusion) race(name string) (result Finding, found bool) {
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		if f.Race == name && f.hasVerdict() {
			return f, true
		}
	}
	return Finding{}, false
}

// signatures are those of the optional methods.
var signatures = map[string]string{
	"Lock": "Lock(ctx, ttl) error", "Context": "Context() context.Context", "FencingToken": "FencingToken() int64",
}

func (c Conclusion) notTested() (sentences []string) {
	var others []string
	for _, method := range c.Ignored {
		if signature, optional := signatures[method]; optional {
			sentences = append(sentences, fmt.Sprintf("%s is not called, because its signature is not %s.", method, signature))
		} else {
			others = append(others, method)
		}
	}
	if others != nil {
		sentences = append(sentences, fmt.Sprintf("Other methods: %s.", strings.Join(others, ", ")))
	}
	if c.Unseen != "" {
		sentences = append(sentences, c.Unseen)
	}
	if c.selected {
		sentences = append(sentences, fmt.Sprintf("Promises other than %s. Without PROMISES, the judge checks all that the lock makes.", commands.List(c.Promises)))
	}
	switch untried := c.Untried(); {
	case untried != "":
		sentences = append(sentences, fmt.Sprintf("Some interleavings: %s.", untried))
	case c.RealTime != "":
		sentences = append(sentences, "Other interleavings, and the general rules.")
	case c.Findings != nil && !c.lastExploration().hasVerdict():
		sentences = append(sentences, "Other interleavings.")
	case slices.Contains(c.Methods, "Lock") && !slices.Contains(c.Explorations[0].Checked, judge.BoundedWait) && !c.selected:
		sentences = append(sentences, "Other interleavings of a process that waits.")
	}
	return append(sentences, c.racesNotPlayed()...)
}

// racesNotPlayed names the races that have no result although the lock has the methods for them, with the reason.
func (c Conclusion) racesNotPlayed() (sentences []string) {
	var reasons []string
	names := map[string][]string{}
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		race, _ := races.Find(f.Race)
		_, played := c.race(f.Race)
		lacksMethod := f.Verdict == verdict.NotOffered && (race.Waits || race.Renews || race.Watchdog || f.Reason == runsInRealTime)
		if played || lacksMethod || f.Reason == "" || slices.Contains(names[f.Reason], f.Race) {
			continue
		}
		if names[f.Reason] == nil {
			reasons = append(reasons, f.Reason)
		}
		names[f.Reason] = append(names[f.Reason], f.Race)
	}
	for _, reason := range reasons {
		sentences = append(sentences, fmt.Sprintf("Not run (%s): %s.", strings.Join(names[reason], ", "), reason))
	}
	return sentences
}

func (c Conclusion) assumptions() []string {
	if c.Findings == nil {
		return nil
	}
	sentences := []string{
		fmt.Sprintf("The client gives up a command after %s. With a longer read timeout, or none, calls can take longer.", sim.DefaultReadTimeout),
		"All clocks run at the same speed, and Redis does not lose the key.",
	}
	if c.Lease != "" {
		sentences = append(sentences, c.Lease, "Callers know this lease. The times of the races are stretched with it.")
	}
	if slices.Equal(c.Renews, []string{"Lock"}) {
		sentences = append(sentences, "Callers use Lock for long work, because TryLock starts no watchdog.")
	}
	if c.Renews != nil {
		sentences = append(sentences, "Callers repeat an Unlock that fails. Otherwise, the watchdog may keep the lock for ever.")
	}
	if c.BoundToContext {
		sentences = append(sentences, "The context passed to TryLock lasts until Unlock, because the watchdog ends with it.")
	}
	if slices.ContainsFunc(c.Rules, func(f Finding) bool { return f.panicked() && f.hasInvalidArguments() }) {
		sentences = append(sentences, "Callers pass valid arguments, for example no nil client.")
	}
	return sentences
}
