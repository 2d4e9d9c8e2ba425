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
		stops = append(stops, stop{name: fmt.Sprint("exercise ", e.Number), lesson: lesson, exercise: &e})
	}
	return append(stops, stop{name: "end"})
}

// findStop returns the index of the stop with that name, or -1.
func findStop(stops []stop, name string) int {
	return slices.IndexFunc(stops, func(s stop) bool { return s.name == name })
}

// findPlace returns the index of the stop at which the reader goes on: the lesson that STAGE names, or the stop of the
// bookmark. Without these, it follows the reader's work, and then the last lesson read. A new start forgets all resets.
func (l *Lab) findPlace(stops []stop, mark *workshop.Bookmark, stage string) (int, error) {
	if stage != "" {
		at := findStop(stops, "lesson "+stage)
		if at < 0 {
			return 0, i18n.Errorf("there is no lesson %.20q: STAGE is a number from 0 to 5, or shop", stage)
		}
		mark.Reset = nil
		return at, nil
	}
	if at := findStop(stops, mark.Next); at >= 0 {
		return at, nil
	}
	at, err := l.lastChanged(stops)
	if err != nil {
		return 0, err
	} else if at >= 0 {
		return at, l.print(i18n.Sprintf("The course goes on with exercise %d, which you have changed.", stops[at].exercise.Number) + "\n")
	}
	mark.Reset = nil
	return findStop(stops, "lesson "+mark.Read) + 1, nil
}

// lastChanged returns the last of the first row of changed exercises, or -1. A workshop leaves gaps, which the course fills.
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
	mark := workshop.ReadBookmark(l.Root)
	if l.notesLessons && findStop(course(), mark.Next) < 0 && !sourcecode.InModuleCache(l.Root) {
		mark.Read = lesson
		_ = mark.Save(l.Root) // a lesson also works in a folder that is read-only
	}
}

// noteReset keeps make next from copying a lock over the starter of e. It returns the command that checks e.
func (l *Lab) noteReset(e workshop.Exercise) (command string, err error) {
	mark := workshop.ReadBookmark(l.Root)
	if !slices.Contains(mark.Reset, e.Number) {
		mark.Reset = append(mark.Reset, e.Number)
	}
	stops, command := course(), exerciseCommand(e)
	if at := findStop(stops, mark.Next); at >= 0 && stops[at].exercise != nil && stops[at].exercise.Number == e.Number {
		command = commands.Make("next")
	}
	return command, mark.Save(l.Root)
}
