package userlock

import (
	"bytes"
	"cmp"
	"strings"
	"time"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/printable"
)

// Judged is the result for a lock. A lock that could not be judged has Compiler, Crash or Reason.
type Judged struct {
	Compiler string             // the compiler's errors, or why the lock cannot be built; then there is nothing else
	Files    Files              // of an exercise, as they were judged
	Methods  []string           // that the lock offers: "TryLock"; nil for an exercise
	Key      string             // of the lock with the name "order"; "" for an exercise
	RealTime string             // why the lock of a program is judged only in real time; "": it is simulated
	Promises []oracle.Invariant // that count: those that the lock makes, or those that the request names
	Renews   []string           // the methods after which the lock sends commands by itself, as a watchdog does
	Lease    string             // how the lease differs from the TTL, in one sentence; "": it does not
	Unseen   string             // what the judge could not find out about the lock, in one sentence
	Ignored  []string           // the exported methods of the lock that the judge does not call
	Findings []Finding          // in order; the last one may have ended the process
	Crash    string             // how the lock ended the process
	Reason   string             // why the lock cannot be judged
	Advice   string             // the likely mistake in an exercise
	Printed  string             // by the lock; of an exercise, only in the last run

	Cause cause.Cause // of Crash, or of Reason if there is no crash; "": no decision depends on it
	ended exit        // the source of Cause

	// BoundToContext: the watchdog ends with the context that was passed to TryLock.
	BoundToContext bool

	// reentrant: the holder of a program's lock can acquire it again. For a lock in Go, a rule shows that.
	reentrant bool

	// unsentScript: without any fault, the lock has got NOSCRIPT and has not sent the script.
	unsentScript bool

	// choice is zero unless the lock is a program.
	choice ttlChoice

	// OnlyCrashes: only the first half of the promise no-orphan counts.
	OnlyCrashes bool

	// Incomplete: the judge has skipped the remaining steps, because the lock has ended the process.
	Incomplete bool
}

// Ran reports whether the judge finished.
func (j Judged) Ran() bool { return j.Compiler == "" && j.Reason == "" && j.Crash == "" }

// Done reports whether all steps were judged and hold.
func (j Judged) Done() bool {
	return j.Ran() && j.Last().Verdict == verdict.Holds
}

// Last returns the last finding: of an exercise, the one that decides.
func (j Judged) Last() (last Finding) {
	if n := len(j.Findings); n > 0 {
		last = j.Findings[n-1]
	}
	return last
}

// CrashParts returns Crash as its sentence, and the fatal line after it if there is one.
func (j Judged) CrashParts() (sentence, fatal string) {
	sentence, fatal = j.ended.crashParts()
	if fatal == "" {
		return j.Crash, ""
	}
	return printable.Text(sentence, longestMessage), printable.Text(fatal, longestMessage)
}

// add adds the results of another child. It has examined the lock again, and continued with the steps.
func (j *Judged) add(next Judged) {
	next.Findings, next.Printed = append(j.Findings, next.Findings...), j.Printed+next.Printed
	next.Reason, next.Crash = j.Reason, j.Crash
	next.Cause, next.ended = j.Cause, j.ended
	*j = next
}

// processEnded records how the process has ended in the last step, and reports whether another child should take the
// steps after it. It should not if they would end in the same way, as the other races would after a simulated one.
func (j *Judged) processEnded(e exit) (canContinue bool) {
	last := j.Last()
	switch {
	case e.crashed() && e.sequence != "":
		j.replaceLast(last.crashedInSequence(e))
		return true
	case last.RuleName != "":
		j.replaceLast(last.endedInRule(e))
		return true
	}
	j.keepFirstExit(e)
	crashedInExploration := e.crashed() && last.Bounds != nil
	return crashedInExploration || last.OnServer // a program may exit when it loses its lock
}

// endedBeforeFirstStep records the end of a later child that has no finding. Its reason matters only if the lock is not
// broken already: it then says why steps are missing.
func (j *Judged) endedBeforeFirstStep(child outcome, lock Lock) {
	j.Printed += child.Printed
	j.Incomplete = true
	if !child.exit.crashed() && j.Conclude(lock).Verdict != verdict.Broken {
		j.keepFirstExit(child.exit)
	}
}

func (j *Judged) replaceLast(f Finding) { j.Findings[len(j.Findings)-1] = f }

// keepFirstExit records the first crash, and the first reason not to judge. For Cause, a crash counts more than a reason.
func (j *Judged) keepFirstExit(e exit) {
	if !e.crashed() {
		j.Reason = cmp.Or(j.Reason, e.reason)
	}
	firstExit := j.ended == exit{}
	firstCrash := e.crashed() && !j.ended.crashed()
	if firstExit || firstCrash {
		j.ended, j.Cause, j.Crash = e, e.cause, e.crash()
	}
}

// Finding is the result of one step. The child process returns it as JSON. There are five kinds of step:
//
//	a race              has Race
//	an exploration      has Bounds
//	sequences of calls  have Sequences
//	a single rule       has RuleName
//	several rules       of a Checklist have Group, if they are a RuleGroup with a Number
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
	Group      int    // the Number of a RuleGroup
	Rules      int    // how many rules have held
	Rule       string // the rule that does not hold, in one sentence
	Asked      string // the line that checks it: "contract/common.go:120"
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

// with returns the finding with the result of a run or of an exploration. Nothing else copies the fields of a run.
func (f Finding) with(r verdict.Report) Finding {
	f.Verdict, f.Cause, f.Reason, f.Invariant = r.Verdict, r.Cause, r.Reason, r.Violation.Invariant
	f.Commands, f.Schedules, f.Run = r.Trace.Commands(), r.Schedules, &r
	return f
}

// endedInRule returns the result of a rule in which the process has ended. A crash breaks the rule.
func (f Finding) endedInRule(e exit) Finding {
	if e.crashed() {
		f.Verdict = verdict.Broken
	} else {
		f = f.with(verdict.Report{Verdict: verdict.NotJudged, Reason: e.reason})
	}
	f.Cause, f.Message, f.Transcript = e.cause, e.crash(), e.calls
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
		return ruleSchedule(f.RuleName)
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

// render fills the fields that are not in JSON. Only the parent process calls it.
func (f *Finding) render() {
	f.Story = f.Message + f.introduceSlowNetwork()
	if f.RuleName != "" {
		f.Story = f.Transcript + f.Story
	}
	if f.Run != nil {
		f.Story += f.Run.String()
	}
}

// Files are the contents of a package's files, by name.
type Files map[string][]byte

// Todo returns the line of lock.go, or else of handler.go, that is marked as the place to change, or 0.
func (f Files) Todo() int {
	text, isLock := f["lock.go"]
	if !isLock {
		text = f[shopcheck.HandlerFile]
	}
	before, _, marked := bytes.Cut(text, []byte("// TODO"))
	if !marked {
		return 0
	}
	return bytes.Count(before, []byte("\n")) + 1
}
