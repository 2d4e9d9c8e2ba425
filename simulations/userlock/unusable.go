package userlock

import (
	"slices"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/verdict"
)

// failsAtFirstUse reports whether the lock cannot be acquired and released even once. That is found before the first race,
// and becomes the result of every simulated step.
func (f Finding) failsAtFirstUse() bool {
	return f.Verdict == verdict.Broken && (f.Cause == cause.CannotAcquire || f.Cause == cause.DoesNotRelease || f.Cause == cause.UnlockHangs)
}

// Unusable reports whether the lock cannot be acquired and released even once, so that no other result means anything.
func (c Conclusion) Unusable() bool { return slices.ContainsFunc(c.Races, Finding.failsAtFirstUse) }

// withdrawRepetitions leaves the failure of the first use to the first race. The other races have not run.
func (c *Conclusion) withdrawRepetitions() {
	first := slices.IndexFunc(c.Races, Finding.failsAtFirstUse)
	for i, f := range c.Races {
		if i > first && f.failsAtFirstUse() {
			c.Races[i] = Finding{Step: f.Step, Race: f.Race, Verdict: verdict.NotOffered, Cause: f.Cause, Reason: f.Sentence()}
		}
	}
}
