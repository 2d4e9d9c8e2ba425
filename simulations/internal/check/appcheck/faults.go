package appcheck

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/support/i18n"
)

// Two faults leave state behind in a run: a call that takes effect late, and a failover. Package faultsim injects the others.

// A late effect cannot stay away for ever, because processes may wait or poll for it.
const (
	maxLateTime  = time.Minute
	maxLateSteps = 200
)

// lateCalls are the calls of a run that have failed, and whose effect is still to come.
type lateCalls struct {
	x       *execution
	pending []*call
}

// add leaves the effect of a call to a later step. The processes that wait for it keep half of their time limit.
func (l *lateCalls) add(c *call) {
	x := l.x
	c.dueTime = x.time.slept + min(maxLateTime, (x.bounds.TimeLimit-x.time.slept)/2)
	c.dueSteps = len(x.history.steps) + maxLateSteps
	l.pending = append(l.pending, c)
}

// due reports whether the oldest late effect must be the next step.
func (l *lateCalls) due() bool {
	if len(l.pending) == 0 {
		return false
	}
	oldest := l.pending[0]
	return l.x.time.slept >= oldest.dueTime || len(l.x.history.steps) >= oldest.dueSteps
}

// idleLimit returns the value of timekeeper.slept up to which time can pass without a step.
func (l *lateCalls) idleLimit() time.Duration {
	if len(l.pending) > 0 {
		return l.pending[0].dueTime
	}
	return l.x.bounds.TimeLimit
}

// arrive lets the nth of the late calls and late requests take effect. The calls come first.
func (l *lateCalls) arrive(nth int) {
	if nth >= len(l.pending) {
		l.x.runtime.DeliverLate(nth - len(l.pending))
		return
	}
	c := l.pending[nth]
	l.pending = slices.Delete(l.pending, nth, nth+1)
	c.process.Record(trace.Event{Kind: trace.ArrivedLate})
	c.process.inOtherSystem(func() { _ = c.takeEffect() }) // no process receives the result
	l.x.runtime.RunUntilBlocked()
}

// replicas are the earlier contents of Redis, one for each write: what a replica has that lags behind by that write.
type replicas struct {
	x       *execution
	lagging []*embedded.Server // the oldest first
}

// keepBefore takes a step. If it changes Redis and a failover is still possible, it keeps the data from before.
func (r *replicas) keepBefore(step func()) {
	x := r.x
	if !x.mayInject(faults.KindFailover) {
		step()
		return
	}
	replica, before := x.server.Clone().(*embedded.Server), x.server.Dump()
	step()
	if x.server.Dump() != before {
		r.lagging = append(r.lagging, replica)
	}
}

// failOver replaces the server by a replica that lacks the last writes.
func (r *replicas) failOver(lost int) {
	x := r.x
	x.history.addFailover()
	description := i18n.Text(lostOneWrite)
	if lost > 1 {
		description = i18n.Sprintf(lostWrites, lost)
	}
	x.recorder.Record(nil, trace.Event{Kind: trace.FailedOver, Call: description})

	primary := x.server.Miniredis
	x.server.Miniredis = r.lagging[len(r.lagging)-lost].Miniredis
	r.lagging = nil
	primary.Close()
	for _, p := range x.processes {
		p.BreakWatch()
	}
	x.runtime.RunUntilBlocked()
}
