package report

import (
	"html/template"

	"redislocklab/simulations/internal/i18n"
)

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

// lessons has a race for each lesson: the lock before the lesson breaks, and that of the lesson holds. The page opens
// with the first one.
var lessons = []struct {
	race, title    string
	broken, holds  string // locks
	problem, reply string // what happens in their runs
}{
	{
		"gc-pause", i18n.Mark("Process A deletes the lock of process B, because its check and its DEL are two commands."),
		"stage2_owner_token", "stage3_lua",
		i18n.Mark("A is paused between GET and DEL. Its lease ends, and B acquires the lock. Then A deletes it."),
		i18n.Mark("One script compares and deletes, so nothing can happen in between. B keeps its lock."),
	}, {
		"crash-before-expire", i18n.Mark("A lock stays forever, because its holder crashes before it sets the lease."),
		"article2/setnx-expire", "stage1_setnx",
		i18n.Mark("A crashes between SETNX and EXPIRE. No process can acquire it again."),
		i18n.Mark("One command acquires the lock and sets its lease. After the crash, the lock ends by itself."),
	}, {
		"misdelete", i18n.Mark("A deletes the lock of B, because it does not check who owns the key."),
		"stage1_setnx", "stage2_owner_token",
		i18n.Mark("A works longer than its lease, and B acquires the lock. Then A deletes the key, which is B's."),
		i18n.Mark("The key contains the token of its owner. A finds the token of B, and deletes nothing."),
	}, {
		"wait-budget", i18n.Mark("B waits too long, because its lock counts only the pauses between its attempts."),
		"article3/block-budget", "stage4_blocking",
		i18n.Mark("B may wait for one second. The time of its commands does not count, so it waits for longer."),
		i18n.Mark("The context limits the whole wait. B gives up after one second."),
	}, {
		"overrun", i18n.Mark("A and B work at the same time, because the work of A takes longer than its lease."),
		"stage4_blocking", "stage5_renewal",
		i18n.Mark("The lease of A ends while A is working, so B can acquire the lock."),
		i18n.Mark("A watchdog renews the lease while A is working, so B cannot acquire the lock."),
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
