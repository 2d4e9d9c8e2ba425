package userlock

import (
	"cmp"
	"slices"
	"time"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// DefaultCommands is a limit for Bounds.MaxCommands that most locks do not reach. A core sends so many in 10 to 20
// seconds.
const DefaultCommands = 100_000

// DefaultBounds returns the bounds of a judge who is given none.
func DefaultBounds() explorer.Bounds {
	return explorer.Bounds{Actors: 2, Expiries: 1, Faults: 1, MaxCommands: DefaultCommands}
}

// maxStates is how many states fit into the memory of most computers.
const maxStates = 1_000_000

// exploreAllBreaks explores with all promises, and again without those that are broken, to find a run for
// each broken promise. If the limits do not allow all schedules with a fault, it explores those without one. The limit
// of the commands is for all explorations together.
func (s *session) exploreAllBreaks(Finding) Finding {
	bounds, timeLimit, sent := s.firstBounds(), s.For, 0
	for first := true; ; first = false {
		if s.StopsEarly && s.knowsItIsUnsafe() {
			skipped := explorationOf(bounds)
			skipped.Verdict, skipped.Cause = verdict.NotOffered, cause.KnownUnsafe
			return skipped
		}
		found := s.exploreWithin(timeLimit, bounds)
		next, ok := nextBounds(bounds, found, first)
		if !ok {
			return found
		}
		s.report(found)
		bounds, timeLimit = next, s.For/3 // most other violations show early
		if total := s.Bounds.MaxCommands; total > 0 {
			sent += found.Run.Commands
			bounds.MaxCommands = max(1, min(total-sent, total/3))
		}
	}
}

// knowsItIsUnsafe reports whether a violation has shown two holders, or an unprotected one. The advice is then not to use
// the lock, whatever further runs find.
func (s *session) knowsItIsUnsafe() bool {
	c := Conclusion{Judged: s.results.Judged, selected: s.Bounds.Check != nil}
	return slices.ContainsFunc(c.Findings, func(f Finding) bool {
		return c.isViolation(f) && (f.Consequence() == TwoHolders || f.Consequence() == Unprotected)
	})
}

// firstBounds leaves a third of the commands for explorations after the first. A second Unlock would hide a watchdog that
// outlives a failed one. Without a watchdog, it hides nothing, and may show more.
func (s *session) firstBounds() explorer.Bounds {
	bounds := s.Bounds
	if bounds.Check == nil {
		bounds.Check = oracle.Promises(s.subject)
	}
	bounds.OnlyCrashes = oracle.OnlyCrashes(s.subject)
	bounds.UnlockOnce = s.traits.Renews != nil
	bounds.MaxStates = cmp.Or(bounds.MaxStates, maxStates)
	bounds.MaxCommands = (bounds.MaxCommands*2 + 2) / 3
	return bounds
}

// nextBounds returns the bounds of the exploration after one with this result, if another one can find more.
func nextBounds(bounds explorer.Bounds, found Finding, first bool) (next explorer.Bounds, ok bool) {
	rest := slices.DeleteFunc(slices.Clone(bounds.Check), func(i oracle.Invariant) bool { return i == found.Invariant })
	isMinor := found.Consequence() == Delay || found.Consequence() == GivesUp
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

// Untried says which interleavings were not tried, and how to try them. It is "" if the judge has tried all.
func (c Conclusion) Untried() string {
	for _, f := range slices.Backward(c.Explorations) {
		if f.Verdict != verdict.Stopped {
			continue
		}
		full := f.Run != nil && f.Bounds.MaxStates > 0 && f.Run.States >= f.Bounds.MaxStates
		actors, faults := max(f.Bounds.Actors, 2), f.Bounds.Faults
		switch {
		case full && faults > 0:
			return i18n.Text("the judge does not have enough memory for every interleaving with a fault; use smaller bounds")
		case full:
			return i18n.Text("the judge does not have enough memory for every interleaving; use smaller bounds")
		case faults > 0:
			return i18n.Sprintf("there are too many interleavings with a fault; ACTORS=%d FAULTS=%d tries them all, which may take a long time", actors, faults)
		}
		return i18n.Sprintf("there are too many interleavings; ACTORS=%d FAULTS=%d tries them all, which may take a long time", actors, faults)
	}
	return ""
}

// exploreWithin explores for at most so long. 0: there is no time limit.
func (s *session) exploreWithin(timeLimit time.Duration, bounds explorer.Bounds) Finding {
	return s.kind.independently(func() Finding { return s.exploreOnce(timeLimit, bounds) })
}

func (s *session) exploreOnce(timeLimit time.Duration, bounds explorer.Bounds) Finding {
	f, start := explorationOf(bounds), time.Now()
	f.Lease = s.subject.LeaseOf(world.TTL)
	s.report(f)
	return f.with(explorer.ExploreWhile(s.t, s.subject, bounds, func(soFar verdict.Report) bool {
		f.Schedules, f.Commands = soFar.Schedules, soFar.Commands
		s.report(f)
		if s.kind.keepsState() { // the exploration is repeated
			return false
		}
		return timeLimit == 0 || time.Since(start) < timeLimit
	}))
}
