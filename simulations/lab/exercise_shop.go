package lab

import (
	"cmp"
	"fmt"
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

const (
	handlerUntouched = "This is expected, because you have not changed the handler yet. TODO marks the place to change: %s, line %d."
	handlerDone      = "Done. The data is right in these situations. Their bounds are in simulations/docs/exercises.md."
	pauseNotTried    = "Not tried: a pause beyond the lease. Exercise 14 adds it."
	failoverNotTried = "Not tried: a failover of Redis, and errors of the database."
	handlerSame      = "Your handler is the same as the answer, except for comments."
	handlerAsGood    = "Your handler passes the same checks as the answer."
	handlerFails     = "Your handler does not pass the exercise yet: %s shows why."
	shopHeading      = "The ticket shop: use a lock"
)

func inShop(e workshop.Exercise) bool {
	_, found := shopcheck.ExerciseIn(e.Folder)
	return found
}

// editedFile returns the path of the file that the reader edits.
func (l *Lab) editedFile(e workshop.Exercise) string {
	if inShop(e) {
		return l.path(e.Folder + "/" + shopcheck.HandlerFile)
	}
	return l.path(e.Folder + "/lock.go")
}

// handlerResult is the part of exerciseResult below the title, for an exercise of the shop.
func (l *Lab) handlerResult(e workshop.Exercise, request workshop.Request, j userlock.Judged) string {
	exercise, _ := shopcheck.ExerciseIn(e.Folder)
	whole := request.Race+request.Schedule == ""
	text := ""
	if whole && !j.Done() {
		text = exercise.Task + "\n\n- " + strings.Join(exercise.Rules(), "\n- ") + "\n\n"
	}
	if list := situationList(exercise, j); list != "" {
		text += markdown.Fence("text", list)
	}
	text += printed("Your handler has printed in this run:", request, j) + "\n" + handlerOutcome(j) + "\n"
	notTried := pauseNotTried + "\n\n"
	if exercise.Guarded {
		notTried = failoverNotTried + "\n\n"
	}
	switch {
	case !whole:
		return text + l.nextStep(e, request, j)
	case j.Done():
		return text + handlerDone + "\n\n" + notTried + afterExercise(e)
	case e.Untouched(l.Root, j.Files):
		text += fmt.Sprintf(handlerUntouched, l.editedFile(e), j.Files.Todo()) + "\n\n"
	}
	return text + notTried + retry(e, j.Last())
}

// situationList has a line for each situation that was tried.
func situationList(exercise shopcheck.Exercise, j userlock.Judged) (text string) {
	for _, f := range j.Findings {
		situation, err := exercise.FindSituation(f.Step)
		if err != nil { // the handler was refused before the first one
			continue
		}
		result, runs := string(f.Verdict), ""
		switch f.Verdict {
		case verdict.Holds:
			runs = translate.Text(plural(f.Schedules, "schedule"))
		case verdict.NotJudged, "":
			result = translate.Text("ended")
		}
		line := drawing.Pad(8, result) + drawing.Pad(13, f.Step) + drawing.Pad(41, translate.Text(situation.Title)) + runs
		text += strings.TrimRight(line, " ") + "\n"
	}
	return text
}

// handlerOutcome shows the run that decides, or says why there is none.
func handlerOutcome(j userlock.Judged) string {
	last := j.Last()
	if reason := cmp.Or(j.Reason, last.Reason); reason != "" {
		return aboutHandler("The judge has no result: "+reason+".") + "\n"
	}
	if j.Crash != "" {
		sentence, fatal, _ := strings.Cut(j.Crash, "\n")
		fatal = strings.Replace(fatal, "the lock calls", "the handler calls", 1)
		return aboutHandler(sentence) + "\n\n" + markdown.Fence("text", firstLines(fatal+"\n", 1))
	}
	if last.Message == "" {
		return ""
	}
	return markdown.Fence("text", last.Message)
}

// aboutHandler translates a sentence of package userlock, which calls all code that it judges a lock.
func aboutHandler(sentence string) string { return lockToHandler.Replace(translate.Text(sentence)) }

var lockToHandler = strings.NewReplacer("The lock", "The handler", "the lock", "the handler", "死锁", "死锁", "互斥锁", "互斥锁", "这把锁", "你的代码", "锁", "你的代码")
