package examine

import (
	"cmp"
	"slices"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
)

// maxStates is how many states fit into the memory of most computers.
const maxStates = 1_000_000

// exploreAllBreaks explores with all promises, and again without those that are broken, to find a run for
// each broken promise. If the limits do not allow all schedules with a fault, it explores those without one. The limit
// of the commands is for all explorations together.
func (s *session) exploreAllBreaks(findings.Finding) findings.Finding {
	bounds, sent := s.firstBounds(), 0
	for first := true; ; first = false {
		if s.StopsEarly && s.knowsItIsUnsafe() {
			skipped := explorationOf(bounds)
			skipped.Verdict, skipped.Cause = verdict.NotOffered, cause.KnownUnsafe
			return skipped
		}
		found := s.exploreWithin(bounds)
		next, ok := nextBounds(bounds, found, first)
		if !ok {
			return found
		}
		s.report(found)
		bounds = next
		if total := s.Bounds.MaxCommands; total > 0 {
			sent += found.Run.Commands
			bounds.MaxCommands = max(1, min(total-sent, total/3)) // most other violations show early
		}
	}
}

// knowsItIsUnsafe reports whether a violation has shown two holders, or an unprotected one. The advice is then not to use
// the lock, whatever further runs find.
func (s *session) knowsItIsUnsafe() bool {
	c := conclusion.Conclusion{Judged: s.results.Judged, Selected: s.Bounds.Check != nil}
	return slices.ContainsFunc(c.Findings, func(f findings.Finding) bool {
		return c.IsViolation(f) && (conclusion.ConsequenceOf(f) == conclusion.TwoHolders || conclusion.ConsequenceOf(f) == conclusion.Unprotected)
	})
}

// firstBounds leaves a third of the commands for explorations after the first. A second Unlock would hide a watchdog that
// outlives a failed one. Without a watchdog, it hides nothing, and may show more.
func (s *session) firstBounds() explorer.Bounds {
	bounds := s.Bounds
	if bounds.Check == nil {
		bounds.Check = oracle.Promises(s.subject)
	}
	bounds.OrphanExcuse = s.orphanExcuse(s.subject)
	bounds.UnlockOnce = s.traits.Renews != nil
	bounds.MaxStates = cmp.Or(bounds.MaxStates, maxStates)
	bounds.MaxCommands = (bounds.MaxCommands*2 + 2) / 3
	return bounds
}

// nextBounds returns the bounds of the exploration after one with this result, if another one can find more.
func nextBounds(bounds explorer.Bounds, found findings.Finding, first bool) (next explorer.Bounds, ok bool) {
	rest := slices.DeleteFunc(slices.Clone(bounds.Check), func(i oracle.Invariant) bool { return i == found.Invariant })
	isMinor := conclusion.ConsequenceOf(found) == conclusion.Delay || conclusion.ConsequenceOf(found) == conclusion.GivesUp
	switch {
	case found.Verdict == verdict.Stopped && bounds.Faults > 0 && first:
		bounds.Faults = 0
		return bounds, true
	case found.Verdict != verdict.Broken, found.Cause.IsPanic(): // a panic would end the next one, too
		return bounds, false
	case isMinor && !slices.Contains(bounds.ExcuseDelays, found.Invariant): // the lock may also stay blocked
		bounds.ExcuseDelays = append(slices.Clone(bounds.ExcuseDelays), found.Invariant)
		return bounds, found.Run.Schedule != ""
	case len(rest) < len(bounds.Check):
		bounds.Check = rest
		return bounds, len(rest) > 0
	}
	// Some violations end every run, whatever is checked.
	ignored := slices.Contains(bounds.Ignore, found.Invariant)
	bounds.Ignore = append(slices.Clone(bounds.Ignore), found.Invariant)
	return bounds, !ignored && found.Run.Schedule != ""
}

// exploreWithin repeats the exploration if earlier runs may have affected it.
func (s *session) exploreWithin(bounds explorer.Bounds) findings.Finding {
	return s.kind.independently(func() findings.Finding { return s.exploreOnce(bounds) })
}

func (s *session) exploreOnce(bounds explorer.Bounds) findings.Finding {
	f := explorationOf(bounds)
	f.Lease = s.subject.LeaseOf(world.TTL)
	s.report(f)
	return f.With(explorer.ExploreWhile(s.t, s.subject, bounds, func(soFar verdict.Report) bool {
		f.Schedules, f.Commands = soFar.Schedules, soFar.Commands
		s.report(f)
		return !s.kind.keepsState() // otherwise, the exploration is repeated
	}))
}
