package verdict

import (
	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/world"
)

// RunRace runs a race and reports on it. If the race has a fault that can strike at any command of a call,
// there is one run for each command, until a promise breaks. inWorld calls its argument with a new world,
// and closes that world afterwards.
func RunRace(s world.Scenario, inWorld func(run func(w *world.World))) Report {
	run := func(nth int) (report Report, struck bool) {
		inWorld(func(w *world.World) {
			var offered bool
			offered, struck = w.RunScenario(s, nth)
			if offered {
				report = ofScenario(w)
			} else {
				report.Verdict = NotOffered
				switch {
				case s.Nodes > len(w.Redis):
					report.Reason = i18n.Sprintf("the race needs %d Redis servers, and the lock uses %d", s.Nodes, len(w.Redis))
				case s.Renews:
					report.Reason = i18n.Text("the lock has no Context()")
				default:
					report.Reason = i18n.Text("the lock has no Lock(ctx, ttl)")
				}
			}
		})
		return report, struck
	}
	report, struck := run(1)
	for nth := 2; struck && report.Verdict == Holds; nth++ {
		var next Report
		next, struck = run(nth)
		if struck { // the call has an nth command
			report = next
		}
	}
	return report
}

// ofScenario is Of for a race, which holds only if it has tested the lock.
func ofScenario(w *world.World) Report {
	report := Of(w)
	report.Point = w.Point()
	if reason, skipped := w.Untested(); reason != "" && report.Verdict == Holds {
		report.Verdict, report.Cause, report.Reason = NotJudged, cause.RaceUntested, reason
		if skipped {
			report.Verdict, report.Cause = NotOffered, ""
		}
	}
	return report
}
