package userlock

import (
	"time"

	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/judge/parent"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
)

// DefaultLength returns the Length with which make judge and locktest judge a lock.
func DefaultLength() int { return sequences.DefaultBounds().Length }

// sequenceBounds returns the bounds of the sequences for this request. They have no fault if the explorer has none.
func (s *session) sequenceBounds() sequences.Bounds {
	bounds := sequences.DefaultBounds()
	bounds.Length, bounds.Faults = s.Length, min(bounds.Faults, s.Bounds.Faults)
	bounds.Check, bounds.OneObject, bounds.OwnClock = s.Bounds.Check, s.Program != "", s.Program != ""
	return bounds
}

// sequencesStep tries sequences of calls within the bounds.
func (s *session) sequencesStep(bounds sequences.Bounds) step {
	return step{Finding{Step: i18n.Mark("sequences of calls"), Sequences: true, Checked: s.results.Promises}, func(f Finding) Finding {
		const reportInterval = time.Second / 4 // a report is too slow for every sequence
		start, reported := time.Now(), time.Now()
		s.mark("")
		if said := preflight.Check(s.t, s.subject).Said; said != nil { // as in every other simulated step
			return f.with(*said)
		}
		result := sequences.Explore(s.t, s.subject, bounds, func(soFar sequences.Result) bool {
			s.mark(soFar.Schedule)
			if time.Since(reported) > reportInterval {
				f.Schedules, reported = soFar.Schedules, time.Now()
				s.report(f)
			}
			return !s.kind.keepsState() && (s.For == 0 || time.Since(start) < s.For)
		})
		f.Length = result.Length
		return f.with(result.Report)
	}}
}

// sequenceReplayStep is for a request that names a sequence.
func (s *session) sequenceReplayStep() step {
	return step{Finding{Step: s.Schedule, Sequences: true}, func(f Finding) Finding {
		s.mark(s.Schedule)
		report, err := sequences.Replay(s.t, s.subject, s.sequenceBounds(), s.Schedule)
		if err != nil {
			f.Verdict, f.Message = verdict.NotOffered, err.Error()+"\n"
			return f
		}
		return f.with(report)
	}}
}

// mark tells the parent which sequence runs, because the lock may end the process in it.
func (s *session) mark(sequence string) {
	if err := parent.Mark(sequence); err != nil {
		s.t.Fatal(err)
	}
}

// crashedInSequence returns the result of the sequences if the lock has crashed in one of them. The run has ended with the
// process, so there is no timeline.
func (f Finding) crashedInSequence(e exit) Finding {
	calls := i18n.Sprintf("The calls of this run: %s", sequences.Calls(e.sequence))
	return f.with(verdict.Report{
		Verdict: verdict.Broken, Cause: e.cause, Schedule: e.sequence, Schedules: f.Schedules,
		Violation: oracle.Violation{Invariant: oracle.Sound, Text: e.crash() + "\n" + calls},
	})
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
