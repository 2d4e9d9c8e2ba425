package conclusion

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// Consequence is what a violation means for a program that uses the lock.
type Consequence string

const (
	TwoHolders  Consequence = "two holders" // in the run, two processes hold the lock, or believe that, at the same time
	Unprotected Consequence = "unprotected" // the lock does not protect a holder, but the run has no second one
	Blocked     Consequence = "blocked"     // the lock, or a waiter, stays blocked for longer than a TTL
	Failure     Consequence = "fails"       // the lock panics, does not work, or never stops sending commands
	GivesUp     Consequence = "gives up"    // Lock returns an error before its context ends, although Redis answers
	Delay       Consequence = "delay"       // of one TTL at most
)

// Word returns the consequence in the language of the output.
func (c Consequence) Word() string {
	switch c {
	case TwoHolders:
		return i18n.Text("two holders")
	case Unprotected:
		return i18n.Text("unprotected")
	case GivesUp:
		return i18n.Text("gives up")
	case Blocked:
		return i18n.Text("blocked")
	case Failure:
		return i18n.Text("fails")
	}
	return i18n.Text("delay")
}

// bySeverity has the worst consequence first.
var bySeverity = []Consequence{TwoHolders, Unprotected, Blocked, Failure, GivesUp, Delay}

// ConsequenceOf classifies a finding whose verdict is Broken.
func ConsequenceOf(f findings.Finding) Consequence {
	consequence := consequenceInRun(f)
	if consequence == Delay && lacksScript(f) { // the run shows one delay, but every later call fails too
		return Failure
	}
	return consequence
}

func consequenceInRun(f findings.Finding) Consequence {
	last := f.Conflict()
	switch f.Invariant {
	case oracle.Sound:
		return Failure
	case oracle.Honest:
		return Delay
	case oracle.Told:
		if last.Conflict.Kind == trace.FalseLoss {
			return consequenceOfFalseLoss(f)
		}
	case oracle.BoundedWait:
		if last.Conflict.Kind == trace.GaveUpEarly {
			return GivesUp
		}
		excusedByBounds := f.Bounds != nil && slices.Contains(f.Bounds.ExcuseDelays, f.Invariant)
		excused := f.Race == races.NoWakeUp.Name || excusedByBounds
		if last.Conflict.Kind == trace.StillWaiting || excused { // a delay was not enough to break it
			return Blocked
		}
		return Delay
	case oracle.NoOrphan:
		endsWithinLease := last.Ends > 0 && last.Ends-last.At <= max(f.Lease, world.TTL)+time.Second
		expires := last.Owner == "" || endsWithinLease
		if kind := last.Conflict.Kind; expires && (kind == trace.OwnKey || kind == trace.NotReleased) {
			return Delay
		} else if kind == trace.SendsAfterEnd {
			return Failure
		}
		return Blocked
	}
	if showsTwoHolders(f) {
		return TwoHolders
	}
	return Unprotected
}

// consequenceOfFalseLoss is Failure if the lock cancels its holder's work although nothing has gone wrong.
func consequenceOfFalseLoss(f findings.Finding) Consequence {
	if f.Run.Trace.HasFault() || f.HasEvent(trace.Stopped) {
		return Delay
	}
	return Failure
}

// showsTwoHolders reports whether the run of a violation has two processes that believe at the same time to hold the
// lock, or one that takes the key while the other works.
func showsTwoHolders(f findings.Finding) bool {
	if f.Admitted {
		return f.RuleName != ruleNoConnection
	}
	if race, _ := races.Find(f.Race); f.Sequences || race.Calls != "" { // there, the two can be in one process
		return f.Invariant != oracle.Fenced
	}
	return f.Run != nil && slices.ContainsFunc(f.Run.Trace, func(e trace.Event) bool {
		takenOver := e.Conflict.Kind == trace.KeyOverwritten && e.DoingOf(e.Conflict.Process) == trace.Working
		return len(e.Believe) > 1 || takenOver
	})
}

// compareSeverity orders violations by their consequence, the worst first, and then by the stage of their promise.
func compareSeverity(a, b findings.Finding) int {
	if order := slices.Index(bySeverity, ConsequenceOf(a)) - slices.Index(bySeverity, ConsequenceOf(b)); order != 0 {
		return order
	}
	return slices.Index(oracle.Invariants(), a.Invariant) - slices.Index(oracle.Invariants(), b.Invariant)
}
