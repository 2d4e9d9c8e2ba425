package drawing

import (
	"cmp"
	"slices"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// Words describes an event as a timeline does: "GET -> A's token". It is in the language of the output, like Action.
func Words(e trace.Event) string {
	text := symbol(e) + Action(e)
	if result := explainedResult(e); result != "" {
		return text + " -> " + plain(result)
	}
	return text
}

// Action describes an event without its result: "GET". It is empty if the note beside the lanes says
// everything.
func Action(e trace.Event) string { return action(explained(e)) }

// explained returns the event with the meaning of its reply, if that is known.
func explained(e trace.Event) trace.Event {
	e, _ = trace.Explain(e)
	return e
}

func action(e trace.Event) string {
	switch e.Kind {
	case trace.Carried, trace.Sent, trace.Subscribed, trace.Published, trace.NotSent:
		return commandOnNode(e)
	case trace.Stepped:
		return i18n.Lookup(e.Call)
	case trace.KeyExpired:
		return i18n.Sprintf("%s expires", e.Call)
	case trace.Failed:
		return failure(e)
	case trace.Busy:
		return i18n.Sprintf("(still in %s)", e.Call)
	case trace.Accepted, trace.Refused:
		return write(e)
	case trace.Stopped:
		if e.Call == trace.ContextCheck {
			return i18n.Sprintf("paused for %s after checking its context", trace.Seconds(e.Lasts))
		}
		if e.Call == trace.LateStart {
			return i18n.Sprintf("starts %s later", trace.Seconds(e.Lasts))
		}
		if e.Lasts > 0 {
			return i18n.Sprintf("paused for %s", trace.Seconds(e.Lasts))
		}
		if e.Command.Name != "" {
			return i18n.Sprintf("paused before %s", command(e.Command))
		}
	case trace.StillSends:
		return i18n.Sprintf("sends %s", command(e.Command))
	case trace.Detached:
		if e.Node == "" {
			return i18n.Text("the replica receives nothing more")
		}
		return i18n.Sprintf("the replica of %s receives nothing more", node(e.Node))
	case trace.FailedOver:
		return cmp.Or(e.Call, i18n.Sprintf("%s fails over to its replica", node(e.Node))) // in an application, Call says what a failover loses
	case trace.NodeCrashed:
		return i18n.Sprintf("%s crashes", node(e.Node))
	case trace.NodeRestarts:
		return i18n.Sprintf("%s restarts empty", node(e.Node))
	case trace.ClockJumped:
		return i18n.Sprintf("the clock of %s jumps by %s", node(e.Node), trace.Seconds(e.Jump))
	}
	ofFault := faults.EventOf(e.Kind)
	if ofFault.Result != "" && e.Command.Name == "" { // a call of another system than Redis
		return i18n.Lookup(e.Call)
	}
	if ofFault.Result != "" {
		return commandOnNode(e)
	}
	return i18n.Lookup(cmp.Or(ofFault.Words, actions[e.Kind]))
}

func commandOnNode(e trace.Event) string {
	if e.Node != "" {
		return plain(command(e.Command)) + " @" + e.Node
	}
	return plain(command(e.Command))
}

// actions are those that need no details. Package faults has the words for the events of a fault.
var actions = map[trace.Kind]string{
	trace.Entered:      i18n.Mark("working"),
	trace.StillWorks:   i18n.Mark("still working"),
	trace.Unsubscribed: i18n.Mark("subscription closed"),
	trace.Told:         i18n.Mark("told: lock lost"),
	trace.CutOff:       i18n.Mark("cut off from Redis"),
	trace.Healed:       i18n.Mark("reaches Redis again"),
	trace.KeyLost:      i18n.Mark("Redis loses the key"),
}

// symbol is drawn before the action in a lane: that of a process that works, or waits.
func symbol(e trace.Event) string {
	switch {
	case e.Kind == trace.Entered, e.Kind == trace.StillWorks:
		return symbols[trace.Working] + " "
	case faults.EventOf(e.Kind).Waits:
		return symbols[trace.Standing] + " "
	}
	return ""
}

// result is what came back for a command.
func result(e trace.Event) string {
	switch e.Kind {
	case trace.Carried, trace.Published, trace.Stepped:
		return reply(e.Command)
	case trace.Subscribed:
		return i18n.Lookup(e.Command.Reply.Text) // "delayed", or nothing
	case trace.Sent:
		return i18n.Text("waits")
	case trace.NotSent:
		return i18n.Text("not sent: its context has ended")
	}
	return i18n.Lookup(faults.EventOf(e.Kind).Result)
}

// rawResult is result for programs. They get "lost" for a lost request, which a reader would take to be about the lock.
func rawResult(e trace.Event) string {
	if e.Kind == trace.Lost {
		return cmp.Or(e.Command.Reply.Text, "lost")
	}
	return result(e)
}

func explainedResult(e trace.Event) string { return result(explained(e)) }

// note is what a timeline has beside an event.
func note(e trace.Event) string {
	switch {
	case e.Conflict.Kind != "":
		return "<- " + e.Conflict.String()
	case e.Kind == trace.LeaseEnded:
		return i18n.Text("lease expires")
	}
	return ""
}

// failure describes a call that has returned an error. Any other error than these is in the words of the lock.
func failure(e trace.Event) string {
	call := e.Call
	if call == trace.UnlockWithEndedContext {
		call = i18n.Text("Unlock with a context that has ended")
	}
	switch e.Error {
	case trace.GaveUp:
		return i18n.Sprintf("%s: gave up", call)
	case cause.ReturnedEarly:
		return i18n.Sprintf("%s: returned early", call)
	case trace.NoReply:
		return i18n.Sprintf("%s: no reply", call)
	case "not held": // ErrNotHeld of the stages
		return i18n.Sprintf("%s: not held", call)
	}
	return call + ": " + e.Error
}

func write(e trace.Event) string {
	switch {
	case e.Fence == "" && e.Kind == trace.Accepted:
		return i18n.Text("write accepted")
	case e.Fence == "":
		return i18n.Text("write refused")
	case e.Kind == trace.Accepted:
		return i18n.Sprintf("write with %s accepted", e.Fence)
	}
	return i18n.Sprintf("write with %s refused", e.Fence)
}

func node(name string) string {
	if name == "" {
		return "Redis"
	}
	return i18n.Sprintf("node %s", name)
}

// orphanConflicts are those that the key's owner causes, although the last event may be another process's.
var orphanConflicts = []trace.ConflictKind{trace.OwnKey, trace.NotReleased, trace.OutlivesOwner, trace.HeldByDead, trace.NeverExpires}

// SourceLines says which lines of the lock sent the last commands of the process that broke a promise. It names two if
// there are two, because the race is between them. The result is "" if the process has sent nothing since it acquired
// the lock.
//
// In two cases, the last event often only shows the damage, so the lines are those of the process that the conflict names:
//
//   - A key locks out its owner, is left behind, or outlives a crash. If the owner has sent nothing since it acquired the
//     lock, they are its last lines before that, because one of them created the key.
//   - The run is a sequence of calls. Lines from before the acquisition count too.
//
// If another process has prolonged a crashed owner's lease, the lines are that process's, and end with the command that did it.
func SourceLines(tr trace.Trace) string {
	if len(tr) == 0 {
		return ""
	}
	if i := prolongedAt(tr); i >= 0 {
		culprit := tr[i].Actor
		before, _ := lastCommands(sinceAcquisition(tr[:i+1], culprit), culprit)
		return describeSources(culprit, before, explained(tr[i]))
	}
	end, isSequence := tr[len(tr)-1], tr.Has(trace.Stepped)
	isOrphan := slices.Contains(orphanConflicts, end.Conflict.Kind)
	process := end.Actor
	if isOrphan || isSequence && end.Source == "" {
		process = cmp.Or(end.Conflict.Process, process)
	}
	before, last := lastCommands(sinceAcquisition(tr, process), process)
	if isSequence || isOrphan && last.Source == "" {
		before, last = lastCommands(tr, process)
	}
	return describeSources(process, before, last)
}

func describeSources(process string, before, last trace.Event) string {
	switch {
	case last.Source == "":
		return ""
	case before.Source == "":
		return i18n.Sprintf("%s sent %s at %s.", process, commandName(last.Command), last.Source)
	}
	return i18n.Sprintf("%s sent %s at %s and %s at %s.", process, commandName(before.Command), before.Source, commandName(last.Command), last.Source)
}

// prolongedAt is for a run that ends with a key that outlives its owner's crash. If the last change of that lease was
// another process's command that prolonged it, it returns the command's index, and otherwise -1.
func prolongedAt(tr trace.Trace) int {
	conflict := tr[len(tr)-1].Conflict
	if conflict.Kind != trace.OutlivesOwner && conflict.Kind != trace.HeldByDead {
		return -1
	}
	for i := len(tr) - 1; i > 0 && tr[i-1].Owner == conflict.Process; i-- {
		e, previousEnd := tr[i], tr[i-1].Ends
		if e.Ends == previousEnd {
			continue
		}
		isLonger := previousEnd != 0 && (e.Ends == 0 || e.Ends > previousEnd) // 0 means never
		if isLonger && e.Owner == conflict.Process && e.Actor != e.Owner && e.Source != "" {
			return i
		}
		break
	}
	return -1
}

// sinceAcquisition returns the events after the process last acquired the lock, or all of them if it never did.
func sinceAcquisition(tr trace.Trace, process string) trace.Trace {
	for i, e := range slices.Backward(tr) {
		if e.Actor == process && e.Kind == trace.Entered {
			return tr[i+1:]
		}
	}
	return tr
}

// lastCommands returns the process's last two commands that come from different lines. A missing one is the zero Event.
// One line can send several commands, as a pipeline does. The first one stands for them, unless the timeline marks another.
func lastCommands(tr trace.Trace, process string) (before, last trace.Event) {
	for _, e := range tr {
		if process == "" || e.Actor != process || e.Source == "" {
			continue
		}
		if e.Source != last.Source {
			before, last = last, explained(e)
		} else if e.Conflict.Kind != "" {
			last = explained(e)
		}
	}
	return before, last
}

// commandName is a command without its arguments: "SET", "unlock.lua".
func commandName(c trace.Command) string {
	return commandWords(c)[0]
}
