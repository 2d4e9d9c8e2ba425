package oracle

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/model/trace"
)

// Trace is the record of the run. It ends with the event that broke a promise.
func (j *Judge) Trace() trace.Trace { return j.trace }

// NameScript replaces the SHA-1 of a script in the trace by its name, which became known later.
func (j *Judge) NameScript(sha, name string) {
	for i := range j.trace {
		if j.trace[i].Command.Script == sha {
			j.trace[i].Command.Script = name
		}
	}
}

// Record adds an event, caused by h or, if that is nil, by no process.
func (j *Judge) Record(h *Holder, e trace.Event) {
	if j.Broken() != nil {
		return
	}
	j.recordAt(j.clock(), h, e)
}

// RecordSubscription adds an event of h that happened at an earlier time, but after the last event.
func (j *Judge) RecordSubscription(at time.Duration, h *Holder, e trace.Event) {
	if j.Broken() == nil {
		j.recordAt(at, h, e)
	}
}

func (j *Judge) recordAt(at time.Duration, h *Holder, e trace.Event) {
	e.At, e.Actor = at, name(h)
	j.recordOwner(&e)
	for _, other := range j.holders {
		e.Doing = append(e.Doing, j.doing(other))
	}
	j.trace = append(j.trace, e)
}

// HasFailed reports whether the last event is that this call of h has failed.
func (j *Judge) HasFailed(h *Holder, call string) bool {
	last := j.last()
	return last.Kind == trace.Failed && last.Actor == h.Name && last.Call == call
}

// ShowPause records that h resumes after a pause, unless an event since then has shown that it was paused.
func (j *Judge) ShowPause(h *Holder, since time.Duration) {
	if j.last().At <= since {
		j.Record(h, trace.Event{Kind: trace.WentOn})
	}
}

// recordOwner adds to an event the current owner of the lock, and the processes that believe to own it.
func (j *Judge) recordOwner(e *trace.Event) {
	e.Owner, e.Ends, e.Believe = name(j.owner), j.LeaseEnd(), j.believers()
	e.Nodes = make([]trace.Lease, len(j.nodes))
	for i, n := range j.nodes {
		if n.owner != nil {
			e.Nodes[i] = trace.Lease{Owner: n.owner.Name, Ends: n.key.expires}
		}
	}
}

func (j *Judge) believers() (names string) {
	for _, h := range j.holders {
		if h.Believes && !h.Dead {
			names += h.Name
		}
	}
	return names
}

func (j *Judge) doing(h *Holder) trace.Doing {
	switch {
	case h.Dead:
	case h.Stopped, j.Driver.Hesitates(h):
		return trace.Standing
	case h.Inside:
		return trace.Working
	}
	return trace.Nothing
}

// name is the name of a process; "" if it is nil.
func name(h *Holder) string {
	if h == nil {
		return ""
	}
	return h.Name
}

// Sends records that h sends a command. Call what it returns when the reply has arrived: unless Redis
// delayed the reply, or something else happened meanwhile, sending is no event of its own.
func (j *Judge) Sends(h *Holder, e trace.Event) (answered func()) {
	at, sent := len(j.trace), j.clock()
	j.Record(h, e)
	return func() {
		if delayed := j.clock()-sent > j.slack || len(j.trace) > at+1; delayed {
			j.Observe(nil) // what has happened meanwhile was not caused by the command
		} else {
			j.trace = j.trace[:at]
		}
	}
}

// last is the last event that a promise can judge. It is one outside the trace if there is none, or if the run has
// ended.
func (j *Judge) last() *trace.Event {
	if i := j.lastIndex(); i >= 0 && j.Broken() == nil {
		return &j.trace[i]
	}
	return &trace.Event{}
}

// lastIndex finds the event of last. Those after it only explain why a process receives a message, or misses it.
func (j *Judge) lastIndex() int {
	i := len(j.trace) - 1
	for i >= 0 && slices.Contains([]trace.Kind{trace.Subscribed, trace.Unsubscribed, trace.Published}, j.trace[i].Kind) {
		i--
	}
	return i
}

// The following find an event that the last one conflicts with. Events are counted from 1; 0: there is
// none.

// ownerSince finds the event with which h last became the owner; nil: with which the lock became free.
func (j *Judge) ownerSince(h *Holder) int {
	owner := name(h)
	for i := len(j.trace); i > 0; i-- {
		if j.trace[i-1].Owner == owner && (i == 1 || j.trace[i-2].Owner != owner) {
			return i
		}
	}
	return 0
}

// firstEventFrom finds the first event of h at that time or later.
func (j *Judge) firstEventFrom(h *Holder, at time.Duration) int {
	return 1 + slices.IndexFunc(j.trace, func(e trace.Event) bool { return e.Actor == h.Name && e.At >= at })
}

// lastWrite finds the last accepted write before the last event.
func (j *Judge) lastWrite() int {
	for i := len(j.trace) - 1; i > 0; i-- {
		if j.trace[i-1].Kind == trace.Accepted {
			return i
		}
	}
	return 0
}
