package report

import (
	"cmp"
	"html/template"
	"net/url"
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/picture"
	"redislocklab/simulations/verdict"
)

// Run is the run of a race or of a schedule on a lock.
type Run struct {
	Race     string // "gc-pause"; "" for a schedule
	What     string // what happens, in one line
	About    judge.Invariant
	Schedule string // "" for a race
	Lock     string
	Again    string // the command that repeats the run
	Folder   string // with the source code of the lock; "": the lock is one of the lab's
	Caption  string // of a highlight: what happens in this run
	verdict.Report

	NotPromised bool // the lock does not promise what the race tests
}

// Drawn reports whether the run has something to draw. A lock that cannot be judged has no complete run.
func (s Run) Drawn() bool {
	return len(s.Trace) > 0 && s.Verdict != verdict.NotJudged
}

// Address returns the fragment of the page's URL that opens the run: "race=gc-pause&lock=stage2_owner_token".
func (s Run) Address() string {
	if s.Race == "" {
		return "schedule=" + escape(s.Schedule) + "&lock=" + escape(s.Lock)
	}
	return "race=" + escape(s.Race) + "&lock=" + escape(s.Lock)
}

// escape escapes a name for an address. The names of the lab's own locks stay as they are.
func escape(name string) string {
	return strings.NewReplacer("%2F", "/", "&", "%26", "=", "%3D").Replace(url.PathEscape(name))
}

// Link returns the relative URL of the run.
func (s Run) Link() template.URL { return template.URL("#" + s.Address()) }

// Name returns the heading of the run.
func (s Run) Name() string {
	return i18n.Sprintf("%s on %s", cmp.Or(s.Race, s.Schedule), s.Lock)
}

// Picture returns the drawing of the whole run, because the address of the page can name any step.
func (s Run) Picture() picture.Picture { return picture.Of(s.Trace, s.Verdict == verdict.Broken) }

// Sentence says what happens, what the promise means, and how it was broken.
func (s Run) Sentence() string {
	what := i18n.Capitalize(i18n.Lookup(s.What))
	switch {
	case s.Verdict == verdict.Broken:
	case s.About == "":
		return i18n.Sprintf("%s. It breaks no promise of this lock.", what)
	default:
		return i18n.Sprintf("%s. The promise %s is kept: %s", what, s.About, s.About.MeaningIn(s.Trace))
	}
	promise, steps := s.Violation.Invariant, drawing.Steps(s.Trace)
	if against := steps[len(steps)-1].Against; against > 0 {
		return i18n.Sprintf("%s. The promise %s: %s This run breaks it in steps %d and %d: %s.",
			what, promise, promise.MeaningIn(s.Trace), against, len(steps), s.Violation.Text)
	}
	return i18n.Sprintf("%s. The promise %s: %s This run breaks it: %s.", what, promise, promise.MeaningIn(s.Trace), s.Violation.Text)
}

// Promise says briefly how a promise was broken, or which promise was kept.
func (s Run) Promise() string {
	if s.Verdict == verdict.Broken {
		return s.Violation.String()
	}
	return i18n.Sprintf("%s: %s", s.About, s.About.MeaningIn(s.Trace))
}
