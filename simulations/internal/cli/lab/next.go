package lab

import (
	"fmt"
	"io"
	"strings"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/markdown"
)

// checker judges the reader's code, as runExercise does.
type checker func(workshop.Exercise, workshop.Request) (findings.Judged, error)

// visit is one call of make next. A method that shows a part of the course returns its ending: what the reader does then.
type visit struct {
	*Lab
	check   checker
	stops   []stop // that remain; the bookmark is at the first
	unsaved error  // why the bookmark cannot be written
}

// next does the next thing in the course: it shows a lesson, or checks an exercise. STAGE goes to that lesson.
func (l *Lab) next(args arguments) error { return l.goOn(args.stage, l.runExercise) }

func (l *Lab) goOn(stage string, check checker) error {
	mark := readBookmark(l.Root)
	if stage == ownLesson && !mark.isAtOwnLesson() {
		return l.previewOwnLesson()
	}
	stops, remark, err := l.findPlace(stage)
	if err != nil {
		return err
	}
	v := &visit{Lab: l, check: check, stops: stops}
	v.saveBookmark()
	if v.unsaved != nil {
		remark = i18n.Sprintf("Your place in the course could not be saved in `%s`: %s.", l.path(bookmarkFile), reasonOf(v.unsaved)) + " " + remark
	}
	if remark != "" {
		remark = paragraphs(remark) + "\n"
	}
	fmt.Fprint(l.Out, remark)
	var ending string
	switch {
	case len(stops) == 1:
		return l.print(courseSummary() + "\n")
	case stops[0].name == solutionStop:
		ending, err = v.finishOwnLesson()
	case stops[0].lesson == ownLesson:
		ending, err = v.beginOwnLesson()
	case stops[0].exercise == nil:
		ending, err = v.beginLesson()
	case mark.next == "":
		ending, err = v.joinAtExercise(resultLines - height(remark))
	default:
		ending, err = v.checkExercise(resultLines - height(remark))
	}
	if err != nil {
		return err
	}
	if l.hasQuit() {
		ending = i18n.Sprintf("You quit before the end of this part. To see it again: `%s`", v.command())
	}
	return l.printEnding(ending)
}

func (v *visit) saveBookmark() { v.unsaved = bookmark{next: v.stops[0].name}.save(v.Root) }

// advance moves the bookmark past a stop that has been printed, unless the reader has quit before its end.
func (v *visit) advance() {
	if !v.hasQuit() {
		v.stops = v.stops[1:]
		v.saveBookmark()
	}
}

// command returns the command that goes on at the first stop. Without a bookmark, it has to name the lesson.
func (v *visit) command() string {
	if v.unsaved != nil {
		return commands.Make("next", v.stops[0].lesson)
	}
	return commands.Make("next")
}

// beginLesson prints a lesson up to its question, or all of it if it has no exercise.
func (v *visit) beginLesson() (ending string, err error) {
	problem, solution, err := v.guidedLesson(v.stops[0].lesson, false)
	if err != nil {
		return "", err
	}
	if err := v.print(problem); err != nil {
		return "", err
	}
	v.pause()
	if v.stops[1].exercise != nil {
		return v.beginExercise()
	}
	if err := v.printSections(solution); err != nil {
		return "", err
	}
	return v.endLesson(), nil
}

// endLesson moves on from the last stop of a lesson.
func (v *visit) endLesson() (ending string) {
	v.advance()
	if len(v.stops) == 1 {
		return courseSummary()
	}
	return i18n.Sprintf("The next lesson: `%s`", v.command())
}

// guidedLesson returns the two parts of a lesson without the commands that make next replaces. With onlySolution,
// the first part may be incomplete.
func (l *Lab) guidedLesson(lesson string, onlySolution bool) (problem, solution string, err error) {
	l.showBusy(i18n.Text("running the lesson's races"))
	folder, page := "simulations/shop", "README.md"
	switch lesson {
	case shopLesson:
	case paymentLesson, jobLesson:
		page = lesson + ".md"
	case firstLesson:
		folder, page = "simulations/docs", whyALock
	case ownLesson:
		folder, page = "simulations/docs", "your-own-code.md"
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

// printEnding prints what to do now, in one piece, and also for a reader who has ended the output.
func (l *Lab) printEnding(text string) error {
	if text == "" {
		return nil
	}
	text = "\n" + markdown.Render(text+"\n", l.colours)
	out := l.Out
	if l.pager != nil {
		if !l.pager.Fits("." + text) { // Fits does not count an empty first line
			l.pause()
		}
		out = progressCleaner{l.pager.Out, l}
	}
	_, err := io.WriteString(out, text)
	return err
}

// courseSummary ends the course.
func courseSummary() string {
	return "# " + i18n.Text("The end of the course") + "\n\n" +
		i18n.Text("You have built a lock and used it for a sale, a payment and a scheduled job. Here is what you can do next:") + "\n\n" +
		"- " + i18n.Sprintf("Choose a lock for production: `%s`", i18n.Text("simulations/docs/choosing-a-lock.md")) + "\n" +
		"- " + i18n.Sprintf("Test your own project's lock: `%s`", commands.MakeExample("judge")) + "\n" +
		"- " + i18n.Sprintf("Read about fencing tokens and Redlock: `%s`", commands.Make("beyond")) + "\n" +
		"- " + i18n.Sprintf("See which exercises are left: `%s`", commands.Make("progress")) + "\n" +
		"- " + i18n.Sprintf("Go back to the first lesson: `%s`", commands.Make("next", firstLesson))
}
