package shopcheck

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"testing"

	"redislocklab/simulations/internal/appcheck"
	"redislocklab/simulations/internal/search"
)

// situationMark separates a schedule from its situation: "AAcBB-crash". A schedule without it is for Exercise.FailsIn.
const situationMark = "-"

// Select returns the situations that a command asks for, and the steps of its schedule. Without a name and a schedule,
// it returns all situations.
func (e Exercise) Select(name, schedule string) (situations []Situation, steps string, err error) {
	if name == "" && schedule == "" {
		return e.Situations(), "", nil
	}
	steps, suffix, _ := strings.Cut(schedule, situationMark)
	s, err := e.FindSituation(cmp.Or(name, suffix, e.FailsIn))
	return []Situation{s}, steps, err
}

// Check explores a situation, or replays the steps if there are any. Besides the data, it checks that the handler
// unlocks. The schedule of the result is one for Select. The error says why there is no verdict.
func (e Exercise) Check(t *testing.T, h Handler, s Situation, steps string) (result appcheck.Result, err error) {
	defer search.TuneMemory()()
	program := s.program(h)
	switch {
	case s.Bounds.Faults > 0 || s.Bounds.Expiries > 0: // a lock can remain until its lease ends
	case steps != strings.ToUpper(steps): // the reader has added a fault, so a request may fail
		s.MinSales = 0
		program = s.program(h)
	case s.MinSales > 0: // otherwise a handler may run out of time before it unlocks
		program = requireUnlock(program)
	}
	if steps == "" {
		result, err = appcheck.Explore(t, program, s.Bounds)
	} else {
		result, err = appcheck.Replay(t, program, s.Bounds, steps)
	}
	if result.Stopped {
		return result, errors.New(tooManyRuns)
	}
	shortenScripts(result.Trace)
	if result.Schedule != "" && s.Name != e.FailsIn {
		result.Schedule += situationMark + s.Name
	}
	return result, err
}

const stillLocked = "%s is still locked after the last request has ended"

// requireUnlock also fails a run that leaves the key of one of the lab's locks behind.
func requireUnlock(program appcheck.Program) appcheck.Program {
	return func(run *appcheck.Run) {
		program(run)
		keys := run.Redis().Keys(context.Background(), "lock:{*}").Val()
		if len(keys) > 0 && !run.Failed() {
			run.Fail(say(stillLocked, keys[0]))
		}
	}
}
