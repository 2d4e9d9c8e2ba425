// Package verdict reports what runs say about a lock. Begin with Report, the result of a race or of an
// exploration; then RunRace, which runs a race and reports on it.
//
// # Adding an output format
//
// Every format is created from a Report, and not from the text of another format.
//
//  1. Write a function that takes a trace.Trace, in a new package next to drawing (text) and picture (SVG). drawing.Steps
//     describes the events in words, and combines repeated events. For LeaseEnded and StillFree, Action is empty, so your format
//     needs its own text.
//  2. Show which step breaks the promise. Its Conflict says what is wrong, and its Against is the number of the earlier step with
//     which it conflicts. The first step has the number 1, and 0 means that there is none.
//  3. To offer the format in make judge, add its name next to json in lab/judge.go, also in the error message; lab/judge_json.go
//     is an example. Conclusion.Violations has a run for each broken promise. The violation of a rule has a Transcript instead,
//     and if the lock has ended its process, there is only a Story.
//  4. Add the format to FORMAT in simulations/docs/commands.md, in both languages.
//  5. Test the function with simulations.Play: gc-pause breaks stage 2 and holds on stage 3, and node-down on quorum has three
//     servers. Then run make docs and "go test -tags long -run Judge ./simulations/internal/cli/lab".
package verdict

import (
	"slices"
	"testing"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/printable"
	"redislocklab/simulations/internal/ui/drawing"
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
		return drawing.HoldsWord()
	case Broken:
		return drawing.BrokenWord()
	case Stopped:
		return i18n.Text("stopped")
	case NotJudged:
		return i18n.Text("not judged")
	}
	return string(v)
}

// Report is the result of a race, or of an exploration. encoding/json writes it and reads it back.
type Report struct {
	Verdict   Verdict          `json:"verdict"`
	Cause     cause.Cause      `json:"cause,omitempty"`     // of Violation, of Reason or of a limited pass, if it has a name
	Violation oracle.Violation `json:"violation,omitzero"`  // of a promise that was checked, if Broken
	Reason    string           `json:"reason,omitempty"`    // if NotJudged or NotOffered
	Lacks     string           `json:"lacks,omitempty"`     // the command that is the reason, because the embedded Redis lacks it: "HPEXPIRE"
	Sentence  string           `json:"sentence,omitempty"`  // Violation.Text as a whole sentence, if the lock has ended its bubble
	Calls     string           `json:"calls,omitempty"`     // that have led to a panic or another end of the bubble, in whole lines
	Trace     trace.Trace      `json:"events,omitempty"`    // of the race, or of the run that breaks a promise
	Point     int              `json:"point,omitempty"`     // the number of events with which the race has made its point; 0: all
	Schedule  string           `json:"schedule,omitempty"`  // replays the run; "" for a race
	Tries     int              `json:"tries,omitempty"`     // runs until the promise broke; 0 unless the lock is nondeterministic
	Schedules int              `json:"schedules,omitempty"` // within the bounds
	States    int              `json:"states,omitempty"`    // the different states that they lead through
	Runs      int              `json:"runs,omitempty"`      // executed to visit all states
	Commands  int              `json:"commands,omitempty"`  // sent in all these runs

	// Preflight means that the checks of package preflight gave this result, so the race or the search never began.
	Preflight bool `json:"preflight,omitempty"`
}

// Of returns the report on the run in w, which has ended.
func Of(w *world.World) Report {
	r := Report{Verdict: Holds, Trace: withSources(w.Trace()), Lacks: w.Lacks()}
	if r.Lacks != "" {
		missing := OfMissingFeature(r.Lacks)
		missing.Trace = r.Trace
		return missing
	}
	if v := w.Broken(); v != nil {
		r.Verdict, r.Violation = Broken, *v
	}
	return r
}

// withSources returns a copy of a run that has the lines of the lock and the names of its scripts, instead of callers.
func withSources(run trace.Trace) trace.Trace {
	run = slices.Clone(run)
	for i, e := range run {
		if e.Callers != nil {
			run[i].Source = bubble.LockLine(e.Callers[:])
		}
	}
	faultsim.NameScripts(run)
	return run
}

// OfMissingFeature returns the report on a lock that has used a feature that the embedded Redis lacks.
func OfMissingFeature(feature string) Report {
	reason := i18n.Sprintf("%s is unknown to the embedded Redis", i18n.Lookup(feature))
	return Report{Verdict: NotJudged, Cause: cause.MissingFeature, Lacks: feature, Reason: reason}
}

// OfProblem returns the report on a lock that ended its run, as by a panic.
func OfProblem(problem *bubble.Problem) Report {
	if !problem.Fault {
		return Report{Verdict: NotJudged, Cause: problem.Cause, Reason: problem.Text}
	}
	violation := oracle.Violation{Invariant: oracle.Sound, Text: problem.Text}
	report := Report{Verdict: Broken, Cause: problem.Cause, Violation: violation, Sentence: problem.Sentence, Calls: problem.Calls}
	if problem.Trace != nil {
		report.Trace = withSources(*problem.Trace)
	}
	return report
}

// secondHalf explains why a lock can break no-orphan in a race, and keep it in every interleaving.
const secondHalf = "Recovery from a lost reply is optional, but stages 4 and 5 promise it."

// String draws the timeline in the language of the output. Below it is the promise that was broken, if one was.
func (r Report) String() string {
	timeline, sentences := r.Parts()
	switch {
	case sentences == "":
		return drawing.Lanes(timeline)
	case len(timeline) == 0:
		return sentences
	}
	return drawing.Lanes(timeline) + "\n" + sentences
}

// Parts returns the events that String draws, and the sentences below them. Either can be empty.
func (r Report) Parts() (timeline trace.Trace, sentences string) {
	switch r.Verdict {
	case NotOffered:
		return nil, i18n.Sprintf("Not applicable: %s.", r.Reason) + "\n"
	case NotJudged:
		if r.Lacks != "" {
			return nil, i18n.Sprintf("The embedded Redis does not support %s.", i18n.Lookup(r.Lacks)) + "\n" +
				i18n.Text("REDIS_URL=redis://127.0.0.1:6379 runs the race on your own server.") + "\n"
		}
		return nil, i18n.Sprintf("Not judged: %s.", r.Reason) + "\n"
	case Broken:
		if len(r.Trace) == 0 || r.Cause.IsPanic() { // the violation names the line
			return r.Trace, r.Calls + r.violation() + "\n"
		}
		text := r.violation() + "\n"
		if r.Violation.Invariant == oracle.NoOrphan && r.Trace[len(r.Trace)-1].Conflict.Kind == trace.OwnKey {
			text += i18n.Text(secondHalf) + "\n"
		}
		if lines := drawing.SourceLines(r.upToMistake()); lines != "" {
			text += lines + "\n"
		}
		if r.Tries > 0 {
			text += i18n.Sprintf("The lock is nondeterministic: this run broke the promise on attempt %d.", r.Tries) + "\n"
		}
		return r.Trace, text
	}
	return r.Shown(), ""
}

// upToMistake omits the events that only show the consequence of a violation, such as the attempt of a second process
// after an Unlock that has not released the lock.
func (r Report) upToMistake() trace.Trace {
	for i, e := range r.Trace {
		switch {
		case e.Conflict.Kind != "":
			return r.Trace[:i+1]
		case r.Cause == cause.DoesNotRelease && e.Actor != "" && e.Actor != r.Trace[0].Actor:
			return r.Trace[:i]
		}
	}
	return r.Trace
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

// Require fails t unless the verdict is as expected. If it is Broken, the promise must be that one.
func (r Report) Require(t *testing.T, want Verdict, about oracle.Invariant) {
	t.Helper()
	if r.Verdict != want {
		t.Fatalf("expected the verdict %s, got %s\n\n%s", want, r.Verdict, r)
	}
	if r.Verdict == Broken && r.Violation.Invariant != about {
		t.Fatalf("expected that %s breaks, got %s\n\n%s", about, r.Violation.Invariant, r)
	}
}

// RunRace runs a race and reports on it. If the race has a fault that can strike at any command of a call,
// there is one run for each command, until a promise breaks. inWorld calls its argument with a new world,
// and closes that world afterwards.
func RunRace(s world.Scenario, inWorld func(run func(w *world.World))) Report {
	run := func(nth int) (report Report, struck bool) {
		inWorld(func(w *world.World) {
			var offered bool
			offered, struck = w.RunScenario(s, nth)
			if offered {
				report = ofScenario(w)
			} else {
				report.Verdict = NotOffered
				switch {
				case s.Nodes > len(w.Redis):
					report.Reason = i18n.Sprintf("the race needs %d Redis servers, and the lock uses %d", s.Nodes, len(w.Redis))
				case s.Renews:
					report.Reason = i18n.Text("the race needs a lock that reports a loss through Context()")
				default:
					report.Reason = i18n.Text("the race needs a lock that can wait, with Lock(ctx, ttl)")
				}
			}
		})
		return report, struck
	}
	report, struck := run(1)
	for nth := 2; struck && report.Verdict == Holds; nth++ {
		var next Report
		next, struck = run(nth)
		if struck { // the call has an nth command
			report = next
		}
	}
	return report
}

// ofScenario is Of for a race, which holds only if it has tested the lock.
func ofScenario(w *world.World) Report {
	report := Of(w)
	report.Point = w.Point()
	if reason, skipped := w.Untested(); reason != "" && report.Verdict == Holds {
		report.Verdict, report.Cause, report.Reason = NotJudged, cause.RaceUntested, reason
		if skipped {
			report.Verdict, report.Cause = NotOffered, ""
		}
	}
	return report
}
