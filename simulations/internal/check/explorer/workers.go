package explorer

import (
	"fmt"
	"runtime"
	"testing"

	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// frontierItem is a path whose last step has not been executed yet.
type frontierItem = search.Item[state]

// job is an item of the frontier, and the result of its run.
type job struct {
	frontierItem
	result result
	runs   int // more than 1 if the path diverged; 0 if an irreproducible run has ended the search
}

// batchSize does not depend on the machine, so that neither does the result of an exploration.
const batchSize = 64

func workerCount(subject locks.Subject) int {
	if subject.As != nil {
		return 1 // every run uses the same packages, one for each process
	}
	return runtime.GOMAXPROCS(0)
}

// runBatch executes items at the same time. The runs only read the graph; afterwards their results are
// added in order, so that the outcome does not depend on the scheduler.
func (e *explorer) runBatch(t *testing.T, batch []frontierItem) {
	var jobs []*job
	for _, item := range batch {
		jobs = append(jobs, &job{frontierItem: item})
	}
	if !search.InParallel(workerCount(e.subject), len(jobs), func(i int) { e.runJob(t, jobs[i]) }) {
		t.FailNow()
	}
	for _, j := range jobs {
		switch r := j.result; {
		case j.runs == 0:
			continue
		case r.diverged && e.cacheTransitions:
			e.cacheMismatch = true
			return
		case r.stateMismatch:
			e.stateMismatch = true
			e.graph.Retry(j.frontierItem) // again, and compare less
			continue
		case r.final != nil:
			e.final = r.final
			return
		}
		e.addResult(j)
	}
}

// record adds what a run has seen to the graph and to the transition cache.
func (e *explorer) record(item frontierItem, r result) {
	if r.diverged {
		if r.violates {
			e.graph.RecordEarlyViolation(item, r.executed)
		}
		return
	}
	step, before := item.LastStep(), r.start
	var seen []search.Transition[state]
	for _, t := range r.transitions {
		if step != "" {
			e.cache.add(before, step, t)
		}
		seen = append(seen, t.forSearch())
		step, before = t.next, t.state
	}
	e.graph.Record(item, seen, r.violates)
}

func (e *explorer) addResult(j *job) {
	e.record(j.frontierItem, j.result)
	lacksHistory := j.result.resumedAfterEnd && e.mergeStates && !e.keepFinishedHistory
	e.resumedAfterEnd = e.resumedAfterEnd || lacksHistory
	e.nondeterministic = e.nondeterministic || j.runs > 1
	e.cutShort = e.cutShort || j.result.cutShort
	for _, v := range j.result.violations {
		if text := fmt.Sprint(v.Invariant, ": ", v.Text); e.findAll && e.violations[text] == "" {
			e.violations[text] = j.Schedule()
		}
	}
	e.runs++
	e.commands += j.result.commands
}

// runJob executes an item, and repeats the run while its path does not lead to the expected state.
func (e *explorer) runJob(t *testing.T, j *job) {
	for mismatches := 0; mismatches <= repetitions; {
		if j.runs == maxRuns {
			e.irreproducible.Store(true)
		}
		if e.irreproducible.Load() {
			return
		}
		j.runs++
		var x *execution
		problem := embedded.Run(t, e.subject, e.bounds.Actors, e.bounds.Check, func(w *world.World) {
			x = newExecution(w, e.lock, e.bounds)
			j.result = e.run(x, j.frontierItem)
		})
		switch {
		case problem != nil:
			report := verdict.OfProblem(problem)
			if problem.Cause.IsPanic() && x != nil {
				report.Schedule = x.schedule
			}
			j.result = result{final: &report}
			return
		case !j.result.diverged || j.result.violates || e.cacheTransitions: // with the cache, a prediction may be wrong
			return
		case j.result.stateMismatch:
			mismatches++
		}
	}
}
