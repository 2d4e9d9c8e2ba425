package oracle

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/model/trace"
)

// Trace is the record of the run. It ends with the event that broke a promise.
func (o *Oracle) Trace() trace.Trace { return o.trace }

// NameScript replaces the SHA-1 of a script in the trace by its name, which became known later.
func (o *Oracle) NameScript(sha, name string) {
	for i := range o.trace {
		if o.trace[i].Command.Script == sha {
			o.trace[i].Command.Script = name
		}
	}
}

// Record adds an event, caused by h or, if that is nil, by no process.
func (o *Oracle) Record(h *Holder, e trace.Event) {
	if o.Broken() != nil {
		return
	}
	o.recordAt(o.clock(), h, e)
}

// RecordSubscription adds an event of h that happened at an earlier time, but after the last event.
func (o *Oracle) RecordSubscription(at time.Duration, h *Holder, e trace.Event) {
	if o.Broken() == nil {
		o.recordAt(at, h, e)
	}
}

func (o *Oracle) recordAt(at time.Duration, h *Holder, e trace.Event) {
	e.At, e.Actor = at, name(h)
	o.recordOwner(&e)
	for _, other := range o.holders {
		e.Doing = append(e.Doing, o.doing(other))
	}
	o.trace = append(o.trace, e)
}

// HasFailed reports whether the last event is that this call of h has failed.
func (o *Oracle) HasFailed(h *Holder, call string) bool {
	last := o.last()
	return last.Kind == trace.Failed && last.Actor == h.Name && last.Call == call
}

// ShowPause records that h resumes after a pause, unless an event since then has shown that it was paused.
func (o *Oracle) ShowPause(h *Holder, since time.Duration) {
	if o.last().At <= since {
		o.Record(h, trace.Event{Kind: trace.WentOn})
	}
}

// recordOwner adds to an event the current owner of the lock, and the processes that believe to own it.
func (o *Oracle) recordOwner(e *trace.Event) {
	e.Owner, e.Ends, e.Believe = name(o.owner), o.LeaseEnd(), o.believers()
	e.Nodes = make([]trace.Lease, len(o.nodes))
	for i, n := range o.nodes {
		if n.owner != nil {
			e.Nodes[i] = trace.Lease{Owner: n.owner.Name, Ends: n.key.expires}
		}
	}
}

func (o *Oracle) believers() (names string) {
	for _, h := range o.holders {
		if h.Believes && !h.Dead {
			names += h.Name
		}
	}
	return names
}

func (o *Oracle) doing(h *Holder) trace.Doing {
	switch {
	case h.Dead:
	case h.Stopped, o.Driver.Hesitates(h):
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
func (o *Oracle) Sends(h *Holder, e trace.Event) (answered func()) {
	at, sent := len(o.trace), o.clock()
	o.Record(h, e)
	return func() {
		if delayed := o.clock()-sent > o.slack || len(o.trace) > at+1; delayed {
			o.Observe(nil) // what has happened meanwhile was not caused by the command
		} else {
			o.trace = o.trace[:at]
		}
	}
}

// last is the last event that a promise can check. It is one outside the trace if there is none, or if the run has
// ended.
func (o *Oracle) last() *trace.Event {
	if i := o.lastIndex(); i >= 0 && o.Broken() == nil {
		return &o.trace[i]
	}
	return &trace.Event{}
}

// lastIndex finds the event of last. Those after it only explain why a process receives a message, or misses it.
func (o *Oracle) lastIndex() int {
	i := len(o.trace) - 1
	for i >= 0 && slices.Contains([]trace.Kind{trace.Subscribed, trace.Unsubscribed, trace.Published}, o.trace[i].Kind) {
		i--
	}
	return i
}

// The following find an event that the last one conflicts with. Events are counted from 1; 0: there is
// none.

// ownerSince finds the event with which h last became the owner; nil: with which the lock became free.
func (o *Oracle) ownerSince(h *Holder) int {
	owner := name(h)
	for i := len(o.trace); i > 0; i-- {
		if o.trace[i-1].Owner == owner && (i == 1 || o.trace[i-2].Owner != owner) {
			return i
		}
	}
	return 0
}

// firstEventFrom finds the first event of h at that time or later.
func (o *Oracle) firstEventFrom(h *Holder, at time.Duration) int {
	return 1 + slices.IndexFunc(o.trace, func(e trace.Event) bool { return e.Actor == h.Name && e.At >= at })
}

// lastWrite finds the last accepted write before the last event.
func (o *Oracle) lastWrite() int {
	for i := len(o.trace) - 1; i > 0; i-- {
		if o.trace[i-1].Kind == trace.Accepted {
			return i
		}
	}
	return 0
}
