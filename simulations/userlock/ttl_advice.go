package userlock

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/races"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
)

// renewalWatch describes the trial in which the judge waited for a program's first renewal.
type renewalWatch struct {
	Timeout       time.Duration // how long the judge was prepared to wait
	Refused       bool          // the program didn't acquire the lock, so there was nothing to wait for
	ConstantLease bool          // the program ignores the TTL that the judge asks for
}

// ttlAdvice says when the verdict may be due to the judge's short TTL, and how to rule that out. Otherwise, it returns nil.
func (c Conclusion) ttlAdvice() []string {
	if c.onlyShortTTLBreaks() {
		return []string{i18n.Text("Of the checks that ran, only the race short-ttl found a violation. It asks for a TTL below one second. " +
			"A lock may refuse a TTL that is too short for it, by returning an error before it sends any command.")}
	}
	if c.watch == nil {
		return nil
	}
	if c.missedWatchdogMatters() {
		return []string{c.watch.whyUntested(), c.watch.remedy()}
	}
	for _, f := range c.ServerRaces {
		if suspicion := c.suspectTTL(f); suspicion != "" {
			return []string{suspicion, c.watch.remedy()}
		}
	}
	return nil
}

func (c Conclusion) onlyShortTTLBreaks() bool {
	elsewhere := func(f Finding) bool { return f.Race != races.ShortTTL.Name && c.isViolation(f) }
	return len(c.Violations) > 0 && !slices.ContainsFunc(slices.Concat(c.Violations, c.Findings), elsewhere)
}

// missedWatchdogMatters reports whether the judge saw no renewal from a program, and the result may depend on that.
func (c Conclusion) missedWatchdogMatters() bool {
	switch {
	case c.Renews != nil:
		return false
	case c.Verdict == verdict.NotJudged:
		return c.watch.Refused && c.obstacle == cause.RaceUntested
	}
	return c.Verdict == verdict.Holds || slices.ContainsFunc(c.Violations, Finding.losesLeaseUndisturbed)
}

// suspectTTL says what the short TTL may have caused in a program's race, or returns "". It leaves out the fixed sequences,
// because a constant lease would hide the bugs that two-ttls finds.
func (c Conclusion) suspectTTL(f Finding) string {
	race, _ := races.Find(f.Race)
	if c.watch.ConstantLease || race.Lease() != leaseOfTest || race.Sequence {
		return ""
	}
	longWork, canKeepLease := c.longWork()
	givesUp := c.Renews != nil && f.Race == longWork.Race && f.Verdict == verdict.Holds && f.hasEvent(trace.Told)
	losesLease := givesUp || c.isViolation(f) && f.losesLeaseUndisturbed()
	switch {
	case losesLease && !canKeepLease:
		return i18n.Sprintf("In the race %s, the lock may have lost its lease only because the judge chose a TTL of %s.", f.Race, leaseOfTest)
	case c.isViolation(f) && f.mayHaveMinimumLease():
		return i18n.Sprintf("In the race %s, the lease was longer than the TTL, perhaps only because the judge chose a TTL of %s.", f.Race, leaseOfTest)
	}
	return ""
}

// mayHaveMinimumLease reports whether a minimum lease can explain why a key outlived its holder. A minimum above secondTTL
// would have been measured as a constant lease, so such a long lease has another cause, such as a wrong unit.
func (f Finding) mayHaveMinimumLease() bool {
	last := f.conflict()
	outlives := last.Conflict.Kind == trace.OutlivesOwner || last.Conflict.Kind == trace.HeldByDead
	return outlives && last.Ends > 0 && last.Ends-last.At <= secondTTL
}

func (w renewalWatch) whyUntested() string {
	switch {
	case w.Refused:
		return i18n.Sprintf("The judge could not acquire the lock with a TTL of %s, so if the lock has a watchdog, it was not tested.", leaseOfTest)
	case w.ConstantLease:
		return i18n.Sprintf("The judge waited %s for a renewal. If the lock has a watchdog, it was not tested.", w.Timeout)
	}
	return i18n.Sprintf("The judge chose a TTL of %s and waited only %s for a renewal. If the lock has a watchdog, it was not tested.", leaseOfTest, w.Timeout)
}

func (w renewalWatch) remedy() string {
	if w.ConstantLease {
		return i18n.Sprintf("To test a watchdog, make sure that the lease is longer than the renewal interval, but at most %s.", longestForAllRaces)
	}
	return i18n.Sprintf("If the lock isn't meant for such a short TTL, let its lease and any renewal interval follow the TTL. "+
		"Or give it a short, constant lease in the adapter: longer than that interval, but at most %s.", longestForAllRaces)
}
