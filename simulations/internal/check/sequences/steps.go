package sequences

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// step is a call of one lock object, or time that passes.
type step struct {
	name   string // in a schedule
	object string // "": the step is no call
	method method
	fault  fault
	topics topics
}

// These are the lock objects. Process A has three: a1 and a2 with one name, and a3 with another. b1 is the rival in
// process B.
const (
	firstObject     = "a1"
	secondObject    = "a2"
	otherNameObject = "a3"
	rivalObject     = "b1"
)

// method is a call with its arguments.
type method int

const (
	noCall      method = iota
	tryLock            // with the usual TTL
	tryLockLong        // with the long TTL
	waitingLock        // with a time limit of less than a lease; its context ends when it returns
	unlock
)

func (m method) String() string { return [...]string{"", "TryLock", "TryLock", "Lock", "Unlock"}[m] }

// fault is what happens to the commands of process A during a step.
type fault int

const (
	noFault        fault = iota
	loseRequests         // all of them
	loseReply            // the first
	delayRequest         // the first that writes: see lateRequest
	resendRequest        // the same, but the client sends it again on a new connection
	refuseWrites         // all of them, with READONLY
	refuseOneWrite       // the first, with OOM
	loseScripts          // Redis empties its script cache
)

func (f fault) delays() bool  { return f == delayRequest || f == resendRequest }
func (f fault) refuses() bool { return f == refuseWrites || f == refuseOneWrite }

// topics is the set of what a step adds to the plain use of one object. See maxUnusual.
type topics uint

const plain topics = 0

const (
	waiting topics = 1 << iota
	lateInLease
	twoTTLs
	twoObjects
	twoNames
	twoProcesses
	faulty
	idle
)

// These steps need more than their fields say.
var (
	// lockLate waits for the rival, which releases the lock after almost a lease.
	lockLate = &step{"a1.lock-late", firstObject, waitingLock, noFault, waiting}

	rivalTries         = &step{"b1.try", rivalObject, tryLock, noFault, twoProcesses}
	twoLeasesPass      = &step{"wait", "", noCall, noFault, plain}
	almostALeasePasses = &step{"almost", "", noCall, noFault, lateInLease}
	cut                = &step{"cut", "", noCall, loseRequests, faulty} // A cannot reach Redis for more than a lease
	errorReplies       = &step{"errors", "", noCall, refuseWrites, faulty}
	lateRenewal        = &step{"renewal-late", "", noCall, delayRequest, faulty}
	scriptsLost        = &step{"noscript", "", noCall, loseScripts, faulty}
	aYearPasses        = &step{"year", "", noCall, noFault, idle}

	// newRound ends a sequence, and begins another one in the same processes, with new objects and names.
	newRound = &step{name: "new"}
)

// alphabet has the steps of the search, the simplest first.
var alphabet = []*step{
	{"a1.try", firstObject, tryLock, noFault, plain},
	{"a1.unlock", firstObject, unlock, noFault, plain},
	twoLeasesPass,
	almostALeasePasses,
	rivalTries,
	{"b1.unlock", rivalObject, unlock, noFault, twoProcesses},
	{"a1.lock", firstObject, waitingLock, noFault, waiting},
	lockLate,
	{"a1.try-long", firstObject, tryLockLong, noFault, twoTTLs},
	{"a2.try", secondObject, tryLock, noFault, twoObjects},
	{"a2.lock", secondObject, waitingLock, noFault, twoObjects},
	{"a2.unlock", secondObject, unlock, noFault, twoObjects},
	{"a3.try", otherNameObject, tryLock, noFault, twoNames},
	{"a3.unlock", otherNameObject, unlock, noFault, twoNames},
	cut,
	{"a1.try-lost", firstObject, tryLock, loseRequests, faulty},
	{"a1.try-noreply", firstObject, tryLock, loseReply, faulty},
	{"a1.lock-lost", firstObject, waitingLock, loseRequests, faulty | waiting},
	{"a1.unlock-lost", firstObject, unlock, loseRequests, faulty},
	{"a1.unlock-noreply", firstObject, unlock, loseReply, faulty},
	{"a1.unlock-resent", firstObject, unlock, resendRequest, faulty}, // before unlock-late, as the more common failure
	{"a1.unlock-late", firstObject, unlock, delayRequest, faulty},
	lateRenewal,
	errorReplies,
	{"a1.try-readonly", firstObject, tryLock, refuseWrites, faulty},
	{"a1.try-oom", firstObject, tryLock, refuseOneWrite, faulty},
	{"a1.lock-readonly", firstObject, waitingLock, refuseWrites, faulty | waiting},
	{"a1.lock-oom", firstObject, waitingLock, refuseOneWrite, faulty | waiting},
	scriptsLost,
	aYearPasses,
}

// sequence is a list of steps. Each run adds the same end to it: see run.finish.
type sequence []*step

// prefix tells a sequence from the schedule of an interleaving, and from the name of a race.
const prefix = "Seq:"

// Is reports whether a schedule describes a sequence of calls.
func Is(schedule string) bool { return strings.HasPrefix(schedule, prefix) }

// String returns the schedule, which a shell takes as one word: "Seq:a1.try,cut,a1.unlock".
func (s sequence) String() string {
	var names []string
	for _, step := range s {
		names = append(names, step.name)
	}
	return prefix + strings.Join(names, ",")
}

func parse(schedule string) (steps sequence, err error) {
	known := append(slices.Clip(alphabet), newRound)
	for name := range strings.SplitSeq(strings.TrimPrefix(schedule, prefix), ",") {
		i := slices.IndexFunc(known, func(s *step) bool { return s.name == name })
		if i < 0 {
			all := strings.ReplaceAll(strings.TrimPrefix(sequence(known).String(), prefix), ",", ", ")
			return nil, i18n.Errorf("a sequence has no step %q; the steps are %s", name, all)
		}
		steps = append(steps, known[i])
	}
	return steps, nil
}

func (s sequence) requireMethods(subject locks.Subject) error {
	if _, waits := subject.Sample().(locks.Waiter); !waits && s.has(func(s *step) bool { return s.method == waitingLock }) {
		return i18n.Errorf("the lock has no Lock(ctx, ttl)")
	}
	return nil
}

func (s sequence) has(match func(*step) bool) bool { return slices.ContainsFunc(s, match) }

// Calls describes the steps of a schedule for a reader: "a1.TryLock, two leases pass, a1.Unlock". It is "" if the schedule
// is invalid.
func Calls(schedule string) string {
	steps, _ := parse(schedule)
	var texts []string
	for _, step := range steps {
		texts = append(texts, step.describe())
	}
	return strings.Join(texts, i18n.TextIn("enumeration", ", "))
}

func (s *step) describe() string {
	call := s.object + "." + s.method.String()
	switch {
	case s == twoLeasesPass:
		return i18n.Text("two leases pass")
	case s == almostALeasePasses:
		return i18n.Text("almost a lease passes")
	case s == cut:
		return i18n.Text("A is cut off for more than a lease")
	case s == errorReplies:
		return i18n.Text("A gets error replies for more than a lease")
	case s == lateRenewal:
		return i18n.Text("one of A's renewals is delayed")
	case s == scriptsLost:
		return i18n.Text("Redis forgets its scripts")
	case s == aYearPasses:
		return i18n.Text("a year passes")
	case s == newRound:
		return i18n.Text("new lock objects, with new names")
	case s == lockLate:
		return i18n.Sprintf("%s (waits for almost a lease)", call)
	case s.method == tryLockLong:
		return i18n.Sprintf("%s (longer TTL)", call)
	case s.fault == loseRequests:
		return i18n.Sprintf("%s (requests lost)", call)
	case s.fault == loseReply:
		return i18n.Sprintf("%s (reply lost)", call)
	case s.fault == delayRequest:
		return i18n.Sprintf("%s (request delayed)", call)
	case s.fault == resendRequest:
		return i18n.Sprintf("%s (request delayed and resent)", call)
	case s.fault.refuses():
		return i18n.Sprintf("%s (error reply)", call)
	}
	return call
}
