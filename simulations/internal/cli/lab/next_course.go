package lab

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/support/atomicfile"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/sourcecode"
	"redislocklab/simulations/internal/ui/commands"
)

// stop is a place in the course: a lesson, an exercise, the last lesson's solution or the end.
type stop struct {
	name     string             // in the bookmark
	lesson   string             // that the stop belongs to (see workshop.Exercise.Lesson); "" at the end
	exercise *workshop.Exercise // nil for the other stops
}

const (
	firstLesson   = "0"
	shopLesson    = "shop"
	paymentLesson = "payment"
	jobLesson     = "job"
	ownLesson     = "own"
)

// solutionStop checks the task of the last lesson and then shows its solution.
const solutionStop = "solution " + ownLesson

// endStop is the name of the last stop.
const endStop = "complete"

// afterFormerEnd has the names of the end in earlier bookmarks, each with the first lesson that was added after it.
var afterFormerEnd = map[string]string{"end": paymentLesson, "finished": ownLesson}

// course returns the stops in their order. Each lesson comes before the first of its exercises. An optional exercise of
// the shop is a stop only if the bookmark is there, which it can be since the time when all of them were required.
func course(mark bookmark) []stop {
	stops := []stop{{name: "lesson " + firstLesson, lesson: firstLesson}}
	for _, e := range workshop.All() {
		bookmarked := e.IsHandler() && mark.next == exerciseStop(e)
		if e.Optional && !bookmarked {
			continue
		}
		lesson := e.Lesson()
		if lesson != stops[len(stops)-1].lesson {
			stops = append(stops, stop{name: "lesson " + lesson, lesson: lesson})
		}
		stops = append(stops, stop{name: exerciseStop(e), lesson: lesson, exercise: &e})
	}
	return append(stops, stop{name: "lesson " + ownLesson, lesson: ownLesson}, stop{name: solutionStop, lesson: ownLesson}, stop{name: endStop})
}

// exerciseStop returns the name of the stop of an exercise.
func exerciseStop(e workshop.Exercise) string { return fmt.Sprint("exercise ", e.Number) }

// findStop returns the index of the stop with that name, or -1.
func findStop(stops []stop, name string) int {
	return slices.IndexFunc(stops, func(s stop) bool { return s.name == name })
}

// findPlace returns the stops from the one at which the reader goes on: the lesson that STAGE names, or else the place
// that resume finds. The remark, in Markdown, explains a place that the reader may not expect.
func (l *Lab) findPlace(stage string) (remaining []stop, remark string, err error) {
	mark := readBookmark(l.Root)
	if stage != "" {
		remaining, remark, err = jump(stage, mark)
	} else {
		remaining, remark, err = l.resume(mark)
	}
	if mark.damaged {
		remark = i18n.Sprintf("`%s` is damaged, so the lab can't tell where you left off.", l.path(bookmarkFile)) + " " + remark
	}
	return remaining, remark, err
}

// jump goes to a lesson. Its remark names the way back, because the bookmark is about to move.
func jump(lesson string, from bookmark) (remaining []stop, remark string, err error) {
	stops := course(bookmark{})
	at := findStop(stops, "lesson "+lesson)
	if at < 0 {
		return nil, "", i18n.Errorf("there is no lesson %.20q: STAGE is a number from 0 to 5, shop, payment, job or own", lesson)
	}
	if lesson != firstLesson {
		remark = i18n.Sprintf("The course continues with this lesson. To start from the beginning: `%s`", commands.Make("next", firstLesson))
	}
	if was := findStop(stops, from.next); was > 0 && stops[was].lesson != "" && stops[was].lesson != lesson {
		remark += "\n\n" + i18n.Sprintf("To return to where you were: `%s`", commands.Make("next", stops[was].lesson))
	}
	return stops[at:], remark, nil
}

// resume goes to the stop of the bookmark. Without one, it follows the reader's work, or else the last lesson read.
func (l *Lab) resume(mark bookmark) (remaining []stop, remark string, err error) {
	stops := course(mark)
	if lesson := afterFormerEnd[mark.next]; lesson != "" {
		return stops[findStop(stops, "lesson "+lesson):], i18n.Text("The course has new lessons since you finished it."), nil
	}
	if at := findStop(stops, mark.next); at >= 0 {
		if e := stops[at].exercise; e != nil && e.Optional {
			remark = i18n.Sprintf("This exercise is now optional. To skip it: `%s`", commands.Make("next", shopLesson))
		}
		return stops[at:], remark, nil
	}
	at, err := l.lastChanged(stops)
	if err != nil {
		return nil, "", err
	}
	start := commands.Make("next", firstLesson)
	switch {
	case at >= 0:
		remark = i18n.Sprintf("You have worked on exercise %d, so the course continues there. To start from the beginning: `%s`", stops[at].exercise.Number, start)
		if stops[at-1].exercise == nil && stops[at].lesson != mark.read { // the code may have been carried there before the lesson
			at--
		}
		return stops[at:], remark, nil
	case mark.read != "" && mark.read != firstLesson:
		remark = i18n.Sprintf("The course continues after the last lesson you read. To start from the beginning: `%s`", start)
	}
	return stops[findStop(stops, "lesson "+mark.read)+1:], remark, nil
}

// lastChanged finds the first changed exercise, and returns the index of the last changed one that follows it without
// a gap; or -1. So a reader who has jumped ahead in a workshop goes on before the jump.
func (l *Lab) lastChanged(stops []stop) (int, error) {
	last := -1
	for i, s := range stops {
		if s.exercise == nil {
			continue
		}
		changed, err := s.exercise.Changed(l.Root)
		if err != nil {
			return 0, err
		}
		if changed {
			last = i
		} else if last >= 0 {
			break
		}
	}
	return last, nil
}

// noteLesson lets a first make next go on after a lesson that the reader has read with its own command.
func (l *Lab) noteLesson(lesson string) {
	mark := readBookmark(l.Root)
	if l.notesLessons && mark.next == "" && !mark.damaged && !l.hasQuit() && !sourcecode.InModuleCache(l.Root) {
		mark.read = lesson
		_ = mark.save(l.Root) // a lesson also works in a folder that is read-only
	}
}

// checkCommand returns the command that checks e: make next if the bookmark is there.
func (l *Lab) checkCommand(e workshop.Exercise) string {
	if readBookmark(l.Root).next == exerciseStop(e) {
		return commands.Make("next")
	}
	return exerciseCommand(e)
}

// wayOnFrom is usualWayOn, but leads to make next if that would check e, and so show what follows it.
func (l *Lab) wayOnFrom(e workshop.Exercise) wayOn {
	if l.courseIsAt(e) {
		return wayOn{next: commands.Make("next")}
	}
	return usualWayOn(e)
}

// courseIsAt reports whether make next continues with e or with the lesson before it.
func (l *Lab) courseIsAt(e workshop.Exercise) bool {
	stops, _, err := l.findPlace("")
	if err != nil || len(stops) == 1 {
		return false
	}
	if stops[0].exercise == nil { // a lesson leads to its exercise
		stops = stops[1:]
	}
	return stops[0].name == exerciseStop(e)
}

// bookmarkFile is in the top folder, and git ignores it.
const bookmarkFile = ".bookmark"

// bookmark records where the reader is in the course.
type bookmark struct {
	next string // the stop at which make next goes on; "": it has not been used
	read string // the last lesson that the reader opened before that

	damaged bool // the file exists, but names no place in the course
}

// readBookmark ignores lines that it does not understand. Without a file, the bookmark is empty.
func readBookmark(root string) (b bookmark) {
	text, err := os.ReadFile(filepath.Join(root, bookmarkFile))
	for line := range strings.Lines(strings.TrimPrefix(string(text), "\ufeff")) {
		name, value, _ := strings.Cut(line, ":")
		switch strings.TrimSpace(name) {
		case "next":
			b.next = strings.TrimSpace(value)
		case "read":
			b.read = strings.TrimSpace(value)
		}
	}
	if errors.Is(err, fs.ErrNotExist) || b.namesAPlace() {
		return b
	}
	return bookmark{damaged: true}
}

func (b bookmark) namesAPlace() bool {
	if b.next == "" {
		return findStop(course(b), "lesson "+b.read) >= 0
	}
	return findStop(course(b), b.next) >= 0 || afterFormerEnd[b.next] != ""
}

// isAtOwnLesson reports whether the last lesson is the only one left.
func (b bookmark) isAtOwnLesson() bool {
	return b.next == "lesson "+ownLesson || b.next == solutionStop || afterFormerEnd[b.next] == ownLesson
}

// save replaces the file in one step.
func (b bookmark) save(root string) error {
	text := fmt.Sprintf("# Where you are in the course. make next STAGE=0 starts again.\nnext: %s\nread: %s\n", b.next, b.read)
	return atomicfile.Write(filepath.Join(root, bookmarkFile), []byte(text))
}
