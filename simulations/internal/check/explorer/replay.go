package explorer

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// Package schedule defines the notation. The schedule of a lock has one kind of tick, and no failover.
const tick = schedule.Tick

var lockSchedule = regexp.MustCompile(`^([A-D][2-9]?[` + schedule.FaultLetters + `]?|t|x[2-9]?)*$`)

// ParseSchedule returns the steps of a schedule, or an error if the string is not a schedule.
func ParseSchedule(text string) ([]string, error) {
	if !lockSchedule.MatchString(text) {
		return nil, i18n.Errorf("%q is not a schedule; use steps like A, A2, Ac, B, t (simulations/docs/races.md)", schedule.Abbreviate(text))
	}
	return schedule.Split(text), nil
}

// ActorsIn returns how many processes a schedule names, and at least 2.
func ActorsIn(schedule string) int {
	n := 2
	for _, name := range schedule {
		if 'A' <= name && name <= 'Z' {
			n = max(n, int(name-'A')+1)
		}
	}
	return n
}

// Replay executes one schedule, as Explore reports it. The same string always gives the same bytes.
// Of the bounds, only Actors and Check count; 0 actors means as many as the schedule names, and at least
// 2. The verdict is Stopped if the run could continue. If a step of the schedule is not enabled, t fails.
// A schedule that ends in "+" is repeated until it violates a promise.
func Replay(t *testing.T, subject locks.Subject, bounds Bounds, schedule string) verdict.Report {
	t.Helper()
	report, err := TryReplay(t, subject, bounds, schedule)
	if err != nil {
		t.Fatal(err)
	}
	return report
}

// TryReplay is Replay that returns an error if a step is not enabled.
func TryReplay(t *testing.T, subject locks.Subject, bounds Bounds, schedule string) (verdict.Report, error) {
	t.Helper()
	return NewReplayer(subject).report(t, bounds, schedule)
}

// Position is the end of a replayed schedule.
type Position struct {
	verdict.Report            // Stopped if the run could continue
	Steps          []string   // enabled, those with a fault last
	World          world.View // zero: the lock could not be executed
	Expiries       int        // used so far
	Faults         int
}

// Replayer replays many schedules of one lock. It runs the preflight checks only once, because they take longer than a
// replay. It is not safe for concurrent use.
type Replayer struct {
	subject   locks.Subject
	preflight *preflight.Result // nil before the first replay
}

// NewReplayer returns a Replayer. It does not run the lock yet.
func NewReplayer(subject locks.Subject) *Replayer { return &Replayer{subject: subject} }

// report is like TryReplay.
func (r *Replayer) report(t *testing.T, bounds Bounds, schedule string) (verdict.Report, error) {
	t.Helper()
	bounds.Expiries, bounds.Faults = len(schedule), len(schedule)
	at, err := r.position(t, bounds, schedule, true)
	return at.Report, err
}

// Position executes a schedule within the bounds, and returns where it ends. It returns an error if the schedule is
// malformed, or if a step is not enabled.
func (r *Replayer) Position(t *testing.T, bounds Bounds, schedule string) (at Position, err error) {
	t.Helper()
	return r.position(t, bounds, schedule, false)
}

// position is Position. With anyExpiries, it also accepts a schedule that needs a lower limit on expiries.
func (r *Replayer) position(t *testing.T, bounds Bounds, schedule string, anyExpiries bool) (at Position, err error) {
	t.Helper()
	steps, retry := strings.CutSuffix(schedule, retrySuffix)
	if _, err := ParseSchedule(steps); err != nil {
		return at, err
	}
	bounds.Actors = cmp.Or(bounds.Actors, ActorsIn(steps))
	bounds = bounds.withDefaults(t, r.subject)
	if r.preflight == nil {
		r.preflight = new(preflight.Check(t, r.subject))
	}
	lock := *r.preflight
	if lock.Said != nil {
		return Position{Report: *lock.Said}, nil
	}
	subject := lock.Adapt(r.subject)
	for try := range maxRuns {
		problem := embedded.Run(t, subject, bounds.Actors, bounds.Check, func(w *world.World) {
			x := newExecution(w, lock, bounds)
			x.anyExpiries = anyExpiries
			at, err = x.replay(steps)
		})
		if problem != nil {
			at, err = Position{Report: verdict.OfProblem(problem)}, nil
		}
		if !retry {
			break
		}
		at.Tries = try + 1
		if at.Verdict == verdict.Broken {
			break
		}
	}
	at.Schedule = schedule
	return at, err
}

func (x *execution) replay(steps string) (Position, error) {
	if !x.follow(steps) && x.Broken() == nil {
		next := schedule.Split(steps[len(x.schedule):])[0]
		err := i18n.Errorf("step %d of %s, %q, is not enabled there; enabled steps: %s",
			len(schedule.Split(x.schedule))+1, schedule.Abbreviate(steps), next, cmp.Or(strings.Join(x.enabled(), " "), i18n.Text("none, because the run has ended")))
		return Position{}, fmt.Errorf("%w\n%s", err, schedule.MayBeOutdated())
	}
	if !x.any(canStep) && x.view.LateRequests == 0 {
		x.CheckEnd(ttl)
		x.view = x.View()
	}
	at := Position{Report: verdict.Of(x.World), World: x.view, Expiries: x.expiriesUsed, Faults: x.faultsUsed}
	if at.Verdict == verdict.Holds {
		at.Steps = x.enabled()
		if len(at.Steps) > 0 {
			at.Verdict = verdict.Stopped
		}
	}
	return at, nil
}

// reportViolation replays the violation that the exploration has found.
func (e *explorer) reportViolation(t *testing.T, schedule string) verdict.Report {
	found := replayViolation(t, e.subject, e.bounds, schedule)
	found.Schedules, found.States, found.Runs, found.Commands = e.graph.CountSchedules(), e.graph.States(), e.runs, e.commands
	return found
}

// reportFinal reports the run that has ended the exploration. A panic keeps its schedule only if that repeats it: the lock
// may panic after the last step, when the explorer looks whether a process resumes.
func (e *explorer) reportFinal(t *testing.T) verdict.Report {
	found := *e.final
	if !found.Cause.IsPanic() {
		return found
	}
	found.Schedules = e.graph.CountSchedules() + 1
	if replayed, err := TryReplay(t, e.subject, e.bounds, found.Schedule); err != nil || !replayed.Cause.IsPanic() {
		found.Schedule = ""
	}
	return found
}

// replayViolation returns the report, with the trace, of a schedule that has violated a promise.
func replayViolation(t *testing.T, subject locks.Subject, bounds Bounds, schedule string) verdict.Report {
	t.Helper()
	replayer := NewReplayer(subject)
	found, err := replayer.report(t, bounds, schedule+retrySuffix)
	if err == nil && found.Verdict != verdict.Broken && subject.Counts {
		return verdict.Report{Verdict: verdict.NotJudged, Reason: i18n.Text(countsReason)}
	}
	if err != nil || found.Verdict != verdict.Broken {
		t.Fatalf("%s violated a promise, but does not when it is replayed: the explorer has merged two different states", schedule)
	}
	if !isNondeterministic(t, replayer, bounds, schedule) {
		found.Schedule, found.Tries = schedule, 0
	}
	return found
}
