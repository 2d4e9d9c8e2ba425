package sequences

import (
	"cmp"
	"slices"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
)

// severity orders the outcomes of runs, the worst first.
type severity int

const (
	twoHolders severity = iota
	unprotected
	blocked
	fails
	cannotWork // a false loss or a missing script, which a mere delay must not hide
	delay
	unjudged
	harmless
)

// violation is a broken rule or, with the severity unjudged, one that the run could not check.
type violation struct {
	severity severity
	promise  oracle.Invariant
	text     string
	cause    cause.Cause        // "": the run shows no particular one
	conflict trace.ConflictKind // "": the timeline has no mark
	object   *lockObject        // whose lock it concerns
	event    int                // that breaks the rule, counted from 1; 0: the last one
	against  int                // the earlier event that it conflicts with; 0: none
	overlap  int                // a later event, in which a second holder enters; it ends the timeline instead of event. 0: none
}

// violate keeps a violation if its promise is checked, and if it is the worst of the run.
func (r *run) violate(v violation) {
	if v.severity != unjudged && slices.ContainsFunc(r.processes, func(p *process) bool { return p.script == missing }) {
		v.severity, v.text = min(v.severity, cannotWork), withScriptAdvice(v.text)
	}
	checked := r.bounds.Check == nil || v.promise == oracle.Sound || slices.Contains(r.bounds.Check, v.promise)
	worstSoFar := r.worst == nil || v.severity < r.worst.severity
	if r.learning || !checked || !worstSoFar {
		return
	}
	r.locked(func() {
		v.event = cmp.Or(v.event, len(r.log.entries))
		r.worst = &v
	})
	r.over = r.over || v.severity == twoHolders
}

// outcome is the result of a run.
type outcome struct {
	severity severity
	next     []*step // that are worth trying after the sequence
	final    bool    // no further run is possible, or would mean anything

	run    *run
	ending *verdict.Report // if no rule has decided
}

// outcome is called when the bubble has ended, with what the lock did to it.
func (r *run) outcome(problem *bubble.Problem) outcome {
	found := outcome{severity: harmless, run: r}
	if lacks := r.server.Lacks(); lacks != "" { // all else may be a reaction to that
		return outcome{severity: unjudged, final: true, run: r, ending: new(verdict.OfMissingFeature(lacks))}
	}
	if problem != nil {
		found.severity, found.ending, found.final = unjudged, new(verdict.OfProblem(problem)), !problem.Cause.IsPanic()
		if problem.Fault {
			found.severity = fails
		}
	}
	if r.worst != nil && r.worst.severity < found.severity {
		found.severity, found.ending = r.worst.severity, nil
	}
	return found
}

func (o outcome) report() verdict.Report {
	r := o.run
	r.mu.Lock()
	defer r.mu.Unlock()
	report, shown := verdict.Report{Verdict: verdict.Holds}, violation{object: r.objects[firstObject], event: len(r.log.entries)}
	if o.ending != nil {
		report = *o.ending
	} else if o.severity == unjudged {
		report = verdict.Report{Verdict: verdict.NotJudged, Cause: r.worst.cause, Reason: r.worst.text}
	} else if r.worst != nil {
		shown = *r.worst
		report.Verdict, report.Violation = verdict.Broken, oracle.Violation{Invariant: shown.promise, Text: shown.text}
		report.Cause = shown.cause
	}
	timeline, inserted := r.log.timeline(shown)
	report.Trace, report.Schedule = timeline, r.steps.String()
	if inserted > 0 && shown.text != "" {
		report.Violation.Text = withClockNote(shown.text, inserted)
	}
	if report.Verdict == verdict.Broken && len(report.Trace) > 0 {
		report.Violation.At = report.Trace[len(report.Trace)-1].At
	}
	return report
}
