package lab

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/workshop"
)

// shopExerciseTable lists the required exercises of the shop's lesson.
func shopExerciseTable([]string) (string, error) {
	text := i18n.Text("| exercise | symptom |") + "\n|---|---|\n"
	for _, e := range workshop.All() {
		if e.Lesson() == shopLesson && !e.Optional {
			text += fmt.Sprintf("| %d | %s |\n", e.Number, listedTitle(e))
		}
	}
	return text, nil
}

// listedTitle marks an optional handler. The optional locks have a heading of their own.
func listedTitle(e workshop.Exercise) string {
	if e.Optional && e.IsHandler() {
		return i18n.Sprintf("%s (optional)", i18n.Lookup(e.Title))
	}
	return i18n.Lookup(e.Title)
}

// optionalLockTable lists the optional locks with their mistakes. Its links are for a page in simulations/docs.
func optionalLockTable([]string) (string, error) {
	text := i18n.Text("| command | file | bug |") + "\n|---|---|---|\n"
	for _, e := range workshop.Exercises() {
		if e.Optional {
			text += fmt.Sprintf("| `%s` | [%s/%s](../../%s/%[3]s) | %[5]s |\n",
				exerciseCommand(e), path.Base(e.Folder), e.File(), e.Folder, i18n.Lookup(e.Mistake))
		}
	}
	return text, nil
}

// situationTable says which exercises of the shop try each situation.
func situationTable([]string) (string, error) {
	var names []string
	triedBy := map[string][]string{}
	for _, e := range shopcheck.Exercises() {
		if e.Own != nil { // its names have other meanings
			continue
		}
		for _, s := range e.Situations() {
			if triedBy[s.Name] == nil {
				names = append(names, s.Name)
			}
			triedBy[s.Name] = append(triedBy[s.Name], fmt.Sprint(e.Number))
		}
	}
	text := i18n.Text("| situations | exercises |") + "\n|---|---|\n"
	var row []string // situations that the same exercises try
	for i, name := range names {
		row = append(row, "`"+name+"`")
		if i+1 == len(names) || !slices.Equal(triedBy[name], triedBy[names[i+1]]) {
			text += fmt.Sprintf("| %s | %s |\n", strings.Join(row, ", "), strings.Join(triedBy[name], ", "))
			row = nil
		}
	}
	return text, nil
}
