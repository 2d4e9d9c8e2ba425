package lab

import (
	"fmt"
	"strings"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/workshop"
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
	ending, err = v.introduce(e)
	if err != nil {
		return "", err
	}
	v.advance()
	return ending, nil
}

func (v *visit) judgeExercise(e workshop.Exercise) (userlock.Judged, error) {
	v.showBusy(i18n.Text("building and testing your lock"))
	return v.check(e, workshop.Request{})
}

// introduce prints the task of an exercise, and returns the sentence that names its file.
func (l *Lab) introduce(e workshop.Exercise) (ending string, err error) {
	task, err := l.exerciseTask(e)
	if err != nil {
		return "", err
	}
	ending = l.toEdit(e)
	if e.IsHandler() {
		ending = i18n.Sprintf("Your turn: find what is wrong in `%s`. For a run that fails, and to test your change: `%s`",
			l.editedFile(e), commands.Make("next"))
	}
	task = optionalBefore(e) + strings.TrimSpace(task) + "\n"
	if l.pager != nil && !l.pager.Fits(markdown.Render(task+"\n"+ending, false)) {
		l.pause()
	}
	return ending, l.print(task)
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

func (l *Lab) toEdit(e workshop.Exercise) string {
	return i18n.Sprintf("Your turn: edit `%s`. Then: `%s`", l.editedFile(e), commands.Make("next"))
}

// toSkip names the command that goes on after an exploration that has reached its limits, as it will every time. Only
// that of a lock ends so, and a lesson follows each lock.
func toSkip(next stop) string {
	return i18n.Sprintf("The check has reached its limits, and has found no bug. To go on anyway: `%s`", commands.Make("next", next.lesson))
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
		way.closing = toSkip(v.stops[1])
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
func (v *visit) afterPass(solved userlock.Files) (ending string, err error) {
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
	if following := v.stops[2].exercise; following != nil && !following.IsHandler() {
		carried, err := v.carry(here, solved, *following)
		if err != nil {
			return "", err
		}
		ending = carried + "\n\n"
	}
	return ending + v.endLesson(), nil
}
