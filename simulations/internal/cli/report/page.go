// Package report writes everything that the lab can show into one HTML page. The page needs no network.
// Without JavaScript it shows all runs, one below the other. Start with run.go, which runs the races; source.go
// finds the source code of their commands. This file has the races that the page shows first, and writes the page:
// page.html.tmpl has its structure, state.js finds the run that the URL names, page.js shows it, and scroll.js
// brings it into view. narrate.go writes the status line's sentences. The files named shop.* add the ticket shop.
//
// In the source code, a frame marks the line that sent the latest command, or that caused the violation. "In between" lists what
// happened between two commands of one process. .github/workflows/site.yml can publish the page after every push.
package report

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html/template"
	"io"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/picture"
)

// Page is the content of the page. Its texts are in the language of the output; the title of a table may also be a message
// of i18n.Mark.
type Page struct {
	Title      string      // "": it is about the locks of the lab
	Summary    []string    // paragraphs at the top: what a verdict means
	Undrawn    []Undrawn   // shown below the summary
	Highlights []Highlight // the page opens with the first one, unless Lab chose another
	Tables     []Table
	Orders     []Run // the result of the explorer, for each lock
	Asked      []Run // additional schedules, which the start page does not list
	Games      []Game

	shop    [][]shopRun // a row for each handler, and a column for each situation
	opening int         // the index of the highlight that the page opens with
}

// Undrawn is a violation that has no run to draw.
type Undrawn struct {
	Text   string // keeps its lines, because it may quote a message of the Go runtime
	Remark string // as in a Run
}

// Table has the results of several races: a row for each race, and a column for each lock.
type Table struct {
	Title string
	Locks []string
	Rows  [][]Run

	note string // a paragraph below the title
}

// Inapplicable explains the table's dashes, with one sentence for each reason. It names the locks, because a reader would
// otherwise take a stage's reason for that of their own lock.
func (t Table) Inapplicable() (sentences []string) {
	var reasons []string
	locks, races := map[string][]string{}, map[string][]string{}
	for _, r := range slices.Concat(t.Rows...) {
		if r.Verdict == verdict.NotOffered {
			reasons = appendNew(reasons, r.Reason)
			locks[r.Reason] = appendNew(locks[r.Reason], r.Lock)
			races[r.Reason] = appendNew(races[r.Reason], r.Race)
		}
	}
	comma := i18n.TextIn("between names", ", ")
	for _, reason := range reasons {
		sentences = append(sentences, i18n.Sprintf("%s: not applicable to %s, because %s.",
			strings.Join(races[reason], comma), strings.Join(locks[reason], comma), reason))
	}
	return sentences
}

// appendNew appends a name unless the list already has it.
func appendNew(names []string, name string) []string {
	if slices.Contains(names, name) {
		return names
	}
	return append(names, name)
}

var (
	//go:embed page.html.tmpl
	pageTemplate string
	//go:embed page.css
	pageStyle string
	//go:embed state.js
	stateScript string
	//go:embed page.js
	pageScript string
	//go:embed scroll.js
	scrollScript string
	//go:embed game.html.tmpl
	gameTemplate string
	//go:embed game.js
	gameScript string
	//go:embed shop.html.tmpl
	shopTemplate string
	//go:embed shop.js
	shopScript string
)

// namePart matches one part of a name, which may break after an underscore or a slash.
var namePart = regexp.MustCompile(`[^_/]*[_/]?`)

func pageTemplates() *template.Template {
	var said narration
	functions := template.FuncMap{
		"inc":   func(i int) int { return i + 1 },
		"parts": func(name string) []string { return namePart.FindAllString(name, -1) },
		"note":  func(t Table) string { return t.note },

		"schedules": func(n int) string {
			return i18n.Count(n, i18n.Mark("0 schedules"), i18n.Mark("1 schedule"), i18n.Mark("%d schedules"))
		},

		"narrate":          said.add,
		"sentences":        func() []string { return said.sentences }, // call it after the last run
		"narrateViolation": narrateViolation,

		// The templates of picture also have "text", which is i18n.Sprintf. "markup" is for a message with tags.
		"markup": func(message string) template.HTML { return template.HTML(i18n.Lookup(message)) },
		"lookup": func(marked any) string { return i18n.Lookup(fmt.Sprint(marked)) },
		"textIn": i18n.TextIn,
	}
	return template.Must(template.Must(picture.Templates.Clone()).Funcs(functions).New("page").Parse(pageTemplate + gameTemplate + shopTemplate))
}

// script returns the script of the page, after the translations of its messages.
func script() string {
	source := stateScript + gameScript + shopScript + scrollScript + pageScript
	translations := map[string]string{}
	for _, message := range i18n.ScriptMessages(source) {
		if translation := i18n.Lookup(message); translation != message {
			translations[message] = translation
		}
	}
	table, _ := json.Marshal(translations) // it cannot fail for strings, and escapes "<"
	return fmt.Sprintf("'use strict';\nconst translations = %s;\n%s", table, source)
}

// Write writes the page as HTML. All texts of the runs are escaped.
func (p Page) Write(out io.Writer) error {
	colours := fmt.Sprintf(":root { %s }\n@media (prefers-color-scheme: dark) { :root { %s } }\n", picture.Light, picture.Dark)
	script := script()
	hash := sha256.Sum256([]byte(script))
	return pageTemplates().ExecuteTemplate(out, "page", struct {
		Page
		Shop       [][]shopRun
		Opening    int
		Hatches    []picture.Hatch
		Style      template.CSS
		Script     template.JS
		ScriptHash string // the browser runs no other script
	}{
		p, p.shop, p.opening, picture.Hatches(), template.CSS(colours + picture.Style + pageStyle), template.JS(script),
		"sha256-" + base64.StdEncoding.EncodeToString(hash[:]),
	})
}

// Runs returns all runs of locks that have something to draw, without duplicates.
func (p Page) Runs() (runs []Run) {
	added := map[string]bool{}
	add := func(candidates []Run) {
		for _, r := range candidates {
			if r.Drawn() && !added[r.Address()] {
				added[r.Address()] = true
				runs = append(runs, r)
			}
		}
	}
	for _, table := range p.Tables {
		add(slices.Concat(table.Rows...))
	}
	add(p.Orders)
	add(p.Asked)
	for _, h := range p.Highlights {
		add(h.Runs)
	}
	return runs
}

// Others returns the runs that are in no highlight.
func (p Page) Others() []Run {
	shown := map[string]bool{}
	for _, h := range p.Highlights {
		for _, r := range h.Runs {
			shown[r.Address()] = true
		}
	}
	return slices.DeleteFunc(p.Runs(), func(r Run) bool { return shown[r.Address()] })
}

// Highlight is what the page shows first: a run that breaks a promise, perhaps beside one that keeps it.
type Highlight struct {
	Title string // what goes wrong, in one sentence
	Runs  []Run  // one, or two of the same race
}

// Address returns the fragment of the page's URL that opens the highlight.
func (h Highlight) Address() string {
	address := h.Runs[0].Address()
	if len(h.Runs) > 1 {
		address += "&beside=" + escape(h.Runs[1].Lock)
	}
	return address
}

// Link returns the relative URL of the highlight.
func (h Highlight) Link() template.URL { return template.URL("#" + h.Address()) }

// openingRace is what a URL without a fragment shows. Changing it would change what saved URLs show.
const openingRace = "gc-pause"

// lessons has one race per lesson, in the order of the course. The earlier lock fails it, and the lesson's lock passes.
var lessons = []struct {
	race, title    string
	broken, holds  string // locks
	problem, reply string // what happens in their runs
}{
	{
		"crash-before-expire", i18n.Mark("The lock never expires because its holder crashes before setting a TTL."),
		"article2/setnx-expire", "stage1_setnx",
		i18n.Mark("A crashes between SETNX and EXPIRE, so no process can get the lock again."),
		i18n.Mark("One command sets the key and its TTL, so the lock expires after the crash."),
	}, {
		"misdelete", i18n.Mark("A deletes B's lock because it doesn't check who owns the key."),
		"stage1_setnx", "stage2_owner_token",
		i18n.Mark("A's lease expires and B acquires the lock. A then deletes B's key."),
		i18n.Mark("The key stores its owner's token. A finds B's token and leaves the key alone."),
	}, {
		"gc-pause", i18n.Mark("A deletes B's lock because the check and the DEL are separate commands."),
		"stage2_owner_token", "stage3_lua",
		i18n.Mark("While A is paused between GET and DEL, its lease expires and B gets the lock."),
		i18n.Mark("One script checks and deletes atomically, so B keeps its lock."),
	}, {
		"wait-budget", i18n.Mark("B misses its timeout because its lock only counts the sleeps between attempts."),
		"article3/block-budget", "stage4_blocking",
		i18n.Mark("B's timeout is one second, but the time spent on commands isn't counted."),
		i18n.Mark("The deadline covers the whole wait, so B gives up after one second. Its last request still acquires the lock, so B releases it in the background."),
	}, {
		"overrun", i18n.Mark("A and B work at the same time because A's work outlasts its lease."),
		"stage4_blocking", "stage5_renewal",
		i18n.Mark("A's lease expires while A is still working, so B can acquire the lock."),
		i18n.Mark("A watchdog keeps renewing the lease while A works, so B stays out."),
	},
}

// lessonHighlights returns a highlight for each lesson. The runs are in the tables of the page.
func (p Page) lessonHighlights() (highlights []Highlight) {
	for _, lesson := range lessons {
		h := Highlight{Title: i18n.Lookup(lesson.title)}
		for _, side := range []struct{ lock, caption string }{{lesson.broken, lesson.problem}, {lesson.holds, lesson.reply}} {
			for _, run := range p.Runs() {
				if run.Race == lesson.race && run.Lock == side.lock {
					run.Caption = i18n.Lookup(side.caption)
					h.Runs = append(h.Runs, run)
				}
			}
		}
		highlights = append(highlights, h)
	}
	return highlights
}
