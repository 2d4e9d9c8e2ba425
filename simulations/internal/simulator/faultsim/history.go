package faultsim

import (
	"crypto/sha1"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/faults"
)

// observation is something that a process has done or received. All of them together decide what it does
// next, because it sees nothing else, unless it shares memory with other processes.
type observation struct {
	at   time.Duration
	node string // name of the server that it came from; "" if there is only one, or none was involved
	what string
}

// AddToHistory adds an observation, if the runtime keeps histories.
func (p *Process) AddToHistory(at time.Duration, node, what string) {
	if p.rt.KeepHistory {
		p.history = append(p.history, observation{at, node, what})
	}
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
func (rt *Runtime) recordMessages(waiting []*Step) {
	for _, p := range rt.Processes {
		for i, n := range rt.servers {
			for _, message := range n.Heard(p.Clients[i])[p.messagesRead[i]:] {
				p.messagesRead[i]++
				hadStep := slices.ContainsFunc(waiting, func(s *Step) bool { return s.Process == p })
				p.AddToHistory(rt.Now(), n.name, fmt.Sprint(message, hadStep))
			}
		}
	}
}

// History is the history of a process and its pending steps, as text. Times are relative to now. For byServer, see
// historyByServer.
func (p *Process) History(byServer bool) string {
	rt := p.rt
	var text strings.Builder
	now := rt.Now()
	if p.plannedFault != faults.None {
		fmt.Fprintln(&text, "fault", p.plannedFault)
	}
	history := p.history
	if byServer {
		history = p.historyByServer()
	}
	writeObservations(&text, history, now)
	for _, step := range rt.PendingSteps() {
		if step.Process == p {
			fmt.Fprintln(&text, step.Point, step.FirstArg, step.token.server, step.Since-now)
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

// historyByServer is the history of a process that only counts the answers of its servers.
// Such a process asks all of them at once, and most interleavings differ only in which server
// answered first. So observations between two events that other processes can see are sorted by server. After
// the program has ended, a server counts only if a command to it is pending: the process has nothing else left.
func (p *Process) historyByServer() []observation {
	history := slices.Clone(p.history)
	if !p.InCall() && p.AwaitedReplies() == 0 {
		pending := map[string]bool{}
		for _, step := range p.SchedulableSteps() {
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
