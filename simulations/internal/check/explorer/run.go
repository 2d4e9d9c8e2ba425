package explorer

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
)

// result is what one run has seen.
type result struct {
	start       state // before the first transition
	transitions []transition
	violates    bool // a promise that is checked
	violations  []oracle.Violation
	commands    int // sent, with those of the path

	diverged        bool   // the path did not lead to its expected state, and nothing else was executed
	stateMismatch   bool   // diverged, but the same steps are enabled there
	executed        string // of the path, if it violates a promise
	resumedAfterEnd bool   // a process had a step to execute after the end of its program
	cutShort        bool   // see execution
	final           *verdict.Report
}

// transition is an executed step, and the state to which it has led.
type transition struct {
	state
	local      bool // see transitionCache
	timePassed bool // during the step, or after it
	choices    []search.Choice
	next       string // the step that the run executed there; "": it ended
}

func (t transition) forSearch() search.Transition[state] {
	return search.Transition[state]{State: t.state, Key: t.key(), TimePassed: t.timePassed, Choices: t.choices, Next: t.next}
}

// run executes the steps of a path, then its last step, and then unexplored steps until it comes to
// a state without any, or to a violation.
func (e *explorer) run(x *execution, item frontierItem) (r result) {
	r = e.followPath(x, item)
	if !r.diverged {
		e.exploreFrom(x, item, &r)
	}
	r.commands, r.cutShort = x.Trace().Commands(), x.cutShort
	if x.Lacks() != "" { // the outcome says nothing about the lock
		report := verdict.Of(x.World)
		r.final = &report
	}
	return r
}

// followPath executes a path without its last step, and checks that it leads to the state from which
// the item was created.
func (e *explorer) followPath(x *execution, item frontierItem) (r result) {
	schedule := item.Prefix()
	complete := x.follow(e.start)
	x.options = e.options // from here on: the start may begin with any process
	complete = complete && x.follow(strings.TrimPrefix(schedule, e.start))

	r.start = e.state(x)
	r.violates = e.violates(x)
	switch expected := item.From; {
	case x.Broken() != nil || !complete:
		r.diverged = true
	case expected != nil && !x.offers(expected.Choices):
		r.diverged = true
	case expected != nil && !e.stateMismatch && r.start != expected.State:
		r.diverged, r.stateMismatch = true, true
	}
	if r.diverged {
		r.executed, r.violations = x.schedule, x.Violations()
	}
	return r
}

// exploreFrom executes the last step of an item, and continues.
func (e *explorer) exploreFrom(x *execution, item frontierItem, r *result) {
	if item.LastStep() != "" {
		x.step(item.LastStep())
	}
	var finished []int
	for x.Broken() == nil {
		r.resumedAfterEnd = r.resumedAfterEnd || anyEnabled(finished, x.view)
		finished = x.finished()
		t := transition{state: e.state(x), local: x.local && e.cacheTransitions, timePassed: x.lastProcess == "", choices: x.choices()}
		if len(t.choices) == 0 {
			r.resumedAfterEnd = x.CheckEnd(ttl) || r.resumedAfterEnd
			if x.Broken() == nil {
				r.transitions = append(r.transitions, t)
			}
			break
		}
		t.next = e.graph.Unexplored(t.forSearch(), item)
		r.transitions = append(r.transitions, t)
		if t.next == "" {
			r.violations = x.Violations()
			if len(finished) > 0 { // does one of them resume later?
				x.Advance(ttl)
				r.resumedAfterEnd = r.resumedAfterEnd || anyEnabled(finished, x.View())
			}
			return
		}
		x.step(t.next)
	}
	r.violates, r.violations = e.violates(x), x.Violations()
	r.resumedAfterEnd = r.resumedAfterEnd || anyEnabled(finished, x.View())
}

// violates tells whether a run has ended with a violation that ends the exploration, too.
func (e *explorer) violates(x *execution) bool {
	broken := x.Broken()
	return broken != nil && !x.cutShort && !slices.Contains(e.bounds.Ignore, broken.Invariant)
}

// state returns the state of an execution. Without merging, it is the schedule.
func (e *explorer) state(x *execution) state {
	switch {
	case !e.mergeStates:
		return state{shared: digestOf([]byte(x.schedule))}
	case e.findAll: // the oracle reports only the first violation of each promise
		return x.state(promises(x.Violations()))
	}
	return x.state(nil)
}

func promises(violations []oracle.Violation) (promises []oracle.Invariant) {
	for _, v := range violations {
		promises = append(promises, v.Invariant)
	}
	return promises
}
