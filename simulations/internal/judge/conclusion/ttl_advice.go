package conclusion

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// explainChoice returns the advice about a longer TTL, or nil if the judge hasn't chosen one.
func (c Conclusion) explainChoice() []string {
	if !c.Choice.IsLonger() {
		return nil
	}
	sentences := []string{c.Choice.Sentence()}
	if c.Verdict == verdict.Holds {
		sentences = append(sentences, i18n.Sprintf("This pass is valid only for a TTL of %s or more.", c.Choice.TTL))
	}
	return sentences
}

// onlyShortTTLBreaks reports whether the lock has passed some checks, and no check but short-ttl has found a violation.
func (c Conclusion) onlyShortTTLBreaks() bool {
	passed := func(f findings.Finding) bool { return f.Verdict == verdict.Holds }
	elsewhere := func(f findings.Finding) bool { return f.Race != races.ShortTTL.Name && c.IsViolation(f) }
	return len(c.Violations) > 0 && slices.ContainsFunc(c.Findings, passed) &&
		!slices.ContainsFunc(slices.Concat(c.Violations, c.Findings), elsewhere)
}

// shortTTLAdvice says what the verdict means if onlyShortTTLBreaks.
func (c Conclusion) shortTTLAdvice() []string {
	passed := world.TTL
	if c.RealTime != "" || c.Choice.IsLonger() {
		passed = c.Choice.TTL
	}
	sentences := []string{
		i18n.Sprintf("This lock is unsafe with a short TTL. It passed with a TTL of %s, but failed the race short-ttl, which asks for less than a second.", passed),
		c.shortTTLFix(),
	}
	if c.Reason != "" || c.Incomplete || c.lastExploration().Cause == cause.KnownUnsafe {
		sentences = append(sentences, i18n.Text("Some checks did not run, so the lock may have worse bugs."))
	}
	return sentences
}

// shortTTLFix prescribes no minimum for a Go lock's watchdog, because the judge doesn't look for the shortest TTL with
// which it works. A minimum of one second would only hide the bug from short-ttl.
func (c Conclusion) shortTTLFix() string {
	if c.isGoLockWithWatchdog() {
		return i18n.Text("Derive the lease and the renewal interval from the TTL: set the lease to the TTL in milliseconds, " +
			"and renew it every third of the TTL. Then judge the lock again.")
	}
	return i18n.Sprintf("Make it refuse a TTL below %s, and any other that it can't handle: return an error before sending a command. "+
		"Then judge it again.", max(c.Choice.TTL, time.Second))
}

// isGoLockWithWatchdog relies on the judge choosing a TTL only for a program.
func (c Conclusion) isGoLockWithWatchdog() bool { return c.Choice.TTL == 0 && c.Renews != nil }

// watchdogUntestedBelow returns the TTL of the races if they say nothing about the watchdog with a shorter one.
// Otherwise, it returns 0.
func (c Conclusion) watchdogUntestedBelow() time.Duration {
	switch {
	case c.Choice.IsLonger():
		return c.Choice.TTL
	case c.isGoLockWithWatchdog() && slices.ContainsFunc(c.Findings, refusesShortTTL):
		return world.TTL
	}
	return 0
}

// refusesShortTTL tells a refusal from the other reason to skip short-ttl, which is a constant lease.
func refusesShortTTL(f findings.Finding) bool {
	return f.Race == races.ShortTTL.Name && f.Verdict == verdict.NotOffered && f.HasEvent(trace.Failed)
}

// missingWatchdogAdvice is for a program from which the judge saw no renewal, if the result may depend on that. For a
// pass without PROMISES, Conclusion.uses already says so.
func (c Conclusion) missingWatchdogAdvice() []string {
	if c.Choice.TTL == 0 || c.Renews != nil {
		return nil
	}
	racesRefused := c.Choice.Flaw == findings.RefusesTTL && c.obstacle == cause.RaceUntested
	leaseRaised := c.Choice.Flaw == findings.WrongLease && slices.ContainsFunc(c.Violations, mayHaveMinimumLease)
	switch {
	case racesRefused || leaseRaised:
		return []string{i18n.Sprintf("With a TTL of %s, %s. The judge chooses a longer TTL only for a working watchdog, "+
			"so if the lock has a minimum TTL, give it a constant lease of at most %s in the adapter.", findings.LeaseOfTest, c.Choice.Flaw.Clause(), findings.LongestForAllRaces)}
	case c.Selected && c.Verdict == verdict.Holds, slices.ContainsFunc(c.Violations, losesLeaseUndisturbed):
		return []string{i18n.Sprintf("%s.", c.sawNoRenewal())}
	}
	return nil
}

// sawNoRenewal returns a sentence without its full stop. The wait matters only for a program, because it takes real time.
func (c Conclusion) sawNoRenewal() string {
	if c.Choice.Waited == 0 {
		return i18n.Text("The judge saw no renewal")
	}
	return i18n.Sprintf("The judge saw no renewal within %s, so it tested no watchdog", c.Choice.Waited.Truncate(time.Second))
}

// mayHaveMinimumLease reports whether a minimum lease can explain why a key outlived its holder in real time. A minimum
// above SecondTTL would have been measured as a constant lease, so such a long lease has another cause, such as a wrong unit.
func mayHaveMinimumLease(f findings.Finding) bool {
	last := f.Conflict()
	outlives := last.Conflict.Kind == trace.OutlivesOwner || last.Conflict.Kind == trace.HeldByDead
	return f.OnServer && outlives && last.Ends > 0 && last.Ends-last.At <= findings.SecondTTL
}
