package drawing

import (
	"slices"
	"strconv"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// Step is an event in words, each in one line.
type Step struct {
	trace.Event        // its Against counts steps, not events
	Action      string // what happened: "GET"; "" if a note beside the lanes says that
	Result      string // what came back: "A's token"; "" if nothing did
	Repeated    int    // how many events like the step before it this step stands for; 0: it is one event, or a Group
	Group       Group  // the steps before it whose repetitions this step stands for; zero: there are none

	// FinalLeases is Nodes after the last event that the step stands for. Repetitions may have renewed a lease by then.
	FinalLeases []trace.Lease

	symbol string
}

// Group is a group of two or more steps that repeats.
type Group struct {
	Steps int // how many steps it has
	Times int // how often it repeats after them
}

// Steps are the events of a trace as they are drawn. Events that repeat, alone or in groups, as those of a waiter that
// polls, are drawn once. One more step stands for all repetitions.
func Steps(tr trace.Trace) []Step {
	return stepsWith(withoutFalsePauses(tr), wording{Action, explainedResult})
}

// withoutFalsePauses corrects two processes that have a pending command at the end of a run, and so would be drawn as
// paused: a waiter that has slept until then, and a holder that works while its renewal hangs.
func withoutFalsePauses(tr trace.Trace) trace.Trace {
	if len(tr) == 0 {
		return tr
	}
	end := tr[len(tr)-1]
	end.Doing = slices.Clone(end.Doing)
	for i, doing := range end.Doing {
		switch name := string(rune('A' + i)); {
		case doing != trace.Standing:
		case end.Kind == trace.StillFree && !isPaused(tr, name):
			end.Doing[i] = trace.Nothing
		case end.Kind == trace.LeaseEnded && end.Conflict == trace.Conflict{Kind: trace.LossNotReported, Process: name}:
			end.Doing[i] = trace.Working
		}
	}
	return append(slices.Clone(tr[:len(tr)-1]), end)
}

// isPaused reports whether the process has been paused and has not resumed.
func isPaused(tr trace.Trace, process string) bool {
	for _, e := range slices.Backward(tr) {
		if e.Actor == process && (e.Kind == trace.Stopped || e.Kind == trace.WentOn) {
			return e.Kind == trace.Stopped
		}
	}
	return false
}

// RawSteps is Steps for programs: it has the commands and replies as they were sent, and not their meaning.
func RawSteps(tr trace.Trace) []Step { return stepsWith(tr, wording{action, rawResult}) }

// wording describes the two parts of an event.
type wording struct{ action, result func(trace.Event) string }

func stepsWith(tr trace.Trace, describe wording) (steps []Step) {
	nth := make([]int, 1, len(tr)+1) // the step of each event, both counted from 1
	events, single := visible(tr, describe), 0
	for i := 0; i < len(tr); {
		step, count := Step{Event: tr[i], Action: plain(describe.action(tr[i])), Result: plain(describe.result(tr[i])), symbol: symbol(tr[i])}, 1
		single++ // steps since the last repetition
		if size, times := repetitions(events, i, min(single-1, maxGroup)); times > 0 {
			step, count, single = repeated(tr[i:i+size], times), size*times, 0
		}
		step.FinalLeases = tr[i+count-1].Nodes
		steps = append(steps, step)
		nth = append(nth, slices.Repeat([]int{len(steps)}, count)...)
		i += count
	}
	for i := range steps {
		steps[i].Against = nth[steps[i].Against]
	}
	return steps
}

// repeated is the step for all repetitions of a group. It has no process if several repeat.
func repeated(group trace.Trace, times int) Step {
	step := Step{Event: group[0]}
	if len(group) == 1 {
		step.Repeated = times
		step.Action = i18n.Sprintf("(%d times more)", times)
		return step
	}
	if slices.ContainsFunc(group, func(e trace.Event) bool { return e.Actor != step.Actor }) {
		step.Actor = ""
	}
	step.Group = Group{len(group), times}
	step.Action = i18n.Sprintf("(last %d: %d times more)", len(group), times)
	return step
}

const (
	maxGroup       = 12 // events that repeat together: three waiters with four commands for each attempt
	minRepetitions = 3  // fewer are drawn
)

// repetitions finds the smallest group of events before i, of at most limit, that repeats from i on. times is 0 if
// there is none.
func repetitions(events []visibleEvent, i, limit int) (size, times int) {
	for size = 1; size <= limit; size++ {
		equal := 0
		for i+equal < len(events) && events[i+equal] == events[i+equal-size] {
			equal++
		}
		times = equal / size
		if times >= minRepetitions {
			return size, times
		}
	}
	return 0, 0
}

// visibleEvent is what a reader sees of an event, without its time. Events that repeat are equal.
type visibleEvent struct{ process, action, result, owner, note string }

func visible(tr trace.Trace, describe wording) (events []visibleEvent) {
	for _, e := range tr {
		event := visibleEvent{e.Actor, symbol(e) + describe.action(e), describe.result(e), e.Owner, note(e)}
		if isRemainingLease(e) {
			event.result = "the remaining lease"
		}
		events = append(events, event)
	}
	return events
}

// isRemainingLease reports whether the reply to a command is the time that the lock has left, as for PTTL: "9.9s",
// or a number of milliseconds or seconds from a script. It differs in each attempt of a waiter.
func isRemainingLease(e trace.Event) bool {
	if e.Kind != trace.Carried || e.Ends <= e.At {
		return false
	}
	isLeft := func(reply, tolerance time.Duration) bool { return (e.Ends - e.At - reply).Abs() <= tolerance }
	const latency = 50 * time.Millisecond // of a real server
	if n, err := strconv.Atoi(e.Command.Reply.Text); err == nil {
		inMilliseconds := isLeft(time.Duration(n)*time.Millisecond, latency)
		inSeconds := isLeft(time.Duration(n)*time.Second, time.Second)
		return n > 1 && (inMilliseconds || inSeconds)
	}
	reply, err := time.ParseDuration(e.Command.Reply.Text)
	if err != nil {
		return false
	}
	inWholeSeconds := e.Command.Name == "ttl" && isLeft(reply, time.Second)
	return isLeft(reply, latency) || inWholeSeconds
}
