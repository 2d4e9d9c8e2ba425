package lab

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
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
	stops, mark := course(), workshop.ReadBookmark(l.Root)
	at, err := l.findPlace(stops, &mark, stage)
	if err != nil {
		return err
	}
	mark.Next, mark.Read = stops[at].name, ""
	if err := mark.Save(l.Root); err != nil {
		return err
	}
	var ending string
	switch {
	case at == len(stops)-1:
		return l.print(courseSummary() + "\n")
	case stops[at].exercise == nil:
		ending, err = l.beginLesson(stops[at], stops[at+1])
	default:
		ending, err = l.checkStop(stops[at:], mark, check)
	}
	if err != nil || ending == "" {
		return err
	}
	mark = workshop.ReadBookmark(l.Root) // the reader may have reset an exercise during a pause
	mark.Next = stops[at+1].name
	if err := mark.Save(l.Root); err != nil {
		return err
	}
	fmt.Fprintln(l.Out)
	return l.printEnding(ending)
}

// beginLesson prints a lesson up to its question, and returns what the reader does then.
func (l *Lab) beginLesson(lesson, next stop) (ending string, err error) {
	problem, solution, err := l.guidedLesson(lesson.lesson)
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
	return l.toEdit(e), l.print(strings.TrimSpace(task) + "\n")
}

func (l *Lab) toEdit(e workshop.Exercise) string {
	return i18n.Sprintf("Your turn: edit `%s`. Then: `%s`", l.editedFile(e), commands.Make("next"))
}

func toNextLesson() string { return i18n.Sprintf("The next lesson: `%s`", commands.Make("next")) }

// checkStop checks the exercise of the first of the remaining stops. If it is solved, checkStop prints what follows it,
// and returns what the reader does then. Otherwise it returns "", and the exit status of make exercise.
func (l *Lab) checkStop(stops []stop, mark workshop.Bookmark, check checker) (ending string, err error) {
	e, next := *stops[0].exercise, stops[1]
	l.showBusy(i18n.Text("building and testing your lock"))
	judged, err := check(e, workshop.Request{})
	if err != nil {
		return "", err
	}
	fmt.Fprint(l.Out, l.exerciseResult(e, workshop.Request{}, judged, wayOn{again: commands.Make("next")}, l.colours))
	if !judged.Done() {
		if err := l.printEnding(l.toEdit(e)); err != nil || !fails(judged) {
			return "", err
		}
		return "", exitStatus(1)
	}
	fmt.Fprintln(l.Out)
	if next.exercise != nil {
		return l.introduce(*next.exercise)
	}
	ending = toNextLesson()
	if next.lesson != "" && !stops[2].exercise.IsHandler() {
		carried, err := l.carry(e, judged.Files, *stops[2].exercise, mark)
		if err != nil {
			return "", err
		}
		ending = carried + "\n\n" + ending
	}
	_, solution, err := l.guidedLesson(stops[0].lesson)
	if err != nil {
		return "", err
	}
	if next.lesson == "" {
		ending = courseSummary()
	}
	return ending, l.printSections(solution)
}

// carry copies the lock that solves an exercise to the next one, if it may, and returns a sentence about that.
func (l *Lab) carry(from workshop.Exercise, solved userlock.Files, to workshop.Exercise, mark workshop.Bookmark) (string, error) {
	if slices.Contains(mark.Reset, to.Number) {
		return i18n.Sprintf("Your lock was not copied to exercise %d, because you have asked for its starter.", to.Number), nil
	}
	err := from.Carry(l.Root, solved, to)
	if errors.Is(err, workshop.ErrChanged) {
		return i18n.Sprintf("Your lock was not copied to exercise %d, because you have changed files there.", to.Number), nil
	}
	return i18n.Sprintf("Your lock was copied to `%s`, where you go on building it. If you prefer the starter of exercise %d, `%s` restores it.",
		l.path(to.Folder), to.Number, commands.Make("reset", fmt.Sprint(to.Number))), err
}

// A lesson names the commands that go on in the last paragraph of its problem, and in the last sentence of its solution.
// That of the shop also has a table of them.
var (
	toTheExercise   = regexp.MustCompile("(?:.+\n)*.*`make exercise\\d+`.*\n(?:.+\n)*\\s*$")
	toAnotherLesson = regexp.MustCompile("[^.。\n]*`make (?:stage\\d|shop)`\\s*$")
	exerciseCell    = regexp.MustCompile("\\| `[^`\n]*exercise(\\d+)` \\|")
)

// guidedLesson returns the two parts of a lesson without the commands that make next replaces.
func (l *Lab) guidedLesson(lesson string) (problem, solution string, err error) {
	l.showBusy(i18n.Text("running the races of the lesson"))
	folder, page := "simulations/shop", "README.md"
	switch lesson {
	case shopLesson:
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
	text, err := l.lessonText(folder, page)
	if err != nil {
		return "", "", err
	}
	l.explainServer()
	text, _, _ = strings.Cut(text, more)
	problem, solution, _ = strings.Cut(text, yourTurn)
	problem = exerciseCell.ReplaceAllString(toTheExercise.ReplaceAllString(problem, ""), "| $1 |")
	return problem, commands.ForCaller(toAnotherLesson.ReplaceAllString(solution, "\n")), nil
}

// pause waits for a reader at a terminal.
func (l *Lab) pause() {
	if l.pager != nil {
		l.pager.Pause()
	}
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
		i18n.Text("A lock is one key with a TTL and an owner token. A script releases it, a message wakes its waiters, and a watchdog "+
			"renews it. A long pause or a failover can still give it to two holders. So use a lock to avoid duplicate work, and "+
			"let the database keep the data right.") + "\n\n" +
		"- " + i18n.Sprintf("Choose a lock for production: `%s`", i18n.Text("simulations/docs/choosing-a-lock.md")) + "\n" +
		"- " + i18n.Sprintf("Test the lock of your project: `%s`", commands.MakeExample("judge")) + "\n" +
		"- " + i18n.Sprintf("Read about fencing tokens and Redlock: `%s`", commands.Make("beyond")) + "\n" +
		"- " + i18n.Sprintf("See which exercises are left: `%s`", commands.Make("progress")) + "\n" +
		"- " + i18n.Sprintf("Go back to the first lesson: `%s`", commands.Make("next", firstLesson))
}
