package conclusion

import (
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/trace"
)

// The diagnosis of a run in which a request arrives after its call has given up.

// lateRequest returns the arrival of a request that was held back, and its execution; zero events if there is none.
func lateRequest(f findings.Finding) (arrival, execution trace.Event) {
	if f.Run != nil {
		for i := 1; i < len(f.Run.Trace); i++ {
			if f.Run.Trace[i-1].Kind == trace.ArrivedLate {
				return f.Run.Trace[i-1], f.Run.Trace[i]
			}
		}
	}
	return arrival, execution
}

// releasesLaterAcquisition reports whether a late release has deleted the key while its own process works again. A plain
// DEL does not count, because a new owner token would not stop it. The cleanup of a failed call has its own remedy.
func releasesLaterAcquisition(f findings.Finding) bool {
	if overlapsSecondCall(f) {
		return false
	}
	arrival, release := lateRequest(f)
	holdsAgain := arrival.Owner == arrival.Actor && arrival.DoingOf(arrival.Actor) == trace.Working
	return holdsAgain && release.Owner == "" && !deletesAnyKey(release)
}

func deletesAnyKey(e trace.Event) bool { return e.Command.Name == "del" || e.Command.Name == "unlink" }

// renewalCreatesKey reports whether a late renewal has created the key. Outside of a sequence, an acquisition can be late, too.
func renewalCreatesKey(f findings.Finding) bool {
	arrival, renewal := lateRequest(f)
	return f.Sequences && arrival.Owner == "" && renewal.Owner != ""
}
