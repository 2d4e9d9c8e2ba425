package world

import (
	"crypto/sha1"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

// observation is something that a process has done or received. All of them together decide what it does
// next, because the code of a lock sees nothing else.
type observation struct {
	at   time.Duration
	node string // name of the server that it came from; "" if there is only one, or none was involved
	what string
}

func (a *Actor) addToHistory(at time.Duration, node, what string) {
	a.history = append(a.history, observation{at, node, what})
}

// commandWithReply is a command for the history. EVAL becomes EVALSHA: the difference is only whether another
// process has sent the script before.
func commandWithReply(cmd redis.Cmder) string {
	script, text := firstArg(cmd), cmd.String()
	if cmd.Name() != "eval" {
		return text
	}
	return fmt.Sprintf("evalsha %x%s", sha1.Sum([]byte(script)), strings.TrimPrefix(text, "eval "+script))
}

// recordMessages adds new messages of subscriptions to the histories, even if no goroutine has received them
// yet. waiting are the steps that were pending before: a message has not caused them, and the history says so.
func (w *World) recordMessages(waiting []*step) {
	for _, a := range w.actors {
		for i, n := range w.Redis {
			for _, message := range n.Heard(a.clients[i])[a.messagesRead[i]:] {
				a.messagesRead[i]++
				hadStep := slices.ContainsFunc(waiting, func(s *step) bool { return s.actor == a })
				a.addToHistory(w.now(), n.name, fmt.Sprint(message, hadStep))
			}
		}
	}
}

// watch has the keys of one WATCH.
type watch struct {
	server *Node
	keys   []string
	writes int // to these keys, at the time of WATCH
}

// recordWatchedWrites adds to the history of a process that a key has been written since its WATCH: its EXEC
// fails then, even if the key is as before again. Call it after every step.
func (s *Steps) recordWatchedWrites() {
	for _, a := range s.actors {
		if slices.ContainsFunc(a.watches, func(w watch) bool { return w.server.writes(w.keys) != w.writes }) {
			a.watches = nil
			a.addToHistory(s.now(), "", "a watched key was written")
		}
	}
}

// historyOf is the history of a process and its pending steps, as text. Times are relative to now.
func (w *World) historyOf(a *Actor) string {
	var text strings.Builder
	now := w.now()
	if a.holder.Waits {
		fmt.Fprintln(&text, "waits", a.holder.BudgetEnd-now)
	}
	if a.plannedFault != NoFault {
		fmt.Fprintln(&text, "fault", a.plannedFault)
	}
	history := a.history
	if w.Counts {
		history = a.historyByServer()
	}
	writeObservations(&text, history, now)
	for _, step := range w.pendingSteps() {
		if step.actor == a {
			fmt.Fprintln(&text, step.point, step.firstArg, step.token.server, step.since-now)
		}
	}
	return text.String()
}

// writeObservations writes a line for each observation. It avoids package fmt: a process that polls has hundreds of
// observations, and they are written after every step.
func writeObservations(text *strings.Builder, history []observation, now time.Duration) {
	var age [20]byte
	size := 0
	for _, o := range history {
		size += len(age) + len(o.node) + len(o.what)
	}
	text.Grow(size)
	for _, o := range history {
		text.Write(strconv.AppendInt(age[:0], int64(now-o.at), 10))
		for _, part := range [...]string{" ", o.node, " ", o.what, "\n"} {
			text.WriteString(part)
		}
	}
}

// historyByServer is the history of a process whose lock only counts the answers of its servers (see
// locks.Subject). Such a lock asks all of them at once, and most interleavings differ only in which server
// answered first. So observations between two events that other processes can see are sorted by server. After
// the program has ended, a server counts only if a command to it is pending: the process has nothing else left.
func (a *Actor) historyByServer() []observation {
	history := slices.Clone(a.history)
	if !a.inCall() {
		pending := map[string]bool{}
		for _, step := range a.world.schedulableSteps(a) {
			pending[step.token.server] = true
		}
		history = slices.DeleteFunc(history, func(o observation) bool { return !pending[o.node] })
	}
	for rest := history; len(rest) > 0; {
		next := slices.IndexFunc(rest, func(o observation) bool { return o.node == "" })
		if next < 0 {
			next = len(rest)
		}
		slices.SortStableFunc(rest[:next], func(o, other observation) int { return strings.Compare(o.node, other.node) })
		rest = rest[min(next+1, len(rest)):]
	}
	return history
}
