package lab

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/powershell"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/markdown"
)

// beginExercise goes from the stop that has been printed to the exercise after it. It prints the task, or what follows the
// exercise if that is solved already.
func (v *visit) beginExercise() (ending string, err error) {
	if v.hasQuit() {
		return "", nil
	}
	e := *v.stops[1].exercise
	changed, err := e.Changed(v.Root)
	if err != nil {
		return "", err
	}
	if changed {
		judged, err := v.judgeExercise(e)
		if err != nil {
			return "", err
		}
		if judged.Done() {
			v.advance()
			return v.afterPass(judged.Files)
		}
	}
	ending, err = v.introduce(e, changed)
	if err != nil {
		return "", err
	}
	v.advance()
	return ending, nil
}

// joinAtExercise is checkExercise for the first call of make next. A lesson that was read with its own command has not
// shown the task, so a reader who has changed nothing gets that instead.
func (v *visit) joinAtExercise(lines int) (ending string, err error) {
	e := *v.stops[0].exercise
	changed, err := e.Changed(v.Root)
	if err != nil {
		return "", err
	}
	if changed {
		return v.checkExercise(lines)
	}
	return v.introduce(e, false)
}

func (v *visit) judgeExercise(e workshop.Exercise) (findings.Judged, error) {
	v.showBusy(i18n.Text("building and testing your lock"))
	return v.check(e, workshop.Request{})
}

// introduce prints the task of an exercise, and returns the sentence that names its file. changed says whether the
// reader has already worked on it.
func (v *visit) introduce(e workshop.Exercise, changed bool) (ending string, err error) {
	task, err := v.exerciseTask(e)
	if err != nil {
		return "", err
	}
	ending = v.toEdit(e)
	if e.IsHandler() && v.unsaved == nil {
		ending = i18n.Sprintf("Your turn: find the bug in `%s`. To see a failing run, and later to test your fix: `%s`",
			v.editedFile(e), v.command())
	}
	if hasSkeleton(e) && !changed {
		ending = i18n.Sprintf("The file has a skeleton with TODOs. To continue with your own lock from exercise %d instead, first run `%s`.",
			e.Number-1, carryCommand(e)) + "\n\n" + ending
	}
	task = optionalBefore(e) + strings.TrimSpace(task) + "\n"
	if v.pager != nil && !v.pager.Fits(markdown.Render(task+"\n"+ending, false)) {
		v.pause()
	}
	return ending, v.print(task)
}

// optionalBefore explains the gap in the numbers if the exercises just before e are optional.
func optionalBefore(e workshop.Exercise) string {
	var numbers []string
	for _, earlier := range workshop.All()[:e.Number-1] {
		numbers = append(numbers, fmt.Sprint(earlier.Number))
		if !earlier.Optional {
			numbers = nil
		}
	}
	if numbers == nil {
		return ""
	}
	return i18n.Sprintf("The course skips the optional exercises %s. `%s` lists them.",
		strings.Join(numbers, i18n.TextIn("enumeration", ", ")), commands.Make("progress")) + "\n\n"
}

// toEdit names the file of an exercise, and the command after the edit. Without a bookmark, that command begins the
// lesson again, and shows no failure.
func (v *visit) toEdit(e workshop.Exercise) string {
	if v.unsaved != nil {
		return i18n.Sprintf("Your turn: edit `%s` until `%s` passes, then run `%s`", v.editedFile(e), exerciseCommand(e), v.command())
	}
	return i18n.Sprintf("Your turn: edit `%s`, then run `%s`", v.editedFile(e), v.command())
}

// toSkip names the commands that go on after an exploration that has reached its limits, as it will every time. Only
// that of a lock ends so, and a lesson follows each lock.
func (v *visit) toSkip() string {
	read, next := commands.Make("lesson", v.stops[0].lesson, "change"), commands.Make("next", v.stops[1].lesson)
	if v.carriesTo() == nil {
		return i18n.Sprintf("The check reached its limits without finding a bug. You can move on anyway. "+
			"Read the rest of the lesson with `%s`, then run `%s`", read, next)
	}
	return i18n.Sprintf("The check reached its limits without finding a bug. You can move on anyway, but your lock won't be copied to the next exercise. "+
		"Read the rest of the lesson with `%s`, then run `%s`", read, next)
}

// carriesTo returns the next lesson's exercise if make next copies the reader's solution there, and otherwise nil.
func (v *visit) carriesTo() *workshop.Exercise {
	if e := v.stops[2].exercise; e != nil && continuesLock(*e) && !hasSkeleton(*e) {
		return e
	}
	return nil
}

// checkExercise checks the exercise of the first stop. If it is not solved, checkExercise prints a result of at most that many
// lines, which has its own ending, and returns the exit status of make exercise.
func (v *visit) checkExercise(lines int) (ending string, err error) {
	e := *v.stops[0].exercise
	judged, err := v.judgeExercise(e)
	if err != nil {
		return "", err
	}
	if judged.Done() {
		return v.afterPass(judged.Files)
	}
	way := wayOn{closing: v.toEdit(e)}
	if !fails(judged) {
		way.closing = v.toSkip()
	}
	view := v.viewOf(e, workshop.Request{}, judged, way)
	view.lines, view.brief, view.wrongFile = lines, true, v.wrongFile(e)
	v.printResult(view)
	if fails(judged) {
		return "", exitStatus(1)
	}
	return "", nil
}

// afterPass says that these files solve the exercise of the first stop, and goes on: to the next exercise of the lesson, or
// else to its second part.
func (v *visit) afterPass(solved findings.Files) (ending string, err error) {
	here := v.stops[0]
	e, number := *here.exercise, fmt.Sprint(here.exercise.Number)
	pass := i18n.Sprintf("Exercise %d is solved. `%s` shows what was tested, and `%s` compares your code with the answer.",
		e.Number, commands.Make("exercise", number, "", showAll), commands.Make("compare", number))
	if err := v.print(pass + "\n\n" + taught(e)); err != nil {
		return "", err
	}
	if v.stops[1].exercise != nil {
		return v.beginExercise()
	}
	_, solution, err := v.guidedLesson(here.lesson, true)
	if err != nil {
		return "", err
	}
	if err := v.printSections(solution); err != nil || v.hasQuit() {
		return "", err
	}
	if following := v.carriesTo(); following != nil {
		outcome, _ := v.copyLock(e, solved, *following) // the course also works without the copy
		ending = outcome + "\n\n"
	}
	return ending + v.endLesson(), nil
}

// reasonOf returns why a file could not be written, without the name of a temporary file.
func reasonOf(err error) string {
	if reason, ok := errors.AsType[syscall.Errno](err); ok {
		return reason.Error()
	}
	return err.Error()
}

// wrongFile returns advice for a reader who has last edited the starter or a finished stage, and not the exercise; else "".
// Only git knows the original of those files, so an edit goes unnoticed without it.
func (l *Lab) wrongFile(e workshop.Exercise) string {
	starter := e.Folder + "/" + e.File() + ".starter"
	args := []string{"-C", l.Root, "diff", "--name-only", "--relative", "HEAD", "--", starter}
	for _, folder := range []string{path.Dir(e.Folder), e.From} {
		if folder != "" {
			args = append(args, ":(glob)"+folder+"/*.go", ":(glob)"+folder+"/*.lua")
		}
	}
	changed, _ := exec.Command("git", args...).Output()
	for _, file := range strings.Fields(string(changed)) {
		if l.savedAt(file).After(l.savedAt(e.Folder + "/" + e.File())) {
			argument := l.path(file)
			if powershell.InUse {
				argument = powershell.Quote(argument)
			}
			return i18n.Sprintf("You edited `%s`, which is not the exercise's file. Move your change to `%s`, and then undo the edit: `%s`",
				l.path(file), l.editedFile(e), "git restore "+argument)
		}
	}
	return ""
}

// savedAt returns when a file of the lab was last written, or the zero time if it is missing.
func (l *Lab) savedAt(file string) time.Time {
	info, err := os.Stat(filepath.Join(l.Root, file))
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}
