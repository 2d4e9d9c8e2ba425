package lab

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/workshop"
)

// checker judges the reader's code, as runExercise does.
type checker func(workshop.Exercise, workshop.Request) (userlock.Judged, error)

// next does the next thing in the course: it shows a lesson, or checks an exercise. STAGE goes to that lesson.
func (l *Lab) next(args arguments) error { return l.goOn(args.stage, l.runExercise) }

// goOn moves the bookmark only when a stop has been shown, so that the next call repeats one that was interrupted.
func (l *Lab) goOn(stage string, check checker) error {
	stops, remark, err := l.findPlace(stage)
	if err != nil {
		return err
	}
	if err := (bookmark{next: stops[0].name}).save(l.Root); err != nil {
		return err
	}
	fmt.Fprint(l.Out, remark)
	var ending string
	switch {
	case len(stops) == 1:
		return l.print(courseSummary() + "\n")
	case stops[0].exercise == nil:
		ending, err = l.beginLesson(stops[0], stops[1])
	default:
		ending, err = l.checkStop(stops, check, resultLines-height(remark))
	}
	if err != nil || ending == "" {
		return err
	}
	if err := (bookmark{next: stops[1].name}).save(l.Root); err != nil {
		return err
	}
	fmt.Fprintln(l.Out)
	return l.printEnding(ending)
}

// beginLesson prints a lesson up to its question, and returns what the reader does then.
func (l *Lab) beginLesson(lesson, next stop) (ending string, err error) {
	problem, solution, err := l.guidedLesson(lesson.lesson, false)
	if err != nil {
		return "", err
	}
	if err := l.print(problem); err != nil {
		return "", err
	}
	l.pause()
	if next.exercise != nil {
		return l.introduce(*next.exercise)
	}
	return toNextLesson(), l.printSections(solution)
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

func toNextLesson() string { return i18n.Sprintf("The next lesson: `%s`", commands.Make("next")) }

// checkStop checks the exercise of the first of the remaining stops. If it is solved, checkStop prints what follows it,
// and returns what the reader does then. Otherwise it returns "", and the exit status of make exercise. The result has at
// most that many lines.
func (l *Lab) checkStop(stops []stop, check checker, lines int) (ending string, err error) {
	e, next := *stops[0].exercise, stops[1]
	l.showBusy(i18n.Text("building and testing your lock"))
	judged, err := check(e, workshop.Request{})
	if err != nil {
		return "", err
	}
	way := wayOn{closing: l.toEdit(e)}
	if !fails(judged) {
		way.closing = toSkip(next)
	}
	view := l.viewOf(e, workshop.Request{}, judged, way)
	view.lines = lines
	l.printResult(view)
	if fails(judged) {
		return "", exitStatus(1)
	} else if !judged.Done() {
		return "", nil
	}
	fmt.Fprintln(l.Out)
	if next.exercise != nil {
		return l.introduce(*next.exercise)
	}
	ending = toNextLesson()
	if next.lesson != "" && !stops[2].exercise.IsHandler() {
		carried, err := l.carry(stops[0], judged.Files, *stops[2].exercise)
		if err != nil {
			return "", err
		}
		ending = carried + "\n\n" + ending
	}
	_, solution, err := l.guidedLesson(stops[0].lesson, true)
	if err != nil {
		return "", err
	}
	if next.lesson == "" {
		ending = courseSummary()
	}
	return ending, l.printSections(solution)
}

// carry copies the lock that solves the exercise of a stop to the next one, if it may, and says what it has done.
func (l *Lab) carry(from stop, solved userlock.Files, to workshop.Exercise) (string, error) {
	err := from.exercise.Carry(l.Root, solved, to)
	if errors.Is(err, workshop.ErrChanged) {
		return i18n.Sprintf("Your lock was not copied, because exercise %d is no longer its starter. To get the copy, run `%s`, "+
			"which keeps the files there under other names, and repeat this lesson with `%s`.",
			to.Number, commands.Make("reset", fmt.Sprint(to.Number)), commands.Make("next", from.lesson)), nil
	}
	return i18n.Sprintf("Your lock was copied to `%s`, where you go on building it. If you prefer the starter of exercise %d, `%s` restores it.",
		l.path(to.Folder), to.Number, commands.Make("reset", fmt.Sprint(to.Number))), err
}

// guidedLesson returns the two parts of a lesson without the commands that make next replaces. With onlySolution,
// the first part may be incomplete.
func (l *Lab) guidedLesson(lesson string, onlySolution bool) (problem, solution string, err error) {
	l.showBusy(i18n.Text("running the races of the lesson"))
	folder, page := "simulations/shop", "README.md"
	switch lesson {
	case shopLesson:
	case paymentLesson, jobLesson:
		page = lesson + ".md"
	case firstLesson:
		folder, page = "simulations/docs", whyALock
	default:
		folder, err = l.stageFolder(lesson)
		if err != nil {
			return "", "", err
		}
		l.redis, err = realredis.FromEnvironment()
		if err != nil {
			return "", "", err
		}
	}
	text, err := l.lessonText(folder, page, onlySolution)
	if err != nil {
		return "", "", err
	}
	l.explainServer()
	text, _, _ = strings.Cut(text, more)
	problem, solution, _ = strings.Cut(text, yourTurn)
	problem, _, _ = strings.Cut(problem, ownCommand)
	solution, _, _ = strings.Cut(solution, ownCommand)
	return commands.ForCaller(problem), commands.ForCaller(solution), nil
}

// printEnding prints what to do now, also for a reader who has ended the output.
func (l *Lab) printEnding(text string) error {
	text = markdown.Render(text+"\n", l.colours)
	if _, err := io.WriteString(l.Out, text); err != nil || l.pager == nil || !l.pager.Ended() {
		return err
	}
	_, err := io.WriteString(l.pager.Out, text)
	return err
}

// courseSummary ends the course.
func courseSummary() string {
	return "# " + i18n.Text("The end of the course") + "\n\n" +
		i18n.Text("You have built a lock, and used it for a sale, a payment and a scheduled job. From here, you can go on in these ways:") + "\n\n" +
		"- " + i18n.Sprintf("Choose a lock for production: `%s`", i18n.Text("simulations/docs/choosing-a-lock.md")) + "\n" +
		"- " + i18n.Sprintf("Test the lock of your project: `%s`", commands.MakeExample("judge")) + "\n" +
		"- " + i18n.Sprintf("Read about fencing tokens and Redlock: `%s`", commands.Make("beyond")) + "\n" +
		"- " + i18n.Sprintf("See which exercises are left: `%s`", commands.Make("progress")) + "\n" +
		"- " + i18n.Sprintf("Go back to the first lesson: `%s`", commands.Make("next", firstLesson))
}
