package appcheck

import (
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// Program sets up the data, adds the processes, waits for them, and checks the data. It is called once for each run,
// and never concurrently.
type Program func(*Run)

// AbortedAttribute marks a test in the output of go test -json if its result is Aborted or its search has given up.
const AbortedAttribute = "locktest.aborted"

// Result is the outcome of an exploration or of a replay.
type Result struct {
	Failure  string      // the message of the simplest run that fails; "": none does
	Cause    cause.Cause // of that failure, if the program has called Run.SetCause
	Trace    trace.Trace // of that run, or of the replay
	Schedule string      // repeats it
	Pauses   []Pause     // of that run
	Faults   []faults.ID // of that run

	Unfinished []string // of a replay: the processes that have not ended within the bounds
	Overdue    bool     // the run fails because it has reached Bounds.TimeLimit
	Aborted    bool     // of an exploration: the run fails because of a panic or a process that does not end

	Simplifying bool // only for an observer: a run has failed, and simpler ones are being tried

	Example string // the schedule of an eventful run that passes

	// Preemptions is the limit up to which every run was tried, if the exploration has stopped. It is -1 if even a run
	// without a preemption is missing.
	Preemptions int
	Steps       int // of all runs

	FollowedFor time.Duration // after the last process, at least, if CutOff is set

	Processes    int
	Runs         int
	Stopped      bool   // Bounds.MaxSteps or Bounds.Deadline was reached before every run was tried, and none has failed
	OutOfTime    bool   // it was Bounds.Deadline
	Expired      bool   // a run had an expiry
	Sleeps       bool   // a run without a pause or a fault took a second or more of simulated time
	CutOff       bool   // in some run, a goroutine had not ended when it was no longer followed
	SkipsWakeUps bool   // some polls, or other wake-ups during a pause, have offered no choices
	FewerPauses  bool   // the work has sufficed only for the pauses that begin with the end of a TTL; the others were tried in part
	Ambiguous    bool   // goroutines of one process had steps that look the same, so one of their orders may be missing
	MapOrder     string // the line of a step whose keys come in varying order; "": none
	Seeded       bool   // a schedule gave different runs, so math/rand had the same seed in every run
	Random       bool   // some runs had several outcomes, of which some may be missing
}

const (
	maxTries       = 100  // of a path with several outcomes
	maxSearches    = 8    // of a program with such paths
	repeatedRuns   = 8    // runs with a sleep that are executed twice, to find random delays
	maxLeakingRuns = 2000 // each keeps its Redis in memory
)

// exploration is one call of Explore or Replay.
type exploration struct {
	t       *testing.T
	program Program
	bounds  Bounds
	result  Result
	observe func(soFar Result) // may be nil

	simplest      *execution // of those that have failed
	beforeRestart *execution // see checkFirstRun
	example       []int      // the rank of Result.Example
	steps         int
	repeated      int
	wakeUps       map[fingerprint][]time.Duration
	leaking       int

	hadOptionalPause bool // see needsFewerPauses

	sampler     *exploration // tries the random runs of a long search; nil: there are none
	randomRuns  int
	headStarts  int // the runs that tryHeadStart has begun
	plainLength int // the steps of the run without detours

	precautions
	probing
	hasNeighbour func() bool   // calls drawsBetweenRuns once
	known        facts         // nil in a replay
	inspects     bool          // see plan.inspect
	hadRareRun   bool          // goroutines have overtaken each other in a way that maxTries could not repeat
	loops        [][32]uintptr // see findMapOrder
}

// newExploration returns an exploration, or a replay if known is nil.
func newExploration(t *testing.T, program Program, bounds Bounds, known facts) *exploration {
	e := &exploration{t: t, program: program, bounds: bounds, known: known, hasNeighbour: sync.OnceValue(drawsBetweenRuns)}
	if bounds.AddsRandomRuns {
		bounds.AddsRandomRuns = false
		e.sampler = newExploration(t, program, bounds, facts{})
	}
	return e
}

// Explore runs the program with every schedule within the bounds. The program's data is invisible, so no two states
// and no two processes count as equal. The error says why the program cannot be explored.
func Explore(t *testing.T, program Program, bounds Bounds) (Result, error) {
	return ExploreObserved(t, program, bounds, nil)
}

// ExploreObserved is Explore, and calls observe before each run with what it would return if it stopped there.
func ExploreObserved(t *testing.T, program Program, bounds Bounds, observe func(soFar Result)) (Result, error) {
	if err := bounds.check(); err != nil {
		return Result{}, err
	}
	e := newExploration(t, program, bounds, facts{})
	e.observe = observe
	began := time.Now()
	err := e.searchRepeatedly()
	if errors.Is(err, errNeedsSeed) {
		if bounds.Sample > 0 {
			bounds.Sample = max(bounds.Sample-time.Since(began), time.Nanosecond)
		}
		return e.exploreWithSeed(bounds)
	}
	return e.conclude(err)
}

// exploreWithSeed begins again. A failure that this exploration has found counts even if the fixed seed has none.
func (e *exploration) exploreWithSeed(bounds Bounds) (Result, error) {
	seeded := newExploration(e.t, e.program, bounds, facts{})
	seeded.observe, seeded.seeded, seeded.result.Seeded = e.observe, true, true
	err := seeded.searchRepeatedly()
	if seeded.simplest == nil && e.simplest != nil {
		result := e.describeFailure(false)
		result.Schedule += schedule.RetrySuffix
		return result, nil
	}
	return seeded.conclude(err)
}

// conclude returns the result after the search has ended with err.
func (e *exploration) conclude(err error) (Result, error) {
	if e.simplest != nil {
		return e.describeFailure(err == nil), nil
	}
	return e.result, err
}

// describeFailure returns the simplest failure. If the program can run again, it repeats the run, to add source lines
// and to find out whether it fails every time.
func (e *exploration) describeFailure(canRun bool) Result {
	x, confirmations := e.simplest, 5
	if len(x.history.steps) > maxDetailed {
		confirmations = 1
	}
	e.result.Schedule = x.history.shortSchedule(len(x.plan.steps))
	for i := 0; i < confirmations && canRun && !x.failedOuterTest; i++ {
		again, err := e.executeAndFollow(plan{steps: x.history.steps, detailed: i == 0})
		if errors.Is(err, errOutOfTime) {
			break
		}
		if err != nil || again.failure == "" || again.diverged || e.result.MapOrder != "" {
			e.result.Schedule += schedule.RetrySuffix
			break
		}
		if i == 0 {
			x = again
		}
	}
	e.result.Failure, e.result.Cause, e.result.Trace = x.failure, x.test.cause, x.recorder.withSources()
	e.result.Pauses, e.result.Faults = x.pauses.all, x.history.faults
	e.result.Overdue, e.result.Aborted = x.time.exceededLimit(), x.test.panicked.Load() || len(x.time.overdue) > 0
	return e.result
}

// Replay runs one schedule. After its last step, the run continues without preemptions. A schedule that ends in "+"
// is repeated until it fails. Of the bounds, only the time limit counts, and MaxPause as the length of a whole pause.
func Replay(t *testing.T, program Program, bounds Bounds, text string) (Result, error) {
	if err := bounds.check(); err != nil {
		return Result{}, err
	}
	letters, retry := strings.CutSuffix(text, schedule.RetrySuffix)
	steps := schedule.Split(letters)
	if strings.Join(steps, "") != letters {
		return Result{}, i18n.Errorf(noSchedule, schedule.Abbreviate(text))
	}
	bounds.assertsAtOnce = !bounds.followsGoroutines()
	bounds.Delays = len(steps)
	bounds.Expiries, bounds.Faults, bounds.Kinds, bounds.Preemptions = len(steps), len(steps), faults.AllKinds, Unlimited
	e := newExploration(t, program, bounds, nil)
	for runs := 1; ; runs++ {
		x, err := e.replayOnce(steps, runs == 1)
		switch {
		case errors.Is(err, errOutOfTime):
			return Result{}, i18n.Errorf(replayOutOfTime)
		case err != nil:
			return Result{}, err
		case x.failure == "" && retry && runs < maxTries:
			e.seeded = e.result.Seeded && runs%2 == 0 // the failure may need the seed, or other numbers
			continue
		case x.failure == "" && (x.diverged || x.redundant):
			at := min(len(x.history.steps), len(steps)-1)
			return Result{}, i18n.Errorf(notEnabled, at+1, steps[at])
		}
		return Result{
			Failure: x.failure, Cause: x.test.cause, Trace: x.recorder.withSources(), Schedule: text,
			Pauses: x.pauses.all, Faults: x.history.faults, CutOff: x.background.cutOff,
			Unfinished: x.time.overdue, Overdue: x.time.exceededLimit(), Processes: len(x.processes), Runs: runs, Seeded: x.precautions.seeded,
		}, nil
	}
}

// replayOnce runs a schedule. The first time, it finds out whether that needs the fixed seed. The first run
// ignores the deadline, so that a short replay still works after a long exploration has used up the time.
func (e *exploration) replayOnce(steps []string, first bool) (*execution, error) {
	if !first {
		return e.executeAndFollow(plan{steps: steps, detailed: true})
	}
	restore := e.liftDeadline()
	x, err := e.executeAndFollow(plan{steps: steps, detailed: true, watchDraws: true})
	restore()
	if err != nil {
		return nil, err
	}
	if err = e.checkSeed(x); errors.Is(err, errOutOfTime) {
		return x, nil
	}
	mayFitWithSeed := err == nil && x.diverged && x.usedGenerator
	if !errors.Is(err, errNeedsSeed) && !mayFitWithSeed {
		return x, err
	}
	e.seeded, e.result.Seeded = true, true
	return e.executeAndFollow(plan{steps: steps, detailed: true})
}
