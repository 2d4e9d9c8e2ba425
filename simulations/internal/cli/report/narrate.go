package report

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/picture"
)

// narration collects the status line's sentences, because the pictures' labels are too short to be read as prose. Most
// sentences occur in many runs, so the page stores each one only once.
type narration struct{ sentences []string }

// add describes a step and returns the index of its sentence.
func (n *narration) add(row picture.Row) int {
	sentence := i18n.Sprintf("At %s, %s.", row.Clock(), clause(row.Step))
	if i := slices.Index(n.sentences, sentence); i >= 0 {
		return i
	}
	n.sentences = append(n.sentences, sentence)
	return len(n.sentences) - 1
}

// narrateViolation says how the run's last step breaks a promise. It returns "" if the run breaks none.
func narrateViolation(r Run) string {
	if r.Violation.Text == "" {
		return ""
	}
	return i18n.Sprintf("This breaks a promise: %s.", r.Violation.Text)
}

// plainEvents describes the events that need no details. %s is the process.
var plainEvents = map[trace.Kind]string{
	trace.Entered:      i18n.Mark("%s enters the critical section"),
	trace.StillWorks:   i18n.Mark("%s is still in the critical section"),
	trace.WentOn:       i18n.Mark("%s resumes after its pause"),
	trace.Crashed:      i18n.Mark("process %s crashes"),
	trace.Told:         i18n.Mark("%s learns that it has lost the lock"),
	trace.CutOff:       i18n.Mark("%s loses its connection to Redis"),
	trace.Healed:       i18n.Mark("%s can reach Redis again"),
	trace.Unsubscribed: i18n.Mark("%s closes its subscription"),
	trace.ReplyLost:    i18n.Mark("the reply to %s is lost"),
	trace.ReplyDelayed: i18n.Mark("the reply to %s is delayed"),
	trace.ReplyArrived: i18n.Mark("the delayed reply reaches %s"),
	trace.Resent:       i18n.Mark("the reply is lost, so %s's client sends the command again"),
	trace.ArrivedLate:  i18n.Mark("%s's delayed request arrives"),
	trace.TimedOut:     i18n.Mark("%s times out while waiting for a reply"),
	trace.Accepted:     i18n.Mark("the resource accepts %s's write"),
	trace.Refused:      i18n.Mark("the resource rejects %s's write"),
}

// clause says what happens in a step, without a capital letter or a full stop.
func clause(s drawing.Step) string {
	switch {
	case s.Repeated > 0:
		return i18n.Sprintf("the previous step repeats %d more times", s.Repeated)
	case s.Group.Times > 0:
		return i18n.Sprintf("the previous %d steps repeat %d more times", s.Group.Steps, s.Group.Times)
	case plainEvents[s.Kind] != "":
		return fmt.Sprintf(i18n.Lookup(plainEvents[s.Kind]), s.Actor)
	}
	switch s.Kind {
	case trace.LeaseEnded:
		if s.Node != "" {
			return i18n.Sprintf("the lease on node %s expires", s.Node)
		}
		return i18n.Text("the lock's lease expires")
	case trace.StillFree:
		return i18n.Text("a process is still waiting")
	case trace.Stopped:
		if s.Lasts > 0 {
			return i18n.Sprintf("process %s is paused for %s", s.Actor, trace.Seconds(s.Lasts))
		}
		if s.Command.Name != "" {
			return i18n.Sprintf("%s is paused just before it sends %s", s.Actor, drawing.Action(trace.Event{Kind: trace.Sent, Command: s.Command}))
		}
		return i18n.Sprintf("process %s is paused", s.Actor)
	case trace.Busy:
		return i18n.Sprintf("%s's call to %s has not returned yet", s.Actor, s.Call)
	case trace.Failed:
		return i18n.Sprintf("%s gets the error “%s”", s.Actor, s.Action)
	case trace.StillSends:
		return i18n.Sprintf("%s has finished but still %s", s.Actor, s.Action)
	case trace.NotSent:
		return i18n.Sprintf("%s does not send %s because its context is done", s.Actor, s.Action)
	case trace.Sent:
		return i18n.Sprintf("%s and waits for the reply", request(s))
	case trace.Lost:
		return i18n.Sprintf("%s but gets no reply", request(s))
	case trace.Delayed:
		return i18n.Sprintf("%s, but the request is delayed", request(s))
	case trace.Carried, trace.Subscribed, trace.Published, trace.Stepped:
		if s.Result == "" {
			return request(s)
		}
		return i18n.Sprintf("%s, and the result is “%s”", request(s), s.Result)
	}
	return s.Action // what happens to a server or a key is a clause already: "node 1 crashes"
}

// request says what a process asks of Redis or of another system.
func request(s drawing.Step) string {
	switch {
	case s.Kind == trace.Stepped || s.Command.Name == "":
		return i18n.Sprintf("%s takes the step “%s”", s.Actor, s.Action)
	case s.Kind == trace.Published: // it is part of the previous command, so no other step can come in between
		return i18n.Sprintf("%s's script also publishes a message (%s)", s.Actor, strings.TrimSuffix(s.Action, " @"+s.Node))
	case s.Delay > 0:
		return i18n.Sprintf("%s receives %s, which %s sent at %s",
			strings.TrimSpace("Redis "+s.Node), strings.TrimSuffix(s.Action, " @"+s.Node), s.Actor, trace.Seconds(s.At-s.Delay))
	case s.Node != "":
		return i18n.Sprintf("%s sends %s to node %s", s.Actor, strings.TrimSuffix(s.Action, " @"+s.Node), s.Node)
	}
	return i18n.Sprintf("%s sends %s to Redis", s.Actor, s.Action)
}
