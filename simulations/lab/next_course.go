package lab

import (
	"fmt"
	"path"
	"slices"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/sourcecode"
	"redislocklab/simulations/workshop"
)

// stop is a place in the course: a lesson, an exercise or the end.
type stop struct {
	name     string             // in the bookmark
	lesson   string             // "0" to "5" or "shop": the lesson that the stop belongs to; "" at the end
	exercise *workshop.Exercise // nil for a lesson, and at the end
}

const (
	firstLesson = "0"
	shopLesson  = "shop"
)

// course returns the stops in their order. Each lesson comes before the first of its exercises.
func course() []stop {
	stops := []stop{{name: "lesson " + firstLesson, lesson: firstLesson}}
	for _, e := range workshop.All() {
		if e.Optional {
			continue
		}
		lesson := commands.Stage(path.Dir(e.Folder))
		if lesson != stops[len(stops)-1].lesson {
			stops = append(stops, stop{name: "lesson " + lesson, lesson: lesson})
		}
		stops = append(stops, stop{name: exerciseStop(e), lesson: lesson, exercise: &e})
	}
	return append(stops, stop{name: "end"})
}

// exerciseStop returns the name of the stop of an exercise.
func exerciseStop(e workshop.Exercise) string { return fmt.Sprint("exercise ", e.Number) }

// findStop returns the index of the stop with that name, or -1.
func findStop(stops []stop, name string) int {
	return slices.IndexFunc(stops, func(s stop) bool { return s.name == name })
}

// findPlace returns the index of the stop at which the reader goes on: the lesson that STAGE names, or the stop of the
// bookmark. Without these, it follows the reader's work, and returns a remark that says so; or else the last lesson read.
func (l *Lab) findPlace(stops []stop, stage string) (at int, remark string, err error) {
	if stage != "" {
		at := findStop(stops, "lesson "+stage)
		if at < 0 {
			return 0, "", i18n.Errorf("there is no lesson %.20q: STAGE is a number from 0 to 5, or shop", stage)
		}
		return at, "", nil
	}
	mark := readBookmark(l.Root)
	if at := findStop(stops, mark.next); at >= 0 {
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
	if l.notesLessons && findStop(course(), mark.next) < 0 && !sourcecode.InModuleCache(l.Root) {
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
