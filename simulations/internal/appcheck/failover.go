package appcheck

import (
	"redislocklab/simulations/embedded"
	"redislocklab/simulations/internal/faults"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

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
	x.history.faults = append(x.history.faults, faults.Failover)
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
