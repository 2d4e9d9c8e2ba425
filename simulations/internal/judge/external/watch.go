package external

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/judge/intercept"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/support/i18n"
)

// The limits of a program. The time in which the lab holds back a command does not count.
const (
	startPatience = 30 * time.Second // for its first command or result: it may have to compile first
	callPatience  = 10 * time.Second // for each later one
	longestCall   = 30 * time.Second // in addition to the time limit of a wait
	maxCommands   = 5000             // of a call that does not wait for the lock

	// Java gets so many times as long. It loads classes on their first use, which takes many seconds on a busy machine.
	javaSlowness = 6

	watchInterval = time.Second / 4
)

// watch reports a program that does not go on, or does not return from a call. Until the process is killed, it counts as
// progress of the judge that there is a time limit.
func (p *process) watch() {
	w := watcher{slowness: p.slowness}
	for range time.Tick(watchInterval) {
		if p.isKilled() {
			return
		}
		intercept.Heart.Add(1)
		p.clock.tick()
		if reason := w.check(p.look()); reason != "" {
			p.fail(reason)
			return
		}
	}
}

// sight is what the watch sees of a process.
type sight struct {
	call     *string // with its arguments; nil: the process is between two calls
	progress int64
	commands int  // of the call
	heldBack bool // the lab executes a command
	blocked  bool // Redis may block a command
}

func (p *process) look() sight {
	s := sight{progress: p.progress.Load(), commands: p.history.commandsOfCall()}
	if p.inCall.Load() {
		s.call = p.call.Load()
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for r := range p.pending {
		if slices.ContainsFunc(r.commands, func(command []string) bool { return faultsim.WaitsForData(strings.ToLower(command[0])) }) {
			s.blocked = true
		} else {
			s.heldBack = true
		}
	}
	return s
}

// watcher measures time by counting looks, because a laptop may sleep.
type watcher struct {
	slowness time.Duration // see slownessOf

	last   sight
	silent time.Duration // since the last progress
	inCall time.Duration
}

// check returns why the program cannot go on; "": it can.
func (w *watcher) check(now sight) (reason string) {
	w.silent += watchInterval
	if now.progress != w.last.progress || now.heldBack || now.blocked {
		w.silent = 0
	}
	if now.call != w.last.call {
		w.silent, w.inCall = 0, 0
	} else if !now.heldBack && now.progress > 1 {
		w.inCall += watchInterval
	}
	w.last = now
	if now.call == nil {
		return ""
	}
	name, _, _ := strings.Cut(*now.call, " ")
	patience, limit := w.slowness*callPatience, w.slowness*longestCall+timeLimitOf(*now.call)
	if now.progress <= 1 {
		patience = w.slowness * startPatience
	}
	switch {
	case w.silent >= patience:
		return i18n.Sprintf("the program has not answered %q for %s", name, patience)
	case w.inCall >= limit:
		return i18n.Sprintf("the program has not returned from %q within %s", name, limit.Round(time.Second))
	case now.commands > maxCommands && name != "lock":
		return i18n.Sprintf("the program has not returned from %q after %d commands", name, maxCommands)
	}
	return ""
}

// timeLimitOf returns how long a call may wait for the lock.
func timeLimitOf(call string) time.Duration {
	var ttl, limit int64
	_, _ = fmt.Sscanf(call, "lock %d %d", &ttl, &limit)
	return time.Duration(limit) * time.Millisecond
}
