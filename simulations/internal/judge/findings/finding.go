package findings

import (
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
)

// Finding is the result of one step. The child process returns it as JSON. There are five kinds of step:
//
//	a race              has Race
//	an exploration      has Bounds
//	sequences of calls  have Sequences
//	a single rule       has RuleName
//	several rules       of an exercise have Group, if they are an examine.RuleGroup with a Number
//
// The replay of an interleaving and a situation of the ticket shop have none of these. The fields for other kinds are zero.
type Finding struct {
	// Every step has these.
	Step    string
	Verdict verdict.Verdict // "": the step has not finished
	Reason  string          // why it is not judged
	Cause   cause.Cause     // of a run that the lock has ended, of Reason or of a limited pass; decisions read this, and never a sentence
	Lease   time.Duration   // that the lock sets for world.TTL; 0: that TTL

	// These describe a race.
	Race     string // its name
	OnServer bool   // it runs in real time: on the server of REDIS_URL, or for a program on one that the judge has started

	// These describe a search: an exploration, or sequences of calls.
	Bounds    *explorer.Bounds   // of the exploration
	Sequences bool               // the step tries short sequences of calls, or replays one
	Length    int                // the search has completed the sequences of up to so many steps
	Schedules int                // how many schedules or sequences were executed
	Checked   []oracle.Invariant // the promises that were checked

	// These describe a single rule of the contract.
	RuleName         string
	Convention       bool // it is a convention of this project's locks, and not a general rule
	InvalidArguments bool // it passes some, such as a nil client
	OverlapsCalls    bool // it calls a lock object while another call on it runs
	SharesObject     bool // it is about goroutines that share a lock object

	// These describe a step with one rule or several. It ends at the first rule that does not hold.
	Group      int    // the Number of an examine.RuleGroup
	Rules      int    // how many rules have held
	Rule       string // the rule that does not hold, in one sentence
	Asked      string // the line that checks it, from simulations/: "internal/check/contract/common.go:120"
	Transcript string // what led to its failure: see contract.Failure
	Admitted   bool   // TryLock has succeeded wrongly: see contract.Failure

	// These explain the verdict of any step.
	Invariant oracle.Invariant // the promise that is broken; "": none, or a rule of the contract
	Run       *verdict.Report  // the run that decides; nil: there is none
	Commands  int              // how many were sent in that run; during an exploration, in all runs so far
	Message   string           // of a step without a run: what a rule expected and what happened, or how the process ended
	Trace     trace.Trace      // of a handler's run, which Message draws

	// Story is Run as a timeline, or Message.
	Story string `json:"-"`
}

// With returns the finding with the result of a run or of an exploration. Nothing else copies the fields of a run.
func (f Finding) With(r verdict.Report) Finding {
	f.Verdict, f.Cause, f.Reason, f.Invariant = r.Verdict, r.Cause, r.Reason, r.Violation.Invariant
	f.Commands, f.Schedules, f.Run = r.Trace.Commands(), r.Schedules, &r
	return f
}

// Title returns Step in the language of the output.
func (f Finding) Title() string {
	switch {
	case f.RuleName != "":
		return i18n.Sprintf("rule: %s", f.RuleName)
	case f.Group > 0:
		return i18n.Sprintf("the rules of step %d", f.Group)
	}
	return i18n.Lookup(f.Step)
}

// Replay returns the race, the schedule, the sequence or the rule that repeats the run; "" if there is none.
func (f Finding) Replay() string {
	if f.RuleName != "" {
		return RuleSchedule(f.RuleName)
	}
	if f.Race == "" && f.Run != nil {
		return f.Run.Schedule
	}
	return f.Race
}

// Sentence says what is broken: the rule, or what happened in the run. It is "" if nothing is broken.
func (f Finding) Sentence() string {
	switch {
	case f.Verdict != verdict.Broken:
		return ""
	case f.Rule != "":
		return f.Rule
	case f.Run != nil:
		return f.Run.Violation.Text
	}
	return f.Message
}

// Failure says what a rule that is broken expected, and what happened; or how the lock ended the rule.
func (f Finding) Failure() string {
	switch {
	case f.Verdict != verdict.Broken || f.Rule == "":
		return ""
	case f.Run != nil:
		return f.Run.Violation.Text
	}
	return strings.TrimSpace(f.Message)
}

// HasVerdict reports whether the step holds or is broken.
func (f Finding) HasVerdict() bool { return f.Verdict == verdict.Holds || f.Verdict == verdict.Broken }

// HasEvent reports whether the step has a run with such an event.
func (f Finding) HasEvent(kind trace.Kind) bool { return f.Run != nil && f.Run.Trace.Has(kind) }

// Conflict returns the event that breaks the promise; a zero event if there is none.
func (f Finding) Conflict() trace.Event {
	if f.Run != nil {
		if i := slices.IndexFunc(f.Run.Trace, func(e trace.Event) bool { return e.Conflict.Kind != "" }); i >= 0 {
			return f.Run.Trace[i]
		}
	}
	return trace.Event{}
}

// Undisturbed reports whether a run has neither a fault nor a pause.
func Undisturbed(run trace.Trace) bool { return !run.HasFault() && !run.Has(trace.Stopped) }

// RuleSchedule returns the value of SCHEDULE that repeats the calls of a rule: "rule:two-names".
func RuleSchedule(name string) string {
	return "rule:" + strings.NewReplacer(": ", "-", ", ", "-", " ", "-").Replace(name)
}

// HasSlowReplies reports whether the race slows the network down before a renewal hangs.
func (f Finding) HasSlowReplies() bool {
	return f.Race == races.SlowRenewal.Name || f.Race == races.SlowAcquisition.Name
}
