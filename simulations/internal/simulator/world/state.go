package world

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/simulator/oracle"
)

// View is what a caller of Steps sees between two steps.
type View struct {
	Now      time.Duration
	Actors   []ProcessView
	Owner    *ProcessView  // one of Actors; nil: the lock is free
	LeaseEnd time.Duration // when the owner loses the lock; 0: never

	LateRequests int // that their clients have given up, and that Redis has not executed yet
}

// ProcessView is a process in a View.
type ProcessView struct {
	oracle.Holder
	Began   bool     // it has taken a step
	Calls   bool     // its program runs
	Exposed bool     // a command of another process may affect it at once: it waits in Redis, or watches keys
	Piped   bool     // it has sent its next command already, in a pipeline: no fault can come before it
	Late    bool     // one of its requests is late
	Awaits  int      // replies that are slow, or whose loss the client has not noticed yet
	Steps   []string // that it can take: commands in order of arrival, then Write
}

// Write is the name of a step that writes to the protected resource.
const Write = "write"

// Ended reports whether its program has ended.
func (s ProcessView) Ended() bool {
	return !s.Calls && !s.Dead && !s.Stopped && len(s.Steps) == 0 && s.Awaits == 0
}

// View is the current state of the world.
func (s *Steps) View() View {
	v := View{Now: s.now(), Actors: make([]ProcessView, 0, len(s.actors)), LeaseEnd: s.oracle.LeaseEnd()}
	v.LateRequests = s.runtime.LateRequests()
	for _, a := range s.actors {
		v.Actors = append(v.Actors, a.view())
	}
	for i, a := range s.actors {
		if &a.holder == s.oracle.Owner() {
			v.Owner = &v.Actors[i]
		}
	}
	return v
}

func (a *Actor) view() ProcessView {
	seen := ProcessView{Holder: a.holder, Began: a.process.Began(), Calls: a.process.InCall(), Exposed: a.process.Exposed(), Piped: a.process.Pipelining()}
	seen.Awaits, seen.Late = a.process.AwaitedReplies(), a.process.HasLateRequest()
	for _, step := range a.process.SchedulableSteps() {
		seen.Steps = append(seen.Steps, step.Point)
	}
	if !seen.Began { // its first command may go to any server
		seen.Steps = slices.Repeat(seen.Steps, len(a.process.Clients))
	}
	return seen
}

// State is everything that decides how a run can continue, as text: if two worlds have the same State, the
// same steps have the same effects in both. A process is represented by its history, because what it does next
// depends on what it has sent and received, and how long ago.
type State struct {
	Shared string   // what the servers hold, the late requests, and what the oracle knows of the lock
	Known  []string // for each process, what only it can know; "" if it has not begun or has crashed
}

// State is the current state. forgets also omits the histories of processes whose program has ended. That is
// wrong if such a process has left something behind that sends a command later: the caller has to notice.
func (s *Steps) State(forgets bool) (state State) {
	mask := s.maskTokens()
	var writers []*oracle.Holder // processes that may still write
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
	state.Shared = s.oracle.State(writers)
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
