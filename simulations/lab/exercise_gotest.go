package lab

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/sourcecode"
	"redislocklab/simulations/workshop"
)

// CheckSolution is the test in the folder of each exercise. It prints what make exercise1 prints, and fails t unless the
// exercise is solved. If the reader has not changed the starter, it skips t.
func CheckSolution(t *testing.T) {
	t.Helper()
	i18n.Use(os.Getenv("LAB_LANG"))
	l := &Lab{T: t, Out: os.Stdout} // go test shows the log of a skipped test only with -v
	e, err := l.exerciseHere()
	if err != nil {
		t.Fatal(err)
	}
	files, err := e.ReaderFiles(l.Root)
	if err != nil {
		t.Fatal(err)
	}
	if e.Untouched(l.Root, files) {
		fmt.Fprintln(l.Out, i18n.Sprintf("Exercise %d is not started. Edit %s at the TODO in line %d, then test again.",
			e.Number, l.editedFile(e), files.Todo()))
		t.SkipNow()
	}
	judged, err := e.Run(t.Context(), l.Root, workshop.Request{Files: files})
	if err != nil {
		t.Fatal(err)
	}
	fmt.Fprint(l.Out, l.exerciseResult(e, workshop.Request{}, judged, l.wayOnFrom(e), markdown.ForFile(os.Stdout)))
	fmt.Fprint(l.Out, "\n", markdown.Render(i18n.Sprintf("Type these commands in the folder `%s`.", l.Root), false))
	if fails(judged) {
		t.Fail()
	}
}

// exerciseHere sets Dir and Root, and returns the exercise in the working folder.
func (l *Lab) exerciseHere() (e workshop.Exercise, err error) {
	l.Dir, err = os.Getwd()
	if err != nil {
		return e, err
	}
	l.Root, err = sourcecode.Find(l.Dir)
	if err != nil {
		return e, err
	}
	all := workshop.All()
	i := slices.IndexFunc(all, func(e workshop.Exercise) bool { return filepath.Join(l.Root, e.Folder) == l.Dir })
	if i < 0 {
		return e, fmt.Errorf("%s is not the folder of an exercise", l.Dir)
	}
	return all[i], nil
}
