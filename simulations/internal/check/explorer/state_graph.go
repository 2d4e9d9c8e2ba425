package explorer

import (
	"testing"
	"time"

	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// GraphState is a state that the processes can reach, for a player who chooses the steps without executing the lock.
type GraphState struct {
	Steps     []GraphStep       // enabled here; nil: the run ends
	Violation *oracle.Violation // of a promise, which ends the run
}

// GraphStep is a step from one state to another.
type GraphStep struct {
	Step   string        // as in a schedule: "A"
	Next   int           // the index of the state to which it leads
	Takes  time.Duration // the clock advances by this
	Events trace.Trace   // what happens; times count from the state before
}

// StateGraph returns every state of a lock within the bounds. Runs begin in the first one. It executes each step once, so
// that it is only for locks with few states. Equal steps from equal states show equal events.
func StateGraph(t *testing.T, subject locks.Subject, bounds Bounds) []GraphState {
	t.Helper()
	bounds = bounds.withDefaults(t, subject)
	lock := preflight.Check(t, subject)
	if lock.Said != nil {
		t.Fatalf("%s has no states: %s", subject.Name, lock.Said.Reason)
	}
	subject = lock.Adapt(subject)
	var states []GraphState
	var schedules []string // one to each state
	indexes := map[digest]int{}
	visit := func(schedule, step string) (next GraphStep) {
		problem := embedded.Run(t, subject, bounds.Actors, bounds.Check, func(w *world.World) {
			x := newExecution(w, lock, bounds)
			if !x.follow(schedule) {
				t.Errorf("%s: a repeated run of %s differs", subject.Name, schedule)
				return
			}
			before, began := len(x.Trace()), x.view.Now
			if step != "" {
				x.step(step)
			}
			next = GraphStep{Step: step, Takes: x.view.Now - began}
			if len(x.enabled()) == 0 && x.Broken() == nil {
				x.CheckEnd(ttl)
			}
			for _, e := range verdict.Of(w).Trace[before:] {
				e.At -= began
				next.Events = append(next.Events, e)
			}
			key := x.state(nil).key()
			if violation := x.Broken(); violation != nil {
				key = digestOf([]byte(violation.String()))
			}
			index, known := indexes[key]
			if !known {
				index = len(states)
				indexes[key] = index
				states, schedules = append(states, GraphState{Violation: x.Broken()}), append(schedules, schedule+step)
				if x.Broken() == nil {
					for _, enabled := range x.enabled() {
						states[index].Steps = append(states[index].Steps, GraphStep{Step: enabled})
					}
				}
			}
			next.Next = index
		})
		if problem != nil {
			t.Errorf("%s ends the run %s: %s", subject.Name, schedule+step, problem.Text)
		}
		return next
	}
	visit("", "")
	for i := 0; i < len(states) && !t.Failed(); i++ {
		for j, step := range states[i].Steps {
			states[i].Steps[j] = visit(schedules[i], step.Step)
		}
	}
	return states
}
