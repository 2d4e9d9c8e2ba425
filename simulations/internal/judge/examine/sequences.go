package examine

import (
	"time"

	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
)

// sequenceBounds returns the bounds of the sequences for this request. They have no fault if the explorer has none.
func (s *session) sequenceBounds() sequences.Bounds {
	bounds := sequences.DefaultBounds()
	bounds.Length, bounds.Faults = s.Length, min(bounds.Faults, s.Bounds.Faults)
	bounds.Check, bounds.OneObject, bounds.OwnClock = s.Bounds.Check, s.Program != "", s.Program != ""
	return bounds
}

// sequencesStep tries sequences of calls within the bounds.
func (s *session) sequencesStep(bounds sequences.Bounds) step {
	return step{findings.Finding{Step: i18n.Mark("sequences of calls"), Sequences: true, Checked: s.results.Promises}, func(f findings.Finding) findings.Finding {
		const reportInterval = time.Second / 4 // a report is too slow for every sequence
		reported := time.Now()
		s.mark("")
		if said := preflight.Check(s.t, s.subject).Said; said != nil { // as in every other simulated step
			return f.With(*said)
		}
		result := sequences.Explore(s.t, s.subject, bounds, func(soFar sequences.Result) bool {
			s.mark(soFar.Schedule)
			if time.Since(reported) > reportInterval {
				f.Schedules, reported = soFar.Schedules, time.Now()
				s.report(f)
			}
			return !s.kind.keepsState()
		})
		f.Length = result.Length
		return f.With(result.Report)
	}}
}

// sequenceReplayStep is for a request that names a sequence.
func (s *session) sequenceReplayStep() step {
	return step{findings.Finding{Step: s.Schedule, Sequences: true}, func(f findings.Finding) findings.Finding {
		s.mark(s.Schedule)
		report, err := sequences.Replay(s.t, s.subject, s.sequenceBounds(), s.Schedule)
		if err != nil {
			f.Verdict, f.Message = verdict.NotOffered, err.Error()+"\n"
			return f
		}
		return f.With(report)
	}}
}

// mark tells the parent which sequence runs, because the lock may end the process in it.
func (s *session) mark(sequence string) {
	if err := childreport.Mark(sequence); err != nil {
		s.t.Fatal(err)
	}
}
