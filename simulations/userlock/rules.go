package userlock

import (
	"strings"

	"redislocklab/simulations/judge"
	"redislocklab/simulations/verdict"
)

// A broken rule does not change the verdict, unless it shows what no lock may do.

// asViolation returns the violation that the finding about a rule shows; a zero finding if there is none.
func (f Finding) asViolation() Finding {
	violation := Finding{Verdict: verdict.Broken, RuleName: f.RuleName, Message: f.Failure()}
	switch {
	case f.panicked() && !f.hasInvalidArguments():
		violation.Invariant = judge.Sound
	case f.Admitted && !f.Convention:
		violation.Invariant = judge.Exclusion
	default:
		return Finding{}
	}
	if violation.Invariant == judge.Exclusion || strings.HasSuffix(violation.Message, unacquired) {
		// The message names the call, and the sentence of the rule may be about another one.
		violation.Story = f.Transcript + judge.Violation{Invariant: violation.Invariant, Text: violation.Message}.String() + "\n"
	} else {
		violation.Story = f.Rule + "\n" + f.Transcript + violation.Message + "\n"
	}
	return violation
}

// panicked reports whether the lock has ended the test of a rule with a panic, or has ended the process.
func (f Finding) panicked() bool {
	return strings.HasPrefix(f.Failure(), "the lock panics at ") || strings.HasPrefix(f.Failure(), "The lock ends the process at ")
}

// hasInvalidArguments reports whether a rule passes arguments such as a nil client, for which a panic is usual in Go.
func (f Finding) hasInvalidArguments() bool {
	return strings.HasSuffix(f.RuleName, "invalid arguments")
}
