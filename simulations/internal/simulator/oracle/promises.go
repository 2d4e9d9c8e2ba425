package oracle

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// Invariant is a promise that a lock can break. What Redis holds decides who owns the lock; what the
// lock reports to its caller decides who is in the critical section.
type Invariant string

const (
	OwnerOnly   Invariant = "owner-only"
	Exclusion   Invariant = "exclusion"
	NoOrphan    Invariant = "no-orphan"
	BoundedWait Invariant = "bounded-wait"
	Told        Invariant = "told"
	Honest      Invariant = "honest"
	Fenced      Invariant = "fenced"

	// Sound is what every lock must be: a free lock can be acquired, nothing panics, and no goroutine,
	// command or key is left behind.
	Sound Invariant = "sound"
)

// CrashHalf is the part of NoOrphan that is about crashes.
const CrashHalf = "a crash blocks the lock for one TTL at most."

const crashAndRelease = CrashHalf + " A process must release a lock that it no longer uses."

const lostReplyHalf = "The lab's locks that can wait also promise that a lost reply does not lock out the process that sent " +
	"the command. For your own lock, only PROMISES=no-orphan checks that."

// meanings describe the promises that a lock can choose to make, in the order of the stages.
var meanings = []struct {
	of       Invariant
	sentence string
}{
	{OwnerOnly, i18n.Mark("no command deletes or changes a key that another process set.")},
	{Exclusion, i18n.Mark("two processes are never in the critical section at the same time, unless one is paused or was told that its lock is lost.")},
	{NoOrphan, i18n.Mark(crashAndRelease + " " + lostReplyHalf)},
	{BoundedWait, i18n.Mark("no wait outlasts its timeout, and a waiter gets a free lock in less than half a second.")},
	{Told, i18n.Mark("unless it is paused, a holder learns that it lost the lock before another process can acquire it.")},
	{Honest, i18n.Mark("no process is refused, or told that it does not hold the lock, because of its own earlier command.")},
	{Fenced, i18n.Mark("once the resource has seen a newer holder, it rejects writes from older ones.")},
}

// Invariants are all promises except Sound.
func Invariants() (all []Invariant) {
	for _, m := range meanings {
		all = append(all, m.of)
	}
	return all
}

// Meaning describes the promise briefly, in the language of the output; "" if it is unknown.
func (i Invariant) Meaning() string {
	for _, m := range meanings {
		if m.of == i {
			return i18n.Lookup(m.sentence)
		}
	}
	return ""
}

// MeaningIn is the part of Meaning that a run tests. For NoOrphan, that depends on whether a process has left its lock
// behind, and on whether a command got no reply. No lock can keep all of Told if Redis loses its key.
func (i Invariant) MeaningIn(run trace.Trace) string {
	unanswered := func(e trace.Event) bool { return faults.EventOf(e.Kind).Unanswered }
	switch {
	case i == Told && run.Has(trace.KeyLost):
		return i18n.Text("if Redis loses the key, the holder is told within one and a half leases. " +
			"Until then, there can be two holders.")
	case i != NoOrphan:
		return i.Meaning()
	case leavesLockBehind(run):
		return i18n.Text("a process must release a lock that it no longer uses.")
	case slices.ContainsFunc(run, unanswered):
		return i18n.Text(CrashHalf + " " + lostReplyHalf)
	}
	return i18n.Text(CrashHalf)
}

// WithoutLostReplies is the meaning of NoOrphan for a lock with the excuse AfterLostReply.
func WithoutLostReplies() string { return i18n.Text(crashAndRelease) }

// leavesLockBehind reports whether a key or its renewals outlast the use of the lock, and no crash explains that.
func leavesLockBehind(run trace.Trace) bool {
	return slices.ContainsFunc(run, func(e trace.Event) bool {
		switch e.Conflict.Kind {
		case trace.NotReleased, trace.SendsAfterEnd:
			return true
		case trace.NeverExpires:
			return !run.Has(trace.Crashed)
		}
		return false
	})
}

// Names returns the names of promises, which are the same in every language.
func Names(promises []Invariant) (names []string) {
	for _, promise := range promises {
		names = append(names, string(promise))
	}
	return names
}

// Violation is the first violation of a promise in a run.
type Violation struct {
	Invariant Invariant     `json:"promise"`
	Text      string        `json:"text"` // in the language of the output: "A deleted the lock that B holds"
	At        time.Duration `json:"at"`   // since the start of the run
}

// String describes the violation in the language of the output: "owner-only: A deleted the lock that B holds."
func (v Violation) String() string {
	return i18n.Sprintf("%s: %s.", v.Invariant, v.Text)
}

// Promises are the invariants that a lock must keep in every run. They follow from the methods that it
// offers. Stages 1 and 2 break theirs, which their lessons are about. No stage promises Fenced. No
// method implies Honest, so only its races test it.
func Promises(subject locks.Subject) []Invariant {
	lock := subject.Sample()
	promises := []Invariant{OwnerOnly, NoOrphan}
	if _, waits := lock.(locks.Waiter); waits {
		promises = append(promises, BoundedWait) // from stage 4 on
	}
	if _, tells := lock.(locks.LossNotifier); tells {
		promises = append(promises, Exclusion, Told) // stage 5
	}
	if _, fences := lock.(locks.Fencer); fences {
		promises = append(promises, Fenced)
	}
	return promises
}
