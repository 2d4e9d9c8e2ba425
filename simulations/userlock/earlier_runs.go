package userlock

import (
	"slices"

	"redislocklab/simulations/explorer"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/verdict"
)

// independently returns the result of run. If that may depend on state that a program has kept from earlier runs, it
// isolates the runs, and tries again.
func (s *session) independently(run func() Finding) Finding {
	if s.program == nil {
		return run()
	}
	for {
		found := s.repeatIfDisturbed(run)
		irreproducible := found.Bounds != nil && found.Verdict == verdict.NotJudged
		suspect := s.program.KeepsState() || irreproducible || s.needsConfirmation(found) && !s.confirm(found, run)
		if !suspect || !s.program.Isolate() {
			s.leaveIfOnlySimulationFails(found)
			return found
		}
		s.runner = nil // it remembers what it has seen of the lock
	}
}

// repeatIfDisturbed returns the result of run. If an error of the program's own may have spoiled a simulated race or a
// rule, it repeats that with new processes: first with the preflight checks, which the error may have spoiled too, and then
// without them, because they also leave state behind.
func (s *session) repeatIfDisturbed(run func() Finding) Finding {
	for repetitions := 0; ; repetitions++ {
		s.program.ForgetOwnError()
		f := run()
		spoiled := f.Verdict == verdict.NotJudged || f.Verdict == verdict.Broken && f.Invariant == judge.Sound
		if !spoiled || !s.program.HadOwnError() || f.Bounds != nil || f.OnServer || repetitions == 2 {
			return f
		}
		if repetitions == 0 {
			s.runner = nil
		}
		s.program.Restart()
	}
}

// needsConfirmation reports whether a simulated run is the first one that shows a violation of its promise. Processes
// start too slowly to confirm all.
func (s *session) needsConfirmation(f Finding) bool {
	c := Conclusion{Judged: s.results.Judged, selected: s.Bounds.Check != nil}
	if f.RuleName != "" {
		return f.asViolation().Verdict == verdict.Broken
	}
	known := func(other Finding) bool { return other.Invariant == f.Invariant && c.isViolation(other) }
	return !f.OnServer && f.Replay() != "" && c.isViolation(f) && !slices.ContainsFunc(c.Findings, known)
}

// confirm reports whether new processes break the promise, too.
func (s *session) confirm(f Finding, run func() Finding) bool {
	s.program.Restart()
	if f.Bounds == nil {
		return run().Verdict == verdict.Broken
	}
	report, err := explorer.TryReplay(s.t, s.subject, *f.Bounds, f.Replay())
	return err == nil && report.Verdict == verdict.Broken
}
