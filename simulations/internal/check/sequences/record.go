package sequences

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
)

// The methods of run in this file need its mutex.

// log has the events of a run, for all names. A timeline is about one name.
type log struct {
	entries []entry
	tokens  map[string]string // their labels: "A's"
}

type entry struct {
	trace.Event
	only   *lockName // the event is in the timeline of this name only; nil: in all
	states [2]state  // of each name, after the event

	timeout time.Duration // of a delayed release: see insertTimeout
}

type state struct {
	trace.Lease
	working [3]bool // for each process
}

// observe compares the keys with the last observation. by has sent a command since; nil: no process has.
func (r *run) observe(by *process) {
	r.observeContexts()
	for _, n := range r.names {
		if len(n.callers) > 0 {
			r.observeKey(n, by)
		}
	}
}

// observeContexts records each holder whose Context has ended.
func (r *run) observeContexts() {
	for _, o := range r.all {
		if o.context == nil || o.until.IsZero() || o.relies() {
			continue
		}
		o.until = time.Time{}
		told := r.record(o.name, trace.Event{Kind: trace.Told, Actor: o.process.name})
		early := o.name.owner == o && time.Until(o.name.ends) > o.lease/2
		if o.undisturbed && (early && o.process.script != reloaded || o.renews && o.process.script == missing) {
			o.toldFalsely = told
		}
	}
}

func (r *run) observeKey(n *lockName, by *process) {
	if r.server.Exists(n.key) {
		n.owner, n.ends = cmp.Or(n.owner, n.callers[by]), time.Time{}
		if ttl := r.server.TTL(n.key); ttl > 0 {
			n.ends = time.Now().Add(ttl)
		}
		return
	}
	owner := n.owner
	n.owner = nil
	caller := slices.IndexFunc(r.all, func(o *lockObject) bool { return o.inCall && o.process == by })
	switch {
	case owner == nil:
	case by == nil:
		nth := r.record(n, trace.Event{Kind: trace.LeaseEnded})
		r.log.entries[nth-1].At = max(r.log.entries[nth-2].At, min(n.ends.Sub(r.began), time.Since(r.began)))
	case caller >= 0 && r.all[caller] != owner:
		owner.removedBy, owner.removedAt = r.all[caller], len(r.log.entries)+1
	}
}

// record adds an event, and returns its number, counted from 1.
func (r *run) record(only *lockName, e trace.Event) int {
	e.At = time.Since(r.began)
	added := entry{Event: e, only: only}
	for _, n := range r.names {
		if n.owner != nil {
			added.states[n.index].Owner = n.owner.process.name
		}
		if n.owner != nil && !n.ends.IsZero() {
			added.states[n.index].Ends = n.ends.Sub(r.began)
		}
	}
	for _, o := range r.all {
		if o.relies() {
			added.states[o.name.index].working[slices.Index(r.processes, o.process)] = true
		}
	}
	r.log.entries = append(r.log.entries, added)
	return len(r.log.entries)
}

// recordResult records a call that has failed. A success follows as Entered, or needs no event.
func (r *run) recordResult(o *lockObject, m method, got result) {
	e := trace.Event{Kind: trace.Failed, Actor: o.process.name, Call: o.label + "." + m.String()}
	switch {
	case got.ok:
		return
	case got.err == nil:
		e.Kind, e.Command.Reply.Text = trace.Stepped, "false"
	case errors.Is(got.err, faultsim.ErrNoReply):
		e.Error = trace.NoReply
	case errors.Is(got.err, context.DeadlineExceeded):
		e.Error = trace.GaveUp
	default:
		e.Error, _, _ = strings.Cut(got.err.Error(), "\n")
		for value, label := range r.log.tokens {
			e.Error = strings.ReplaceAll(e.Error, value, label)
		}
	}
	r.record(nil, e)
}

// recordCommands records a command, a pipeline or a transaction.
func (r *run) recordCommands(p *process, kind trace.Kind, cmds []redis.Cmder, err error, callers *[32]uintptr) {
	var commands []trace.Command
	for _, cmd := range cmds {
		c := r.describe(p, cmd)
		if len(cmds) > 1 {
			err = cmd.Err()
		}
		if kind == trace.Carried {
			c.Reply = faultsim.TraceReply(cmd, err)
			c.Reply.Text = r.log.label(c.Reply.Text)
			c.Reply.Message = faultsim.LabelWords(c.Reply.Message, r.log.label)
		}
		commands = append(commands, c)
	}
	only := r.backgroundOf(p, commands)
	if last := len(commands) - 1; last > 0 && commands[last].Name == "exec" {
		commands[last].Transaction = commands[1:last]
		commands = commands[last:]
	}
	for _, c := range commands {
		r.record(only, trace.Event{Kind: kind, Actor: p.name, Command: c, Callers: callers})
	}
}

// backgroundOf returns the name for which a process sends commands outside of a call; nil: there is none.
func (r *run) backgroundOf(p *process, commands []trace.Command) *lockName {
	for _, n := range r.names {
		inCall := slices.ContainsFunc(r.all, func(o *lockObject) bool { return o.inCall && o.process == p && o.name == n })
		named := slices.ContainsFunc(commands, func(c trace.Command) bool { return slices.Contains(c.Args, n.key) })
		if named && !inCall {
			return n
		}
	}
	return nil
}

// describe returns a command without its reply. A token belongs to the process that sends it first.
func (r *run) describe(p *process, cmd redis.Cmder) trace.Command {
	c := trace.Command{Name: cmd.Name()}
	for i, arg := range cmd.Args()[1:] {
		value := faultsim.ArgText(arg)
		isKey := slices.ContainsFunc(r.names, func(n *lockName) bool { return strings.Contains(value, n.text) })
		if i > 0 && !isKey && trace.MayBeToken(value) && r.log.tokens[value] == "" {
			r.log.tokens[value] = p.name + "'s"
		}
		c.Args = append(c.Args, value)
	}
	if c.Name == "evalsha" && len(c.Args) > 0 {
		c.Script = c.Args[0]
	}
	if strings.HasPrefix(c.Name, "eval") && len(c.Args) > 0 {
		c.Code = c.Args[0]
	}
	return c
}

// label replaces a token by the name of its owner, also at the end of a key.
func (l *log) label(value string) string {
	for _, at := range []int{0, strings.LastIndexByte(value, ':') + 1} {
		if label, known := l.tokens[value[at:]]; known {
			return value[:at] + label
		}
	}
	return value
}

// timeline returns the trace that shows a violation, and how much of its time comes from insertTimeout.
func (l *log) timeline(v violation) (tr trace.Trace, inserted time.Duration) {
	n, against, timeouts := v.object.name, 0, map[int]time.Duration{}
	for i, entry := range l.entries[:max(v.event, v.overlap)] {
		if entry.only != nil && entry.only != n {
			continue
		}
		e := l.event(entry, n)
		if v.promise == oracle.NoOrphan && e.Actor != v.object.process.name {
			e.Source = "" // the lines of the witness explain nothing
		}
		if i+1 == v.against {
			against = len(tr) + 1
		}
		if i+1 == v.event && v.conflict != "" {
			e.SetConflict(trace.Conflict{Kind: v.conflict, Process: v.object.process.name}, against)
		}
		if i+1 == v.overlap {
			e.SetConflict(trace.Conflict{Kind: trace.Overlap, Process: v.object.process.name}, against)
		}
		if entry.timeout > 0 {
			timeouts[len(tr)] = entry.timeout
		}
		tr = append(tr, e)
	}
	for _, i := range slices.Sorted(maps.Keys(timeouts)) {
		inserted += insertTimeout(tr[i:], timeouts[i])
	}
	faultsim.NameScripts(tr)
	return tr, inserted
}

// event returns an entry with the state of one name, and without what differs from run to run.
func (l *log) event(entry entry, n *lockName) trace.Event {
	e, after := entry.Event, entry.states[n.index]
	e.Owner, e.Ends, e.Command = after.Owner, after.Ends, l.labelled(e.Command)
	e.Doing = make([]trace.Doing, len(after.working))
	for i, working := range after.working {
		if working {
			e.Doing[i] = trace.Working
			e.Believe += string(rune('A' + i))
		}
	}
	if e.Callers != nil {
		e.Source = bubble.LockLine(e.Callers[:])
	}
	return e
}

func (l *log) labelled(c trace.Command) trace.Command {
	c.Args, c.Transaction = slices.Clone(c.Args), slices.Clone(c.Transaction)
	for i, arg := range c.Args {
		c.Args[i] = l.label(arg)
	}
	for i, inner := range c.Transaction {
		c.Transaction[i] = l.labelled(inner)
	}
	return c
}
