package conclusion

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
)

// A lock that keeps its owner token after a failed call can make two mistakes in the next one. The optional part of lesson 4
// has the same advice.
const (
	neverAfterRelease = "Once a release has been sent for an owner token, or may still be sent, " +
		"never acquire with that token again. "
	tokenRule = "Create the token in the call, keep it in a local variable, and store it only after a success."
)

// remarkOnSecondAttempt names the mistake and its remedy. It is "" if the run shows neither.
func remarkOnSecondAttempt(f findings.Finding) string {
	switch {
	case releasesSecondCall(f) && f.Race == races.WaitAgain.Name:
		return i18n.Text("A's first Lock timed out and released its attempt, but the release arrived late and deleted the key " +
			"of A's second Lock. " + neverAfterRelease + tokenRule + " An abandoned wait may release only its own token.")
	case releasesSecondCall(f):
		return i18n.Text("A's first TryLock failed and released its attempt, but the release arrived late and deleted the key " +
			"of A's second TryLock. " + neverAfterRelease + tokenRule)
	case keepsLeaseOfFailedCall(f):
		return i18n.Text("The retry succeeded with the key of the failed call, but the key kept its old expiry time. " +
			"Don't reuse a failed attempt's owner token. " + tokenRule)
	}
	return ""
}

// failsInSecondAttempt reports whether the run shows one of the two mistakes.
func failsInSecondAttempt(f findings.Finding) bool {
	return releasesSecondCall(f) || keepsLeaseOfFailedCall(f)
}

// overlapsSecondCall reports whether wait-again or try-again has two holders. These races end before a lease would expire by
// itself.
func overlapsSecondCall(f findings.Finding) bool {
	callsAgain := f.Race == races.WaitAgain.Name || f.Race == races.TryAgain.Name
	return callsAgain && f.Invariant == oracle.Exclusion && f.Conflict().Conflict.Kind == trace.Overlap
}

// releasesSecondCall reports whether such a race has two holders because the first one's own command has freed the lock.
func releasesSecondCall(f findings.Finding) bool {
	if !overlapsSecondCall(f) {
		return false
	}
	run, conflict := f.Run.Trace, f.Conflict().Conflict
	for i, before := range slices.Backward(run[:len(run)-1]) {
		if before.Owner == conflict.Process {
			return run[i+1].Actor == conflict.Process
		}
	}
	return false
}

// keepsLeaseOfFailedCall reports whether a lease expires during the work of a process that got its key in a failed call. A
// later call of that process has asked Redis and succeeded, but has left the lease as it was.
func keepsLeaseOfFailedCall(f findings.Finding) bool {
	if f.Run == nil || f.Invariant != oracle.Told && f.Invariant != oracle.Exclusion {
		return false
	}
	var set trace.Event // with which the current lease began
	var failed, retried bool
	for _, e := range f.Run.Trace {
		switch {
		case e.Kind == trace.LeaseEnded && retried && e.DoingOf(set.Owner) != trace.Nothing:
			return true
		case e.Owner != set.Owner || e.Ends != set.Ends:
			set, failed, retried = e, false, false
		case e.Actor != set.Owner:
		case e.Kind == trace.Failed:
			failed = !strings.HasSuffix(e.Call, "Unlock") // a sequence names the object, too
		case e.Kind == trace.Entered:
			retried = failed && e.Call == "" && e.At > set.At // at the same instant, a restart would not show
		}
	}
	return false
}
