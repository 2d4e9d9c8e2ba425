package faults

import (
	"slices"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// Fault is everything that the lab knows about a fault, except how to inject it. Its texts need i18n.Lookup.
type Fault struct {
	ID     ID
	Letter string // follows a step in a schedule: "Ac"; "": no exploration injects the fault at a step of a process
	Effect string // what happens at the command, for the game and the documentation
	Clause string // what a failing run needs: "a reply is lost"
	Kind   Kind   // zero: locktest.Explore does not have the fault
	Where  Where

	// Delay is true if the fault only takes time. The game leaves out the delays: a player can break every lock of the
	// lessons without them, and they would nearly double the list of moves.
	Delay bool

	// OnlyApplications is true if locktest.Explore has the fault, but the explorer of locks does not.
	OnlyApplications bool

	// Events are those that the fault records, unless an earlier fault in All has them.
	Events []Event
}

// Kind is what a user selects with locktest.Faults. Several faults can have the same kind.
type Kind struct {
	Bit    Kinds
	Option string // the constant in package locktest: "LostReply"
	Name   string // in the result of locktest.Explore: "lost reply"
	Noun   string // in the lists of the game and of make explore: "a lost reply"
}

// Where says at which steps a fault applies.
type Where int

const (
	AnyCommand    Where = iota
	CommandOrCall       // also at a call of locktest.Call
	OnlyCall
	ResendableCommand // one that a default client of go-redis sends again
	AnyStep           // also at a call of locktest.Step, which has neither a request nor a reply
	LastingCommand    // one that leaves something behind, of a process that neither waits in Redis nor watches keys
	FirstStep         // of a program, because the fault lasts until its end
)

// Event describes a kind of event that faults record. It has either Words or a Result.
type Event struct {
	Kind   trace.Kind
	Words  string // in a timeline: "reply lost"
	Result string // in a timeline, after the command of the event: "SET -> no reply"
	Waits  bool   // a timeline draws the process as waiting

	Unanswered bool    // the process cannot know whether Redis has executed its command
	Excuses    Excuses // what the oracle must not hold against the lock afterwards
}

// Excuses is a set of things that no lock can prevent after an event.
type Excuses uint

const (
	// KeyLeft excuses a lock that was not released, because the request has had no effect.
	KeyLeft Excuses = 1 << iota
	// EarlyLoss excuses a loss that is reported too early, because the lock has no timely reply to its renewal.
	EarlyLoss
	// LateReturn excuses a call that returns late. go-redis does not interrupt a command, so the lock can react only now.
	LateReturn
)

// Has reports whether the set contains an excuse.
func (e Excuses) Has(excuse Excuses) bool { return e&excuse != 0 }

// Of returns the fault with an ID; the zero value for None.
func Of(id ID) Fault {
	for i := range All {
		if All[i].ID == id {
			return All[i]
		}
	}
	return Fault{}
}

var events = func() map[trace.Kind]Event {
	byKind := map[trace.Kind]Event{}
	for _, f := range All {
		for _, e := range f.Events {
			byKind[e.Kind] = e
		}
	}
	return byKind
}()

// EventOf describes a kind of event; the zero value if no fault lists it.
func EventOf(kind trace.Kind) Event { return events[kind] }

// List is a part of All, in the same order.
type List []Fault

// InApplications has the faults that locktest.Explore can inject at a step.
var InApplications = selectFaults(func(f Fault) bool { return f.Letter != "" })

// These are the faults that the schedule of a lock can inject at a step, and their two parts.
var (
	AtSteps   = selectFaults(Fault.inLocks)
	Delays    = selectFaults(func(f Fault) bool { return f.inLocks() && f.Delay })
	Immediate = selectFaults(func(f Fault) bool { return f.inLocks() && !f.Delay })
)

func (f Fault) inLocks() bool { return f.Letter != "" && !f.OnlyApplications }

func selectFaults(keep func(Fault) bool) List {
	return slices.DeleteFunc(slices.Clone(All), func(f Fault) bool { return !keep(f) })
}

// Letters returns the letters of the faults.
func (l List) Letters() (letters string) {
	for _, f := range l {
		letters += f.Letter
	}
	return letters
}

// Nouns returns the different nouns of the faults, in the language of the output.
func (l List) Nouns() (nouns []string) {
	for _, f := range l {
		if noun := i18n.Lookup(f.Kind.Noun); !slices.Contains(nouns, noun) {
			nouns = append(nouns, noun)
		}
	}
	return nouns
}

// AllKinds has the kind of each fault.
var AllKinds = func() (all Kinds) {
	for _, f := range All {
		all |= f.Kind.Bit
	}
	return all
}()

// Members returns the kinds in the set, in the order of All.
func (k Kinds) Members() (members []Kind) {
	for _, f := range All {
		if k&f.Kind.Bit != 0 && !slices.Contains(members, f.Kind) {
			members = append(members, f.Kind)
		}
	}
	return members
}
