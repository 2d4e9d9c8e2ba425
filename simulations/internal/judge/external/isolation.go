package external

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/locks"
)

// A process serves many runs, because starting one takes much longer than a run. But a program may keep state from one
// run to the next, such as an open circuit breaker, or a lock object with a destructor.

// reuse says which processes serve another run.
type reuse int

const (
	reuseAll              reuse = iota
	reuseAfterFewFailures       // fewer than may open a circuit breaker
	reuseClean
	reuseNone
)

// isolation notices that the processes of a program keep state from earlier runs: in the same situation, a call sends
// commands in one run, and none in another.
type isolation struct {
	mu      sync.Mutex
	reuse   reuse
	sends   map[string]bool // by the situation of history.endCall
	differs bool

	tooManyFailures int // a process has stopped sending after so many; 0: unknown

	ownError atomic.Bool // see HadOwnError
}

func (i *isolation) compare(situation string, sent bool, failures int) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if situation == "" || i.reuse == reuseNone {
		return
	}
	if i.sends == nil {
		i.sends = map[string]bool{}
	}
	if before, known := i.sends[situation]; known && before != sent {
		if !i.differs && !sent && i.reuse == reuseAll {
			i.tooManyFailures = failures
		}
		i.differs = true
	}
	i.sends[situation] = sent
}

// allows reports whether a process with this history may serve another run.
func (i *isolation) allows(h *history) bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	switch i.reuse {
	case reuseAfterFewFailures:
		return 2*h.failuresInAllRuns() < i.tooManyFailures // the other half is for the next run
	case reuseClean:
		return h.isClean()
	}
	return i.reuse == reuseAll
}

func (i *isolation) countsFailures() bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.reuse == reuseAfterFewFailures
}

// finishRun ends the call that a run has left behind, and reports whether the process can serve another run. If failures
// shorten the life of a process, an empty server answers the commands of that call.
func (p *process) finishRun() (usable bool) {
	if p.history.hasOwnError() {
		p.isolation.ownError.Store(true)
	}
	if p.inCall.Load() && !p.inRealTime.Load() && p.isolation.countsFailures() {
		locks.WithRedis(func(connect func() redis.UniversalClient) {
			server := newUpstream(connect(), "")
			usable = p.finishCall(func(r *request) reply { return execute(context.Background(), server, r) })
		})
	} else {
		usable = p.finishCall(func(*request) reply {
			p.history.commandFailed()
			return runIsOver
		})
	}
	if usable && !p.isolation.allows(&p.history) {
		p.kill()
		return false
	}
	return usable
}

// KeepsState reports whether a run has depended on an earlier one. Then the results since the last call say nothing about
// the lock: repeat the runs after Isolate.
func (p *Program) KeepsState() bool {
	p.isolation.mu.Lock()
	defer p.isolation.mu.Unlock()
	return p.isolation.differs
}

// HadOwnError reports whether a call has returned an error that no failed command explains, since ForgetOwnError. That may
// be the normal result of the call, or state that KeepsState misses: a circuit breaker may let EVALSHA pass, and reject the
// EVAL that follows NOSCRIPT.
func (p *Program) HadOwnError() bool { return p.isolation.ownError.Load() }

// ForgetOwnError resets HadOwnError.
func (p *Program) ForgetOwnError() { p.isolation.ownError.Store(false) }

// Isolate ends the processes, and makes later runs slower and more independent. Each call goes one step further: a process
// is replaced after some failed commands, then after each run that has not ended in order, and then after every run. The last
// step needs KeepsState or HadOwnError. It warns of restarts only with keepsState, and returns false if it has changed nothing.
func (p *Program) Isolate(keepsState bool) bool {
	i := &p.isolation
	i.mu.Lock()
	failedDespiteCleanRuns := i.reuse == reuseClean && p.HadOwnError()
	stricter := i.reuse < reuseClean || i.differs || failedDespiteCleanRuns
	if stricter {
		i.reuse, i.differs, i.sends = i.reuse+1, false, nil
	}
	if i.reuse == reuseAfterFewFailures && i.tooManyFailures == 0 {
		i.reuse = reuseClean
	}
	if i.reuse >= reuseClean && keepsState {
		_ = childreport.Send(func(r *childreport.Report) { r.Restarts = true })
	}
	i.mu.Unlock()
	if stricter {
		p.Restart()
	}
	return stricter
}

// history is what a process has done in its current run, and what may remain of earlier ones.
type history struct {
	mu sync.Mutex

	earlierCalls string // of this run, with their results
	call         string // that has not returned; "": none
	commands     int    // of that call
	failures     int    // of those commands
	holds        bool   // the lock
	ownError     bool   // a call of this run has returned an error, although none of its commands has failed

	name, previousName string   // of the lock in this run, and in the one before
	creationCommands   []string // the names of the commands of the first call "new"
	unfinished         bool     // a run has ended in a call, or while the program held the lock
	allFailures        int      // of commands, in all runs
}

func (h *history) beginCall(call string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if name, isNew := strings.CutPrefix(call, "new "); isNew {
		h.unfinished = h.unfinished || h.holds || h.call != ""
		h.previousName, h.name, h.earlierCalls, h.holds, h.ownError = h.name, name, "", false, false
	}
	h.call, h.commands, h.failures = call, 0, 0
}

// endCall records a result. It returns everything in this run that has led to the call, and whether the program has sent its
// commands: at least one, and "try" has not given up by itself. situation is "" for a call that cannot be compared with
// those of other runs.
func (h *history) endCall(result string, realTime bool) (situation string, sent bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	words := strings.Fields(h.call)
	h.call = ""
	outcome, _, _ := strings.Cut(result, " ")
	switch words[0] {
	case "try", "lock":
		h.holds = h.holds || outcome == "true"
	case "unlock":
		h.holds = h.holds && strings.HasPrefix(outcome, "error")
	default:
		return "", false
	}
	ownError := strings.HasPrefix(outcome, "error") && h.failures == 0
	h.ownError = h.ownError || ownError
	call := strings.Join(words[:min(2, len(words))], " ") // without the time limit of a wait
	if !realTime || h.earlierCalls == "" {                // in real time, later calls also depend on clocks and watchdogs
		situation = h.earlierCalls + call
	}
	h.earlierCalls += fmt.Sprintln(call, h.commands, h.failures, outcome)
	gaveUp := ownError && words[0] == "try" // other calls may report a lost lock or a timeout as an error
	return situation, h.commands > 0 && !gaveUp
}

// admit counts a request, unless it is left over: the destructor of the previous lock sends it while "new" replaces that
// lock. It is recognized by a command that the first "new" of the process has not sent.
func (h *history) admit(r *request) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.commands++
	if !strings.HasPrefix(h.call, "new ") {
		return true
	}
	for _, command := range r.commands {
		name := strings.ToLower(command[0])
		switch {
		case slices.Contains(h.creationCommands, name):
		case h.previousName == "":
			h.creationCommands = append(h.creationCommands, name)
		case r.concerns(h.previousName):
			h.allFailures++
			return false
		}
	}
	return true
}

func (h *history) commandFailed() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.failures++
	h.allFailures++
}

func (h *history) failuresInAllRuns() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.allFailures
}

func (h *history) hasOwnError() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.ownError
}

func (h *history) commandsOfCall() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.commands
}

// isClean reports whether all runs have ended in order: without a failed command, an unfinished call, or a lock that is held.
func (h *history) isClean() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.allFailures == 0 && !h.unfinished && !h.holds && h.call == ""
}
