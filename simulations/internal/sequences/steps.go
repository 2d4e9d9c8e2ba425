package sequences

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/i18n"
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
	first  = "a1"
	second = "a2"
	other  = "a3"
	rival  = "b1"
)

// method is a call with its arguments.
type method int

const (
	noCall      method = iota
	tryLock            // with the usual TTL
	tryLockLong        // with the long TTL
	lock               // with a time limit of less than a lease; its context ends when it returns
	unlock
)

func (m method) String() string { return [...]string{"", "TryLock", "TryLock", "Lock", "Unlock"}[m] }

// fault is what happens to the commands of process A during a step.
type fault int

const (
	noFault      fault = iota
	loseRequests       // all of them
	loseReply          // the first
)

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
)

// These steps need more than their fields say.
var (
	// lockLate waits for the rival, which releases the lock after almost a lease.
	lockLate = &step{"a1.lock-late", first, lock, noFault, waiting}

	wait   = &step{"wait", "", noCall, noFault, plain}         // two leases pass
	almost = &step{"almost", "", noCall, noFault, lateInLease} // almost a lease passes
	cut    = &step{"cut", "", noCall, loseRequests, faulty}    // A cannot reach Redis for more than a lease

	// newRound ends a sequence, and begins another one in the same processes, with new objects and names.
	newRound = &step{name: "new"}
)

// alphabet has the steps of the search, the simplest first.
var alphabet = []*step{
	{"a1.try", first, tryLock, noFault, plain},
	{"a1.unlock", first, unlock, noFault, plain},
	wait,
	almost,
	{"b1.try", rival, tryLock, noFault, twoProcesses},
	{"b1.unlock", rival, unlock, noFault, twoProcesses},
	{"a1.lock", first, lock, noFault, waiting},
	lockLate,
	{"a1.try-long", first, tryLockLong, noFault, twoTTLs},
	{"a2.try", second, tryLock, noFault, twoObjects},
	{"a2.lock", second, lock, noFault, twoObjects},
	{"a2.unlock", second, unlock, noFault, twoObjects},
	{"a3.try", other, tryLock, noFault, twoNames},
	{"a3.unlock", other, unlock, noFault, twoNames},
	cut,
	{"a1.try-lost", first, tryLock, loseRequests, faulty},
	{"a1.try-noreply", first, tryLock, loseReply, faulty},
	{"a1.lock-lost", first, lock, loseRequests, faulty | waiting},
	{"a1.unlock-lost", first, unlock, loseRequests, faulty},
	{"a1.unlock-noreply", first, unlock, loseReply, faulty},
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
	if _, waits := subject.Sample().(locks.Waiter); !waits && s.has(func(s *step) bool { return s.method == lock }) {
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
	case s == wait:
		return i18n.Text("two leases pass")
	case s == almost:
		return i18n.Text("almost a lease passes")
	case s == cut:
		return i18n.Text("A is cut off for more than a lease")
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
	}
	return call
}
