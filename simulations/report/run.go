package report

import (
	"cmp"
	"fmt"
	"html/template"
	"net/url"
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/picture"
	"redislocklab/simulations/translate"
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
	name := cmp.Or(s.Race, s.Schedule)
	if translate.Chinese() {
		return name + "（" + s.Lock + "）"
	}
	return name + " on " + s.Lock
}

// Picture returns the drawing of the whole run, because the address of the page can name any step.
func (s Run) Picture() picture.Picture { return picture.Of(s.Trace, s.Verdict == verdict.Broken) }

// Sentence says what happens, what the promise means, and how it was broken.
func (s Run) Sentence() string {
	if translate.Chinese() {
		return s.chineseSentence()
	}
	text := fmt.Sprintf("%s%s.", strings.ToUpper(s.What[:1]), s.What[1:])
	switch {
	case s.Verdict == verdict.Broken:
	case s.About == "":
		return text + " It breaks no promise of this lock."
	default:
		return fmt.Sprintf("%s The promise %s is kept: %s", text, s.About, s.About.MeaningIn(s.Trace))
	}
	text = fmt.Sprintf("%s The promise %s: %s This run breaks it", text, s.Violation.Invariant, s.Violation.Invariant.MeaningIn(s.Trace))
	if steps := drawing.Steps(s.Trace); steps[len(steps)-1].Against > 0 {
		text += fmt.Sprintf(" in steps %d and %d", steps[len(steps)-1].Against, len(steps))
	}
	return text + ": " + s.Violation.Text + "."
}

// Promise says briefly how a promise was broken, or which promise was kept.
func (s Run) Promise() string {
	switch {
	case s.Verdict == verdict.Broken:
		return s.Violation.String()
	case translate.Chinese():
		return string(s.About) + "：" + translate.Text(s.About.MeaningIn(s.Trace))
	}
	return fmt.Sprintf("%s: %s", s.About, s.About.MeaningIn(s.Trace))
}
