// Package schedule defines the notation for the order of steps in a run, such as "AAAtBA".
//
// "A" lets process A execute its next step. Its first step also starts its program. "A2" is the second of the steps
// that A could execute, for example while its watchdog has a command as well. A lower-case letter after a step is a
// fault at that step, or a variant of it. "t" lets time pass until a TTL ends, "d" until a deadline, and "w" until another
// process wakes up. "f" is a failover, and "x" has Redis execute a late request. A number selects one of several possibilities.
package schedule

import (
	"regexp"
	"strconv"
	"strings"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/i18n"
)

// The steps that belong to no process.
const (
	Tick       = "t"
	Deadline   = "d"
	Wait       = "w"
	Hold       = "p" // like Tick or Deadline, but the processes that wake up meanwhile are not paused
	WholePause = "e" // the pause lasts as long as it may
	Failover   = "f"
	Arrival    = "x" // of a request with the fault faults.LateRequest, or of the late effect of a call
)

// The variants of a step of a process in an application. Like a fault, a variant follows its step.
const (
	Unsent          = "m" // the command is not sent, because its context has ended
	BeforeSubscribe = "v" // the process then stops before it subscribes, which becomes a step
	OnlyBegin       = "i" // the process begins, and stops before its first step

	variantLetters = Unsent + BeforeSubscribe + OnlyBegin
)

// RetrySuffix follows a schedule that fails only in some runs: it is replayed until it does.
const RetrySuffix = "+"

// FaultLetters are the letters of faults.AtSteps, in the same order.
var FaultLetters = faults.AtSteps.Letters()

// allFaultLetters also has those that only the schedule of an application can have.
var allFaultLetters = faults.InApplications.Letters()

// HasFault reports whether a step injects a fault into a process.
func HasFault(step string) bool { return strings.ContainsAny(step, allFaultLetters) }

// Disturbed reports whether the schedule of an application has a pause or a fault.
func Disturbed(schedule string) bool {
	return strings.ContainsAny(schedule, allFaultLetters+Tick+Deadline+Hold+Wait+WholePause+Failover)
}

var stepPattern = regexp.MustCompile(`[A-D]\d*[` + allFaultLetters + variantLetters + `]?|[tdpfx]\d*|[we]`)

// Split returns the steps of a schedule. It skips what is no step.
func Split(schedule string) []string { return stepPattern.FindAllString(schedule, -1) }

// Step returns the nth step, from 0, of a process, of Tick, of Failover or of Arrival.
func Step(name string, nth int) string {
	if nth == 0 {
		return name
	}
	return name + strconv.Itoa(nth+1)
}

// ParseStep returns the index of the process, which of its steps it is, from 0, and the fault. For a step that
// belongs to no process, only nth is meaningful.
func ParseStep(step string) (process, nth int, fault faults.ID) {
	number := 0
	for _, c := range []byte(strings.TrimRight(step[1:], variantLetters)) {
		if c <= '9' {
			number = 10*number + int(c-'0')
		} else {
			fault = faults.InApplications[strings.IndexByte(allFaultLetters, c)].ID
		}
	}
	return int(step[0] - 'A'), max(0, number-1), fault
}

// Abbreviate shortens a long schedule for a message.
func Abbreviate(schedule string) string {
	const most = 40
	if letters := []rune(schedule); len(letters) > most {
		return string(letters[:most]) + "…"
	}
	return schedule
}

// MayBeOutdated is the sentence for a schedule that does not fit its lock. A schedule does not say which version of the
// lock it belongs to, so a replay cannot tell an old one from a mistyped one.
func MayBeOutdated() string {
	return i18n.Text("If you saved this schedule earlier, the lock may have changed since.")
}

// EndsEarly is the text for a schedule after which the run could continue.
func EndsEarly() string {
	return i18n.Text("The schedule ends before the run does.") + "\n" + MayBeOutdated()
}
