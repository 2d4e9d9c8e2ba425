package explorer

import (
	"testing"
	"time"

	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// Explore tries every interleaving of the processes' steps within the bounds, and reports the simplest
// run that violates a promise: the one with the fewest faults, of these the one with the fewest context
// switches, and of these the shortest. Schedules and States then count only what was seen so far.
// "Holds" means: within these bounds. No verdict fails t, but invalid bounds do.
func Explore(t *testing.T, subject locks.Subject, bounds Bounds) verdict.Report {
	t.Helper()
	return ExploreWhile(t, subject, bounds, nil)
}

// ExploreWhile is Explore that can be watched and stopped: it calls goOn a few times a second, with
// what it has seen so far. If goOn returns false, the verdict is Stopped. goOn may be nil.
func ExploreWhile(t *testing.T, subject locks.Subject, bounds Bounds, goOn func(soFar verdict.Report) bool) verdict.Report {
	t.Helper()
	return newExplorer(t, subject, bounds, reduced).explore(t, goOn)
}

// ExploreFewestSteps is ExploreWhile that continues after a schedule, and reports the violation with the fewest
// steps. "Holds" means: after that schedule, no run within the bounds violates a promise.
func ExploreFewestSteps(t *testing.T, subject locks.Subject, bounds Bounds, from string, goOn func(soFar verdict.Report) bool) verdict.Report {
	t.Helper()
	e := newExplorer(t, subject, bounds, reduced)
	e.start, e.fewestSteps = from, true
	return e.explore(t, goOn)
}

// options are what the caller of an exploration chooses. The reductions change no verdict: the package comment
// says why, and tests compare explorations with and without them.
type options struct {
	mergeStates         bool // explore each state once
	symmetryReduction   bool // of the processes that have not started, only the first may start
	cacheTransitions    bool // execute equal local transitions once
	keepFinishedHistory bool // a state includes the history of processes whose program has ended
	findAll             bool // continue after a violation, and collect all
}

var reduced = options{mergeStates: true, symmetryReduction: true, cacheTransitions: true}

// explorer is one exploration.
type explorer struct {
	options
	subject     locks.Subject
	bounds      Bounds
	start       string // the first steps of every run
	fewestSteps bool
	lock        preflight.Result

	graph *search.Graph[state] // of the current search
	cache transitionCache
	repeatability
	final      *verdict.Report   // of a run after which no other is necessary
	violations map[string]string // with findAll: each, and the first schedule that has it
	cutShort   bool              // a run was: see execution
	runs       int
	commands   int // sent in all runs

	progress progress
}

func newExplorer(t *testing.T, subject locks.Subject, bounds Bounds, o options) *explorer {
	t.Helper()
	return &explorer{
		options: o, subject: subject, bounds: bounds.withDefaults(t, subject),
		graph: search.New(search.Options[state]{}), violations: map[string]string{},
	}
}

const pollsTooOften = "a waiter polls too often to try every interleaving; make it sleep longer between attempts"

// explore searches until there is a result. Each case below ends the exploration, or is a reason to
// search once more from the start.
func (e *explorer) explore(t *testing.T, goOn func(soFar verdict.Report) bool) verdict.Report {
	defer search.TuneMemory()()
	defer search.EnlargeStacks()()
	e.lock = preflight.Check(t, e.subject)
	if e.lock.Said != nil {
		return *e.lock.Said
	}
	e.subject = e.lock.Adapt(e.subject)
	e.progress = progress{goOn: goOn, reported: time.Now()}

	var complete verdict.Report // of the last repetition
	for repetition := 1; ; {
		stopped := e.search(t)
		violation, violated := e.graph.Violation()
		switch {
		case e.final != nil:
			return e.reportFinal(t)
		case stopped && !violated && e.limitReached() && repetition > enoughRepetitions:
			return complete
		case stopped && !violated:
			return e.report(verdict.Stopped)
		case e.cacheMismatch: // a prediction was wrong: execute every transition
			e.cacheTransitions = false
		case e.resumedAfterEnd: // a finished process was still active: its history matters
			e.keepFinishedHistory = true
		case violated:
			return e.reportViolation(t, violation)
		case e.irreproducible.Load(): // the steps after it are unexplored
			return verdict.Report{Verdict: verdict.NotJudged, Cause: cause.Irreproducible, Reason: irreproducibleReason(e.subject)}
		case e.cutShort:
			return verdict.Report{Verdict: verdict.NotJudged, Reason: i18n.Text(pollsTooOften)}
		case e.nondeterministic && repetition < repetitions: // another search may see another outcome
			e.nondeterministic, complete = false, e.report(verdict.Holds)
			repetition++
		default:
			return e.report(verdict.Holds)
		}
	}
}

// search explores from the start until no step is unexplored, or until it is clear that the result would
// be useless. It returns true if the caller or a limit has stopped it.
func (e *explorer) search(t *testing.T) (stopped bool) {
	e.cache = newTransitionCache(execution{options: e.options, bounds: e.bounds, lock: e.lock, countsReplies: e.subject.Counts})
	e.graph = search.New(search.Options[state]{Start: e.start, FewestSteps: e.fewestSteps, Exhaustive: e.findAll, Predict: e.cache.predict})
	e.cacheMismatch, e.resumedAfterEnd = false, false
	for batch := e.graph.NextBatch(batchSize); len(batch) > 0; batch = e.graph.NextBatch(batchSize) {
		if e.limitReached() {
			return true
		}
		search.AllowStates(e.graph.States())
		e.runBatch(t, batch)
		if e.final != nil || e.cacheMismatch || e.resumedAfterEnd || e.irreproducible.Load() {
			return false
		}
		if !e.goOn() {
			return true
		}
	}
	return false
}

func (e *explorer) report(v verdict.Verdict) verdict.Report {
	return verdict.Report{Verdict: v, Schedules: e.graph.CountSchedules(), States: e.graph.States(), Runs: e.runs, Commands: e.commands}
}

// limitReached tells whether the bounds allow no more work. It is asked between batches, whose work does not depend
// on the machine.
func (e *explorer) limitReached() bool {
	exceeds := func(n, most int) bool { return most > 0 && n >= most }
	return exceeds(e.commands, e.bounds.MaxCommands) || exceeds(e.graph.States(), e.bounds.MaxStates)
}

// noPromise is never violated. An exploration that checks only this continues after a violation.
const noPromise oracle.Invariant = "nothing"

const reportEvery = time.Second / 5

// progress is what the caller of a running exploration knows.
type progress struct {
	goOn       func(soFar verdict.Report) bool // nil: the caller is not interested
	reported   time.Time
	schedules  int // counted some time ago
	countAfter time.Time
}

// goOn reports the progress now and then, and returns false if the caller stops the exploration.
func (e *explorer) goOn() bool {
	p := &e.progress
	isDue := e.findAll || time.Since(p.reported) > reportEvery
	if p.goOn == nil || !isDue {
		return true
	}
	p.reported = time.Now()
	return p.goOn(e.soFar())
}

// soFar does not always count the schedules, because that takes long in a large graph.
func (e *explorer) soFar() verdict.Report {
	p := &e.progress
	if began := time.Now(); e.findAll || began.After(p.countAfter) {
		p.schedules = e.graph.CountSchedules()
		p.countAfter = time.Now().Add(20 * time.Since(began))
	}
	return verdict.Report{Verdict: verdict.Stopped, Schedules: p.schedules, States: e.graph.States(), Runs: e.runs, Commands: e.commands}
}
