package external

import (
	"fmt"
	"slices"
	"strings"
	"sync"
)

// A process serves many runs, because starting one takes much longer than a run. But a program may keep state from one
// run to the next, such as an open circuit breaker, or a lock object with a destructor.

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
