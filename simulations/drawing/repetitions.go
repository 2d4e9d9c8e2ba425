package drawing

import (
	"strconv"
	"time"

	"redislocklab/simulations/trace"
)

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
		return n > 1 && (isLeft(time.Duration(n)*time.Millisecond, latency) || isLeft(time.Duration(n)*time.Second, time.Second))
	}
	reply, err := time.ParseDuration(e.Command.Reply.Text)
	return err == nil && (isLeft(reply, latency) || e.Command.Name == "ttl" && isLeft(reply, time.Second))
}
