package conclusion

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
)

// The scope of a verdict: what was tested, what was not, and what the simulation assumes.

// SentenceList is a part of the scope, with its heading in the language of the output.
type SentenceList struct {
	Heading   string
	Sentences []string
}

// Scope returns the lists that a short result shows. A violation does not depend on what else was tested or assumed, but
// the callers of a reentrant lock must know of that with any verdict.
func (c Conclusion) Scope() []SentenceList {
	lists := []SentenceList{{i18n.Text("Not tested:"), c.NotTested}, {i18n.Text("Assumed:"), c.reentry()}}
	if c.Verdict == verdict.Holds {
		lists = []SentenceList{{i18n.Text("Tested:"), c.Tested}, lists[0], {i18n.Text("Assumed:"), c.Assumptions}}
	}
	return slices.DeleteFunc(lists, func(list SentenceList) bool { return len(list.Sentences) == 0 })
}

func (c Conclusion) tested() (sentences []string) {
	played := map[string]bool{}
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		if f.HasVerdict() && (f.Run == nil || !f.Run.Preflight) { // A race never begins if the lock fails the first check.
			played[f.Race] = true
		}
	}
	if len(played) == 1 {
		sentences = append(sentences, i18n.Text("1 race."))
	} else if len(played) > 1 {
		sentences = append(sentences, i18n.Sprintf("%d races.", len(played)))
	}
	if last := c.lastExploration(); last.Verdict == verdict.Holds {
		sentences = append(sentences, i18n.Sprintf("%s.", last.Bounds.Heading()))
	}
	if tried, _ := c.sequenceScope(); tried != "" {
		sentences = append(sentences, tried)
	}
	if f, kept := c.longWork(); kept {
		sentences = append(sentences, i18n.Sprintf("The watchdog, during work of up to %d leases.", races.LongWork(f.OnServer)))
	}
	return sentences
}

// longWork returns the result of long-work, and whether a watchdog has kept the lock to the end of the work. The race also
// holds if the lock gives up earlier, and tells its holder.
func (c Conclusion) longWork() (result findings.Finding, kept bool) {
	f, _ := c.Race("long-work")
	return f, c.Renews != nil && f.Verdict == verdict.Holds && !f.HasEvent(trace.Told)
}

// Race returns the first result of a race that has one.
func (c Conclusion) Race(name string) (result findings.Finding, found bool) {
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		if f.Race == name && f.HasVerdict() {
			return f, true
		}
	}
	return findings.Finding{}, false
}

// passes reports whether a race has a result, and is broken neither in the simulation nor in real time.
func (c Conclusion) passes(name string) bool {
	_, played := c.Race(name)
	isBroken := func(f findings.Finding) bool { return f.Race == name && f.Verdict == verdict.Broken }
	return played && !slices.ContainsFunc(c.Findings, isBroken)
}

// signatures are those of the optional methods.
var signatures = map[string]string{
	"Lock": "Lock(ctx, ttl) error", "Context": "Context() context.Context", "FencingToken": "FencingToken() int64",
}

func (c Conclusion) notTested() (sentences []string) {
	if c.Unusable() { // the advice says that nothing else is tested
		return nil
	}
	var others []string
	for _, method := range c.Ignored {
		if signature, optional := signatures[method]; optional {
			sentences = append(sentences, i18n.Sprintf("%s is not called, because its signature is not %s.", method, signature))
		} else {
			others = append(others, method)
		}
	}
	if others != nil {
		sentences = append(sentences, i18n.Sprintf("Other methods: %s.", strings.Join(others, ", ")))
	}
	if c.Unseen != "" {
		sentences = append(sentences, c.Unseen)
	}
	if c.Verdict == verdict.Holds && c.excusesTakeover() {
		sentences = append(sentences, i18n.Text("Whether a takeover is safe. Another process can take the key over before it expires, "+
			"so callers can rely only on the TTL that they asked for, even though the key lasts longer."))
	}
	if c.Verdict == verdict.Holds && c.Renews != nil && !c.Selected && !slices.Contains(c.Promises, oracle.Told) {
		sentences = append(sentences, i18n.Text("Whether the watchdog continues after a failed renewal."))
	}
	if ttl := c.watchdogUntestedBelow(); c.Verdict == verdict.Holds && ttl > 0 {
		sentences = append(sentences, i18n.Sprintf("Shorter leases. This pass doesn't show that the watchdog keeps a lease shorter than the judge's TTL of %s.", ttl))
	}
	if c.OrphanExcuse == oracle.AfterLostReply && (c.Verdict == verdict.Holds || slices.Contains(c.Kept, oracle.NoOrphan)) {
		sentences = append(sentences, i18n.Text("Recovery from a lost reply, which is optional. "+
			"Without it, such a reply can block the lock for one TTL. make judge checks it with PROMISES=no-orphan."))
	}
	if c.Selected {
		sentences = append(sentences, i18n.Sprintf("Promises other than %s. Without PROMISES, the judge checks all that the lock makes.", commands.List(c.Promises)))
	}
	switch untried := c.Untried(); {
	case c.lastExploration().Cause == cause.KnownUnsafe:
		sentences = append(sentences, i18n.Text("Other interleavings: the judge skipped them because the lock had already failed to protect a holder. "+
			"SHOW=all tries them and may find more violations, or worse ones."))
	case untried != "" && c.Verdict == verdict.Broken: // a longer run would not change the verdict
		sentences = append(sentences, i18n.Text("The interleavings that remained when the search reached its limit. They may show more violations."))
	case untried != "":
		sentences = append(sentences, i18n.Sprintf("Some interleavings: %s.", untried))
	case c.RealTime != "":
		sentences = append(sentences, i18n.Text("Other interleavings and sequences of calls, and the general rules."))
	case c.Findings != nil && !c.lastExploration().HasVerdict():
		sentences = append(sentences, i18n.Text("Interleavings other than those of the races, because the exhaustive search gave no result."))
	case slices.Contains(c.Methods, "Lock") && !slices.Contains(c.Explorations[0].Checked, oracle.BoundedWait) && !c.Selected:
		sentences = append(sentences, i18n.Text("Other interleavings that involve a waiter."))
	case c.Verdict == verdict.Holds:
		sentences = append(sentences, i18n.Text("More processes, expiries or faults, and other sequences of calls."))
	}
	onlyDelays := len(c.Violations) > 0 && ConsequenceOf(c.Violations[0]) == Delay
	if c.Verdict == verdict.Holds || onlyDelays { // only these can be mistaken for a promise
		sentences = append(sentences, i18n.Text("Errors inside a script, and goroutines or threads sharing one lock object."))
		sentences = append(sentences, c.untestedContexts())
	}
	if _, untried := c.sequenceScope(); untried != "" {
		sentences = append(sentences, untried)
	}
	reasons, names := c.racesNotPlayed()
	for _, reason := range reasons {
		sentences = append(sentences, i18n.Sprintf("Not run (%s): %s.", strings.Join(names[reason], ", "), reason))
	}
	return sentences
}

// untestedContexts names the calls whose context the judge leaves alone. Only the explorer's waiters pass Unlock a context
// that is done, and the adapter protocol passes none to a program.
func (c Conclusion) untestedContexts() string {
	_, isProgram := commands.CutProgram(c.Argument)
	if !isProgram && slices.Contains(c.Methods, "Lock") && slices.ContainsFunc(c.Explorations, findings.Finding.HasVerdict) {
		return i18n.Text("A context that is cancelled or times out during TryLock.")
	}
	return i18n.Text("A context that is cancelled or times out during TryLock or before Unlock.")
}

// excusesTakeover reports whether the lock has passed last-moment although its key can be taken over.
func (c Conclusion) excusesTakeover() bool {
	f, _ := c.Race(races.LastMoment.Name)
	return f.Cause == cause.TakeoverExcused
}

// racesNotPlayed names the races that have no result although the lock has the methods for them, for each reason.
func (c Conclusion) racesNotPlayed() (reasons []string, names map[string][]string) {
	names = map[string][]string{}
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		race, _ := races.Find(f.Race)
		_, played := c.Race(f.Race)
		lacksLock := race.Waits && !slices.Contains(c.Methods, "Lock")
		lacksContext := race.Renews && !slices.Contains(c.Methods, "Context")
		lacksWatchdog := race.Watchdog && c.Renews == nil
		lacksFeature := lacksLock || lacksContext || lacksWatchdog
		lacksMethod := f.Verdict == verdict.NotOffered && (lacksFeature || f.Cause == cause.RunsInRealTime)
		lacksReentry := f.Verdict == verdict.NotOffered && f.Race == races.ReentryPause.Name
		if played || lacksMethod || lacksReentry || f.Reason == "" || slices.Contains(names[f.Reason], f.Race) {
			continue
		}
		if names[f.Reason] == nil {
			reasons = append(reasons, f.Reason)
		}
		names[f.Reason] = append(names[f.Reason], f.Race)
	}
	return reasons, names
}

// OtherReasons returns why races are not judged, unless the verdict or NotTested says it.
func (c Conclusion) OtherReasons() (others []string) {
	known, _ := c.racesNotPlayed()
	if c.Verdict == verdict.NotJudged { // NotTested is empty
		known = []string{c.Reason}
	}
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		if f.Verdict == verdict.NotJudged && !slices.Contains(known, f.Reason) && !slices.Contains(others, f.Reason) {
			others = append(others, f.Reason)
		}
	}
	return others
}

// reentry says that the holder of a program's lock can acquire it again; nil if it cannot.
func (c Conclusion) reentry() []string {
	if !c.Reentrant {
		return nil
	}
	return []string{i18n.Text("The holder can acquire the lock again, so callers must not share a lock object unless it tells them apart. " +
		"That is usual for a reentrant lock.")}
}

func (c Conclusion) assumptions() []string {
	if c.Findings == nil {
		return nil
	}
	sentences := []string{
		i18n.Sprintf("The client gives up on a command after %s. "+
			"Calls can take longer with retries (go-redis's default), a longer read timeout, or no timeout.", faultsim.DefaultReadTimeout),
		i18n.Text("All clocks run at the same speed, and Redis does not lose the key."),
	}
	if c.passes(races.KeyLost.Name) && c.passes(races.KeyTaken.Name) {
		sentences = append(sentences, i18n.Text("If the key is lost anyway, there can be two holders. "+
			"The races key-lost and key-taken check only that the first is told within one and a half leases."))
	}
	if c.Lease != "" && !c.excusesTakeover() { // otherwise, callers must not rely on that lease
		sentences = append(sentences, c.Lease, i18n.Text("Callers know this lease. The timing of the races is scaled to match it."))
	}
	if slices.Equal(c.Renews, []string{"Lock"}) {
		sentences = append(sentences, i18n.Text("Callers use Lock for long work, because TryLock starts no watchdog."))
	}
	sentences = append(sentences, c.reentry()...)
	if slices.ContainsFunc(c.Rules, func(f findings.Finding) bool { return f.Cause == cause.TryLockWaits && !f.Convention }) {
		sentences = append(sentences, i18n.Text("Callers know that TryLock waits while the lock is held, instead of returning false at once. "+
			"If that isn't intended, turn off its retries. The judge tests only the first two minutes of such a wait."))
	}
	if c.BoundToContext {
		sentences = append(sentences, i18n.Text("The context passed to TryLock lasts until Unlock, because cancelling it stops the watchdog."))
	}
	if slices.ContainsFunc(c.Rules, func(f findings.Finding) bool { return panicked(f) && f.InvalidArguments }) {
		sentences = append(sentences, i18n.Text("Callers pass valid arguments, for example no nil client."))
	}
	return sentences
}

// Untried says which interleavings were not tried, and how to try them. It is "" if the judge has tried all.
func (c Conclusion) Untried() string {
	for _, f := range slices.Backward(c.Explorations) {
		if f.Verdict != verdict.Stopped {
			continue
		}
		full := f.Run != nil && f.Bounds.MaxStates > 0 && f.Run.States >= f.Bounds.MaxStates
		actors, faults := max(f.Bounds.Actors, 2), f.Bounds.Faults
		switch {
		case full && faults > 0:
			return i18n.Text("the judge does not have enough memory for every interleaving with a fault; use smaller bounds")
		case full:
			return i18n.Text("the judge does not have enough memory for every interleaving; use smaller bounds")
		case faults > 0:
			return i18n.Sprintf("there are too many interleavings with a fault; ACTORS=%d FAULTS=%d tries them all, which may take a long time", actors, faults)
		}
		return i18n.Sprintf("there are too many interleavings; ACTORS=%d FAULTS=%d tries them all, which may take a long time", actors, faults)
	}
	return ""
}

// sequenceScope says which sequences were tried, or else why none were. Both are "" if the judge has no such step, or if
// it has ended with a violation.
func (c Conclusion) sequenceScope() (tested, notTested string) {
	for _, f := range c.Sequences {
		switch {
		case f.OnServer || f.Verdict == verdict.Broken:
		case f.Length > 0:
			tested = i18n.Sprintf("Selected sequences of calls, of up to %d steps.", f.Length)
		case f.Reason != "":
			notTested = i18n.Sprintf("Sequences of calls: %s.", f.Reason)
		default:
			notTested = i18n.Text("Sequences of calls.")
		}
	}
	return tested, notTested
}
