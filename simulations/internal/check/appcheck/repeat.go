package appcheck

import (
	"cmp"
	"errors"
	"hash/maphash"
	"maps"
	"slices"
	"time"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
)

// A run must repeat, with two exceptions. After a sleep, a pause or a fault, a select can have several ready cases,
// of which Go takes any. And goroutines that run at the same instant can overtake each other. Both are tolerated, and
// reported as Result.Random.

const mapOrderRuns = 1000 // that are tried at least if the order of a map varies

// executeItem runs a path of the frontier to its end. It repeats the run until it leads to the same state as before.
func (e *exploration) executeItem(item search.Item[fingerprint]) (*execution, error) {
	p := plan{steps: schedule.Split(item.Schedule()), watchNetwork: e.result.Runs == 0}
	if item.From != nil {
		p.beforeLast = &item.From.State
	}
	return e.executeUntil(p, func(x *execution) bool {
		if x.failure != "" {
			return true
		}
		return !x.diverged && e.isUsual(x)
	})
}

// isUsual reports whether the search can rely on a run: it has to repeat the run before each of its branches.
func (e *exploration) isUsual(x *execution) bool {
	if !e.hadRareRun {
		return true
	}
	steps := e.steps
	again, err := e.executeAndFollow(plan{steps: x.history.steps})
	e.steps = steps // the work limit allows as many runs as without this check
	return err == nil && again.signature.fingerprint == x.signature.fingerprint
}

// searchRepeatedly searches, and does so again if another search may see another outcome.
func (e *exploration) searchRepeatedly() error {
	if e.bounds.Sample > 0 {
		return e.sample()
	}
	err := e.search()
	if err != nil && !errors.Is(err, errNeedsSeed) && e.hadRareRun && e.simplest == nil {
		e.steps, e.result.Runs = 0, 0
		err = e.search()
	}
	first, end := e.result, e.endOfSpareTime(time.Now())
	for n := 1; err == nil && e.simplest == nil && !e.result.Stopped && e.needsAnotherSearch(n, first.Runs, end); n++ {
		err = e.search()
	}
	if e.result.OutOfTime && !first.OutOfTime { // the repetitions are optional
		e.result.Stopped, e.result.OutOfTime = false, false
	}
	if !e.result.Random && e.result.MapOrder == "" { // the repetitions have had the same runs
		e.result.Runs = first.Runs
	}
	return err
}

// A select with several ready cases can look the same in every run of a search, if these are few. So a small search is
// repeated. The limits count work and not time, so that a test is as thorough on a busy machine as on an idle one.
// Only runs that are slow enough to threaten the deadline end these repetitions early.
const (
	smallSearches    = 30
	smallSearchRuns  = 450    // of all searches together
	smallSearchSteps = 15_000 // of all searches together
)

// needsAnotherSearch reports whether n searches are too few, given the runs of one and the end of the spare time.
func (e *exploration) needsAnotherSearch(n, runs int, end time.Time) bool {
	forOutcomes := e.result.Random && n < maxSearches
	forMapOrder := e.result.MapOrder != "" && e.result.Runs < mapOrderRuns
	isSmall := n < smallSearches && (n+1)*runs <= smallSearchRuns && e.steps+e.steps/n <= smallSearchSteps && !hasPassed(end)
	return e.steps < e.bounds.MaxSteps/maxSearches && (forOutcomes || forMapOrder || (isSmall && e.bounds.RepeatsSmallSearch))
}

// checkRepeats executes some runs again. The search itself only notices a difference before a branch.
func (e *exploration) checkRepeats(x *execution) error {
	if err := e.findMapOrder(x); err != nil {
		return err
	}
	first := e.result.Runs == 1
	if !first && (x.time.slept == 0 || e.repeated >= repeatedRuns || x.history.disturbances() > 0) {
		return nil
	}
	e.repeated++
	again, err := e.executeUntil(plan{steps: x.history.steps, watchNetwork: first}, func(again *execution) bool {
		return again.signature.fingerprint == x.signature.fingerprint || again.failure != ""
	})
	switch {
	case errors.Is(err, errRareChoice):
		return nil
	case err != nil:
		return err
	case again.failure != "":
		return cmp.Or(e.checkDraws(x.history.steps), e.whyNotRepeatable(false))
	case first && !isSameRun(x, again): // a random key or value can decide whether a run fails
		return e.checkOwnDraws(x.history.steps)
	}
	return nil
}

// checkFirstRun compares the exploration's first run with x, which has the same schedule but follows a restart of the search.
// Data that outlives a run may show only in that difference, for example if the first run sells the whole stock.
func (e *exploration) checkFirstRun(x *execution) error {
	first := e.beforeRestart
	e.beforeRestart = nil
	if first == nil || x.failure == "" && maps.Equal(first.usualLines(), x.usualLines()) {
		return nil
	}
	return e.checkRepeats(first) // which tolerates chance
}

// usualLines returns the lines at which each process has taken a step, except to load a script or inside a sync.Once.
func (x *execution) usualLines() map[[2]string]bool {
	isOnce := func(f stacktrace.Frame) bool { return f.Function == "sync.(*Once).doSlow" }
	lines := map[[2]string]bool{}
	for _, e := range x.recorder.trace {
		if e.Callers != nil && e.Command.Name != "script" && !slices.ContainsFunc(stacktrace.Callers(e.Callers[:]), isOnce) {
			lines[[2]string{e.Actor, sourceLine(stacktrace.Callers(e.Callers[:]))}] = true
		}
	}
	return lines
}

// errRareChoice says that a select has not repeated its choices after a pause. The search goes on without that path.
var errRareChoice = errors.New("the path cannot be repeated")

// executeUntil repeats a plan until it gives the expected run.
func (e *exploration) executeUntil(p plan, expected func(*execution) bool) (*execution, error) {
	hadDelay := false
	for try := range maxTries {
		x, err := e.executeAndFollow(p)
		if err != nil {
			return nil, err
		}
		timeDiffers, err := e.hasRandomDelay(x)
		if err != nil {
			return nil, err
		}
		if !timeDiffers && expected(x) {
			return x, nil
		}
		hadDelay = x.history.delays > 0
		mayVary := x.time.slept > 0 || x.history.disturbances() > 0 || hadDelay || e.ranked
		if timeDiffers || !mayVary {
			return nil, cmp.Or(e.checkDraws(p.steps), e.whyNotRepeatable(timeDiffers))
		}
		if try == 0 {
			if err := e.checkOwnDraws(p.steps); err != nil {
				return nil, err
			}
		}
		e.result.Random = true
	}
	if hadDelay {
		return nil, errRareChoice
	}
	e.hadRareRun = e.result.Runs > 1 && (e.ranked || e.result.Seeded) // otherwise data that outlives a run is likelier
	return nil, cmp.Or(e.checkDraws(p.steps), e.whyNotRepeatable(false))
}

// whyNotRepeatable returns the likeliest cause. timeDiffers: a sleep has ended at another time than before.
func (e *exploration) whyNotRepeatable(timeDiffers bool) error {
	switch {
	case e.result.MapOrder != "":
		return i18n.Errorf(mapOrder, e.result.MapOrder)
	case timeDiffers && e.result.Seeded:
		return i18n.Errorf(disturbedSeed)
	case timeDiffers:
		return i18n.Errorf(randomDelay)
	}
	return i18n.Errorf(notRepeatable)
}

// fingerprint is equal in two runs whose processes have executed the same lines at the same times. Values do not
// count, because tokens are random. It only checks that a run repeats, and never merges states.
type fingerprint uint64

var seed = maphash.MakeSeed()

func mix[T comparable](f fingerprint, value T) fingerprint {
	return f*31 + fingerprint(maphash.Comparable(seed, value))
}

// signature is what is compared of two runs with the same schedule.
type signature struct {
	fingerprint fingerprint
	wakeUps     []wakeUp
	ambiguous   bool // two steps of one process looked the same

	waitingLines fingerprint // at plan.noteLinesAt
}

// update adds the present state of the run.
func (s *signature) update(x *execution) {
	s.fingerprint = mix(mix(s.fingerprint, x.runtime.Now()), x.recorder.lines)
	for _, p := range x.processes {
		s.fingerprint = mix(s.fingerprint, p.InCall())
		steps := p.SchedulableSteps()
		for i, step := range steps {
			s.fingerprint = mix(s.fingerprint, step.Point)
			if i > 0 && step.Since == steps[i-1].Since && step.SortKey == steps[i-1].SortKey {
				s.ambiguous = true
			}
		}
	}
}

func (s *signature) noteWakeUp(at time.Duration) {
	s.wakeUps = append(s.wakeUps, wakeUp{s.fingerprint, at})
}
