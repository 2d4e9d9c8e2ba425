package world

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/judge"
)

// State is everything that decides how a run can continue, as text: if two worlds have the same State, the
// same steps have the same effects in both. A process is represented by its history, because what it does next
// depends on what it has sent and received, and how long ago.
type State struct {
	Shared string   // what the servers hold, the late requests, and what the judge knows of the lock
	Known  []string // for each process, what only it can know; "" if it has not begun or has crashed
}

// State is the current state. forgets also omits the histories of processes whose program has ended. That is
// wrong if such a process has left something behind that sends a command later: the caller has to notice.
func (s *Steps) State(forgets bool) (state State) {
	mask := s.maskTokens()
	var writers []*judge.Holder // processes that may still write
	for _, a := range s.actors {
		known := ""
		if a.process.Began() && !a.holder.Dead && !(forgets && a.view().Ended()) {
			known = mask(s.historyOf(a))
			if !a.wrote {
				writers = append(writers, &a.holder)
			}
		}
		state.Known = append(state.Known, known)
	}
	state.Shared = s.judge.State(writers)
	if late := s.runtime.DescribeLateRequests(); late != "" {
		state.Shared += mask(late)
	}
	for _, n := range s.Redis {
		keys := strings.Split(mask(n.Dump()), "\n")
		slices.Sort(keys) // by their masked names
		state.Shared += fmt.Sprintln("node", n.name) + strings.Join(keys, "\n")
	}
	return state
}

// historyOf is the history of a process, with the rest of its time limit.
func (w *World) historyOf(a *Actor) string {
	history := a.process.History(w.Counts)
	if a.holder.Waits {
		return fmt.Sprintln("waits", a.holder.BudgetEnd-w.now()) + history
	}
	return history
}
