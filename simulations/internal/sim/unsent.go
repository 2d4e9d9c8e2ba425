package sim

import (
	"cmp"
	"slices"
	"time"

	"redislocklab/simulations/trace"
)

// unsent is a command that the client has refused to send, because its context had ended.
type unsent struct {
	*roundTrip
	at      time.Duration
	sortKey string
}

// noteUnsent keeps the command for the trace. The calling goroutine need not hold the run token.
func (r *roundTrip) noteUnsent() {
	rt := r.process.rt
	if !rt.RecordUnsent {
		return
	}
	command := unsent{r, rt.Now(), rt.Labels.SortKey(r.cmd)}
	rt.mu.Lock()
	defer rt.mu.Unlock()
	if len(rt.unsent) < maxSteps { // a loop may repeat the command for ever
		rt.unsent = append(rt.unsent, command)
	}
}

// recordUnsent adds those commands to the trace. No goroutine runs.
func (rt *Runtime) recordUnsent() {
	rt.mu.Lock()
	all := rt.unsent
	rt.unsent = nil
	rt.mu.Unlock()
	slices.SortStableFunc(all, func(a, b unsent) int {
		return cmp.Or(cmp.Compare(a.at, b.at), a.process.Index-b.process.Index, cmp.Compare(a.sortKey, b.sortKey))
	})
	for _, u := range all {
		rt.Observer.RecordEarlier(u.at, u.process, trace.Event{Kind: trace.NotSent, Command: u.traceCommand(), Callers: &u.callers})
	}
}
