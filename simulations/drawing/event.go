package drawing

import (
	"cmp"

	"redislocklab/simulations/internal/meaning"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/translate"
)

// Words describes an event as a timeline does: "GET -> A's token". It is in the language of the output, like Action.
func Words(e trace.Event) string {
	text := symbol(e) + Action(e)
	if result := explainedResult(e); result != "" {
		return text + " -> " + plain(result)
	}
	return text
}

// Deed is the Action after the symbol that Lanes draws before it: "| working".
//
// Deprecated: use Action.
func Deed(e trace.Event) string { return symbol(e) + Action(e) }

// Action describes an event without its result: "GET". It is empty if the note beside the lanes says
// everything.
func Action(e trace.Event) string { return rawAction(explained(e)) }

func rawAction(e trace.Event) string { return translate.Text(action(e)) }

// explained returns the event with the meaning of its reply, if that is known.
func explained(e trace.Event) trace.Event {
	e, _ = meaning.Explain(e)
	return e
}

func action(e trace.Event) string {
	switch e.Kind {
	case trace.Carried, trace.Sent, trace.Lost, trace.Delayed, trace.Subscribed, trace.Published:
		if e.Node != "" {
			return plain(command(e.Command)) + " @" + e.Node
		}
		return plain(command(e.Command))
	case trace.Stepped:
		return e.Call
	case trace.KeyExpired:
		return e.Call + " expires"
	case trace.Failed:
		return e.Call + ": " + e.Error
	case trace.Busy:
		return "(still in " + e.Call + ")"
	case trace.Accepted, trace.Refused:
		return write(e) + " " + string(e.Kind)
	case trace.Stopped:
		if e.Command.Name != "" {
			return "paused before " + command(e.Command)
		}
	case trace.StillSends:
		return "sends " + command(e.Command)
	case trace.Detached:
		return "the replica" + of(e.Node) + " receives nothing more"
	case trace.FailedOver, trace.NodeCrashed, trace.NodeRestarts:
		return cmp.Or(e.Call, node(e.Node)+" "+actions[e.Kind]) // in an application, Call says what a failover loses
	case trace.ClockJumped:
		return "the clock of " + node(e.Node) + " jumps by " + trace.Seconds(e.Jump)
	}
	return actions[e.Kind]
}

// actions are those that need no details, or none but the server.
var actions = map[trace.Kind]string{
	trace.Entered:      "working",
	trace.ReplyLost:    "reply lost",
	trace.Resent:       "reply lost, resent",
	trace.ArrivedLate:  "late request arrives",
	trace.TimedOut:     "read timeout",
	trace.ReplyDelayed: "reply delayed",
	trace.ReplyArrived: "reply arrives",
	trace.Unsubscribed: "subscription closed",
	trace.Told:         "told: lock lost",
	trace.Stopped:      "paused",
	trace.WentOn:       "resumes",
	trace.Crashed:      "crashes",
	trace.CutOff:       "cut off from Redis",
	trace.Healed:       "reaches Redis again",
	trace.FailedOver:   "fails over to its replica",
	trace.NodeCrashed:  "crashes",
	trace.NodeRestarts: "restarts empty",
}

// symbol is drawn before the action in a lane: that of a process that works, or waits.
func symbol(e trace.Event) string {
	switch e.Kind {
	case trace.Entered:
		return symbols[trace.Working] + " "
	case trace.ReplyLost, trace.TimedOut, trace.ReplyDelayed, trace.ReplyArrived, trace.Resent, trace.Stopped, trace.WentOn:
		return symbols[trace.Standing] + " "
	}
	return ""
}

// result is what came back for a command.
func result(e trace.Event) string {
	switch e.Kind {
	case trace.Carried, trace.Published, trace.Stepped:
		return reply(e.Command)
	case trace.Lost:
		return cmp.Or(e.Command.Reply.Text, "lost")
	case trace.Delayed:
		return translate.Text("delayed")
	case trace.Subscribed:
		return translate.Text(e.Command.Reply.Text)
	case trace.Sent:
		return translate.Text("waits")
	}
	return ""
}

// note is what a timeline has beside an event.
func note(e trace.Event) string {
	switch {
	case e.Conflict.Kind != "":
		return "<- " + translate.Text(e.Conflict.String())
	case e.Kind == trace.LeaseEnded:
		return translate.Text("lease ends")
	}
	return ""
}

func write(e trace.Event) string {
	if e.Fence == "" {
		return "write"
	}
	return "write with " + e.Fence
}

func node(name string) string {
	if name == "" {
		return "Redis"
	}
	return "node " + name
}

func of(name string) string {
	if name == "" {
		return ""
	}
	return " of " + node(name)
}
