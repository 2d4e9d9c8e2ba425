package lab

import (
	"fmt"
	"slices"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/sourcecode"
	"redislocklab/simulations/workshop"
)

// stop is a place in the course: a lesson, an exercise or the end.
type stop struct {
	name     string             // in the bookmark
	lesson   string             // that the stop belongs to (see workshop.Exercise.Lesson); "" at the end
	exercise *workshop.Exercise // nil for a lesson, and at the end
}

const (
	firstLesson   = "0"
	shopLesson    = "shop"
	paymentLesson = "payment"
	jobLesson     = "job"
)

// formerEnd is in the bookmark of a reader who finished the course when the shop was its last lesson.
const formerEnd = "end"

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
	return append(stops, stop{name: "finished"})
}

// exerciseStop returns the name of the stop of an exercise.
func exerciseStop(e workshop.Exercise) string { return fmt.Sprint("exercise ", e.Number) }

// findStop returns the index of the stop with that name, or -1.
func findStop(stops []stop, name string) int {
	return slices.IndexFunc(stops, func(s stop) bool { return s.name == name })
}

// findPlace returns the stops from the one at which the reader goes on: the lesson that STAGE names, or else the place
// that resume finds, with its remark.
func (l *Lab) findPlace(stage string) (remaining []stop, remark string, err error) {
	if stage == "" {
		mark := readBookmark(l.Root)
		stops := course(mark)
		at, remark, err := l.resume(stops, mark)
		return stops[at:], remark, err
	}
	stops := course(bookmark{})
	at := findStop(stops, "lesson "+stage)
	if at < 0 {
		return nil, "", i18n.Errorf("there is no lesson %.20q: STAGE is a number from 0 to 5, shop, payment or job", stage)
	}
	return stops[at:], "", nil
}

// resume returns the index of the stop of the bookmark. Without one, it follows the reader's work, or else the last
// lesson read. The remark explains a place that the reader may not expect.
func (l *Lab) resume(stops []stop, mark bookmark) (at int, remark string, err error) {
	at = findStop(stops, mark.next)
	switch {
	case mark.next == formerEnd:
		return findStop(stops, "lesson "+paymentLesson), paragraphs(i18n.Text("The course has new lessons since you finished it.")) + "\n", nil
	case at >= 0 && stops[at].exercise != nil && stops[at].exercise.Optional:
		return at, paragraphs(i18n.Sprintf("This exercise is now optional. To go on without it: `%s`", commands.Make("next", shopLesson))), nil
	case at >= 0:
		return at, "", nil
	}
	at, err = l.lastChanged(stops)
	if err != nil {
		return 0, "", err
	} else if at >= 0 {
		return at, paragraphs(i18n.Sprintf("The course goes on with exercise %d, which you have changed.", stops[at].exercise.Number)), nil
	}
	return findStop(stops, "lesson "+mark.read) + 1, "", nil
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

// noteLesson lets a first make next go on after a lesson that the reader has opened with its own command.
func (l *Lab) noteLesson(lesson string) {
	mark := readBookmark(l.Root)
	if l.notesLessons && mark.next != formerEnd && findStop(course(mark), mark.next) < 0 && !sourcecode.InModuleCache(l.Root) {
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
