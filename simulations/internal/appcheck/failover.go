package appcheck

import (
	"redislocklab/simulations/embedded"
	"redislocklab/simulations/internal/faults"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

// replicate takes a step. If it changes Redis and a failover is still possible, it keeps the data from before: that is
// what a replica has that lags behind by this write.
func (x *execution) replicate(step func()) {
	if !x.mayInject(faults.KindFailover) {
		step()
		return
	}
	replica, before := x.server.Clone().(*embedded.Server), x.server.Dump()
	step()
	if x.server.Dump() != before {
		x.replicas = append(x.replicas, replica)
	}
}

// failOver replaces the server by a replica that lacks the last writes.
func (x *execution) failOver(lost int) {
	x.faults++
	x.injected = append(x.injected, faults.Failover)
	description := i18n.Text(lostOneWrite)
	if lost > 1 {
		description = i18n.Sprintf(lostWrites, lost)
	}
	x.recorder.Record(nil, trace.Event{Kind: trace.FailedOver, Call: description})

	primary := x.server.Miniredis
	x.server.Miniredis = x.replicas[len(x.replicas)-lost].Miniredis
	x.replicas = nil
	primary.Close()
	for _, p := range x.processes {
		p.BreakWatch()
	}
	x.runtime.RunUntilBlocked()
}
