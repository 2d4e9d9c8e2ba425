// Package verdict reports what runs say about a lock. Begin with Report, the result of a race or of an
// exploration; then run.go, which runs a race and reports on it.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package verdict

import (
	"fmt"

	"redislocklab/simulations/bubble"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/printable"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/world"
)

// Verdict is the result in one word.
type Verdict string

const (
	Holds      Verdict = "holds"
	Broken     Verdict = "BROKEN"
	Stopped    Verdict = "stopped" // before everything was tried; no promise was broken until then
	NotOffered Verdict = "–"       // the lock lacks a method that the race needs, or uses too few servers
	NotJudged  Verdict = "not judged"
)

// Word returns the verdict in the language of the output.
func (v Verdict) Word() string {
	switch v {
	case Holds:
		return i18n.Text("holds")
	case Broken:
		return i18n.Text("BROKEN")
	case Stopped:
		return i18n.Text("stopped")
	case NotJudged:
		return i18n.Text("not judged")
	}
	return string(v)
}

// Report is the result of a race, or of an exploration. encoding/json writes it and reads it back.
type Report struct {
	Verdict   Verdict         `json:"verdict"`
	Cause     cause.Cause     `json:"cause,omitempty"`     // of Violation or Reason, if it has a name
	Violation judge.Violation `json:"violation,omitzero"`  // of a promise that was checked, if Broken
	Reason    string          `json:"reason,omitempty"`    // if NotJudged or NotOffered
	Lacks     string          `json:"lacks,omitempty"`     // the command that is the reason, because the embedded Redis lacks it: "HPEXPIRE"
	Trace     trace.Trace     `json:"events,omitempty"`    // of the race, or of the run that breaks a promise
	Point     int             `json:"point,omitempty"`     // the number of events with which the race has made its point; 0: all
	Schedule  string          `json:"schedule,omitempty"`  // replays the run; "" for a race
	Tries     int             `json:"tries,omitempty"`     // runs until the promise broke; 0 unless the lock is nondeterministic
	Schedules int             `json:"schedules,omitempty"` // within the bounds
	States    int             `json:"states,omitempty"`    // the different states that they lead through
	Runs      int             `json:"runs,omitempty"`      // executed to visit all states
	Commands  int             `json:"commands,omitempty"`  // sent in all these runs
}

// Of returns the report on the run in w, which has ended.
func Of(w *world.World) Report {
	r := Report{Verdict: Holds, Trace: w.Trace(), Lacks: w.Lacks()}
	for i, e := range r.Trace {
		if e.Callers != nil {
			r.Trace[i].Source, r.Trace[i].Callers = bubble.LockLine(e.Callers[:]), nil
		}
	}
	if r.Lacks != "" {
		r.Verdict, r.Cause, r.Reason = NotJudged, cause.MissingFeature, r.Lacks+" is unknown to the embedded Redis"
	} else if v := w.Broken(); v != nil {
		r.Verdict, r.Violation = Broken, *v
	}
	return r
}

// OfProblem returns the report on a lock that ended its run, as by a panic.
func OfProblem(problem *bubble.Problem) Report {
	if !problem.Fault {
		return Report{Verdict: NotJudged, Cause: problem.Cause, Reason: problem.Text}
	}
	return Report{Verdict: Broken, Cause: problem.Cause, Violation: judge.Violation{Invariant: judge.Sound, Text: problem.Text}}
}

// secondHalf explains why a lock can break no-orphan in a race, and keep it in every interleaving.
const secondHalf = "Only locks that can wait promise this half of no-orphan, about lost replies."

// String draws the timeline in the language of the output. Below it is the promise that was broken, if one was.
func (r Report) String() string {
	switch r.Verdict {
	case NotOffered:
		return "Not for this lock: " + r.Reason + ".\n"
	case NotJudged:
		if r.Lacks != "" {
			return "The embedded Redis does not support " + r.Lacks + ".\nREDIS_URL=redis://127.0.0.1:6379 runs the race on your own server.\n"
		}
		return "Not judged: " + r.Reason + ".\n"
	case Broken:
		if len(r.Trace) == 0 {
			return r.violation() + "\n"
		}
		text := drawing.Lanes(r.Trace) + "\n" + r.violation() + "\n"
		if r.Violation.Invariant == judge.NoOrphan && r.Trace[len(r.Trace)-1].Conflict.Kind == trace.OwnKey {
			text += translate.Text(secondHalf) + "\n"
		}
		if lines := drawing.SourceLines(r.Trace); lines != "" {
			text += lines + "\n"
		}
		if r.Tries > 0 {
			text += fmt.Sprintf("The lock is nondeterministic: this run broke the promise at attempt %d.\n", r.Tries)
		}
		return text
	}
	return drawing.Lanes(r.Shown())
}

// Shown is the part of the trace that is drawn. A race that holds ends when it has made its point.
func (r Report) Shown() trace.Trace {
	if r.Verdict == Holds && 0 < r.Point && r.Point < len(r.Trace) {
		return r.Trace[:r.Point]
	}
	return r.Trace
}

// violation describes the violation, which may quote an error or a panic of the lock.
func (r Report) violation() string { return printable.Text(r.Violation.String(), 4000) }
