package findings

import (
	"cmp"

	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
)

// Exit explains why a child process has ended before it has finished: by a crash of the lock, or for a reason.
type Exit struct {
	Cause   cause.Cause
	Culprit cause.Culprit
	At      string // the line of the lock
	Detail  string // the fatal line of the Go runtime, the function that exits, the state of a blocked goroutine, or the report of a data race
	Calls   string // see childreport.Ending
	Reason  string // why the lock cannot be judged, unless it has crashed

	Watchdog string // the line at which it keeps running while Unlock waits; "": that is not the case
	Sequence string // of calls, in which the process has ended; "": none
}

// crashes has the sentence for each cause of an exit that is the fault of the lock.
var crashes = map[cause.Cause]func(e Exit, noun string) string{
	cause.Fatal: endsTheProcess,
	cause.Exit:  endsTheProcess,
	cause.SilentExit: func(_ Exit, noun string) string {
		return i18n.Sprintf("The process exited during this step. Does the %s call os.Exit or log.Fatal?", noun)
	},
	cause.Deadlock: func(e Exit, noun string) string {
		return i18n.Sprintf("The %s is blocked at %s: it waits for a mutex that another call holds.", noun, e.At)
	},
	cause.BlockedGoroutine: func(e Exit, noun string) string {
		return i18n.Sprintf("One of the %s's goroutines never exits. It is blocked at %s (%s).", noun, e.At, e.Detail)
	},
	cause.OpenSubscription: func(_ Exit, noun string) string {
		return i18n.Sprintf("A subscription is never closed. Does every return path of the %s close it?", noun)
	},
	cause.OutOfMemory: func(e Exit, noun string) string {
		return i18n.Sprintf("The %s uses more and more memory at %s.", noun, e.At)
	},
	cause.Stuck: func(e Exit, noun string) string {
		if e.Watchdog != "" {
			return i18n.Sprintf("Unlock is waiting at %s, while the watchdog keeps running at %s.", e.At, e.Watchdog)
		}
		return i18n.Sprintf("The %s does not return from %s. Is there an infinite loop, or one that never sleeps? Or is it waiting for a goroutine that nothing has stopped?", noun, e.At)
	},
}

func endsTheProcess(e Exit, noun string) string {
	return i18n.Sprintf("The %s ends the process at %s:", noun, e.At)
}

// Crashed reports whether the lock has ended the process by its own fault.
func (e Exit) Crashed() bool { return crashes[e.Cause] != nil }

// Crash says how the lock has ended the process, and where; "" if it has not.
func (e Exit) Crash() string {
	sentence, fatal := e.crashParts()
	if fatal == "" {
		return sentence
	}
	return sentence + "\n" + fatal
}

// crashParts returns the sentence of Crash, and the fatal line if there is one.
func (e Exit) crashParts() (sentence, fatal string) {
	if !e.Crashed() {
		return "", ""
	}
	switch {
	case e.Cause == cause.Fatal:
		fatal = e.Detail
	case e.Cause == cause.Exit && e.Culprit == cause.Handler:
		fatal = "fatal error: the handler calls " + e.Detail // in English, like the lines of the runtime
	case e.Cause == cause.Exit:
		fatal = "fatal error: the lock calls " + e.Detail
	}
	return crashes[e.Cause](e, e.Culprit.Noun()), fatal
}

// ProcessEnded records how the process has ended in the last step, and reports whether another child should take the
// steps after it. It should not if they would end in the same way, as the other races would after a simulated one.
func (j *Judged) ProcessEnded(e Exit) (canContinue bool) {
	last := j.Last()
	switch {
	case e.Crashed() && e.Sequence != "":
		j.replaceLast(last.crashedInSequence(e))
		return true
	case last.RuleName != "":
		j.replaceLast(last.endedInRule(e))
		return true
	}
	j.KeepFirstExit(e)
	crashedInExploration := e.Crashed() && last.Bounds != nil
	return crashedInExploration || last.OnServer // a program may exit when it loses its lock
}

func (j *Judged) replaceLast(f Finding) { j.Findings[len(j.Findings)-1] = f }

// KeepFirstExit records the first crash, and the first reason not to judge. For Cause, a crash counts more than a reason.
func (j *Judged) KeepFirstExit(e Exit) {
	if !e.Crashed() {
		j.Reason = cmp.Or(j.Reason, e.Reason)
	}
	firstExit := j.Ended == Exit{}
	firstCrash := e.Crashed() && !j.Ended.Crashed()
	if firstExit || firstCrash {
		j.Ended, j.Cause, j.Crash = e, e.Cause, e.Crash()
	}
}

// endedInRule returns the result of a rule in which the process has ended. A crash breaks the rule.
func (f Finding) endedInRule(e Exit) Finding {
	if e.Crashed() {
		f.Verdict = verdict.Broken
	} else {
		f = f.With(verdict.Report{Verdict: verdict.NotJudged, Reason: e.Reason})
	}
	f.Cause, f.Message, f.Transcript = e.Cause, e.Crash(), e.Calls
	return f
}

// crashedInSequence returns the result of the sequences if the lock has crashed in one of them. The run has ended with the
// process, so there is no timeline.
func (f Finding) crashedInSequence(e Exit) Finding {
	calls := i18n.Sprintf("The calls of this run: %s", sequences.Calls(e.Sequence))
	return f.With(verdict.Report{
		Verdict: verdict.Broken, Cause: e.Cause, Schedule: e.Sequence, Schedules: f.Schedules,
		Violation: oracle.Violation{Invariant: oracle.Sound, Text: e.Crash() + "\n" + calls},
	})
}
