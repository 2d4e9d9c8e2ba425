package lab

import (
	"fmt"
	"path"

	"redislocklab/simulations/internal/i18n"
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
