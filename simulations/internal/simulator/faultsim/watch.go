package faultsim

import (
	"fmt"
	"slices"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/clienthook"
)

// A WATCH lasts until EXEC or UNWATCH, or until its connection breaks. The later commands of that Tx are lost. Unless their
// context is done, they remain steps, because saved schedules count them.

// watch has the keys of one WATCH.
type watch struct {
	server *server
	keys   []string
	writes int // to these keys, at the time of WATCH
}

// recordWatch records which keys the process watches, after the command was executed.
func (r *roundTrip) recordWatch() {
	p := r.process
	switch r.cmd.Name() {
	case "watch":
		var keys []string
		for _, key := range r.cmd.Args()[1:] {
			keys = append(keys, fmt.Sprint(key))
		}
		p.watching, p.watches = true, append(p.watches, watch{r.server, keys, r.server.writes(keys)})
	case "unwatch":
		p.watching, p.watches = false, nil
	}
}

// recordWatchedWrites adds to the history of a process that a key has been written since its WATCH: its EXEC
// fails then, even if the key is as before again. Call it after every step.
func (rt *Runtime) recordWatchedWrites() {
	for _, p := range rt.Processes {
		if slices.ContainsFunc(p.watches, func(x watch) bool { return x.server.writes(x.keys) != x.writes }) {
			p.watches = nil
			p.AddToHistory(rt.Now(), "", "a watched key was written")
		}
	}
}

// BreakWatch is for a server that has closed all connections. A client opens a new one for its next command, but a
// transaction that has begun with WATCH cannot, and fails.
func (p *Process) BreakWatch() {
	if p.watching {
		p.network.brokenWatch = true
		p.watching, p.watches = false, nil
	}
}

// failWithoutReply returns the error of a command whose request or reply was lost. That breaks the connection of a Tx.
func (r *roundTrip) failWithoutReply() error {
	if p := r.process; r.conn.Break(ErrNoReply) {
		p.watching, p.watches, p.network.brokenWatch = false, nil, false
	}
	return clienthook.Fail(r.cmds, ErrNoReply)
}

// recordLost adds a request that does not arrive to the trace. On a broken connection, that is no new fault and excuses
// nothing, so the event is only shown, like a command that was not sent.
func (r *roundTrip) recordLost(command trace.Command) {
	p, event := r.process, trace.Event{Kind: trace.Lost, Command: command, Node: r.server.name, Callers: &r.callers}
	if r.conn.Broken {
		p.rt.Observer.RecordEarlier(p.rt.Now(), p, event)
		return
	}
	p.Record(event)
}
