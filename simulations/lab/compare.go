package lab

import (
	"bytes"
	"errors"
	"fmt"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

// compare prints the reader's code and that of a correct answer, as far as the exercise is about it: args are the number
// of the exercise.
func (l *Lab) compare(args arguments) error {
	e, err := workshop.Find(args.number)
	if err != nil {
		return err
	}
	files, noFiles := e.ReaderFiles(l.Root)
	answer, noAnswer := e.Solution(l.Root)
	if err := errors.Join(noFiles, noAnswer); err != nil {
		return err
	}
	c, err := l.newComparison(e, files, answer)
	if err != nil {
		return err
	}
	if c.diff() == "" {
		return l.print(i18n.Sprintf("In %s, your code is the same as the answer, except for comments.", strings.Join(c.entries, ", ")) + "\n" + l.pointToStage(e))
	}
	quality, err := l.compareQuality(e, files, answer)
	if err != nil {
		return err
	}
	return l.print(c.text(comparedLines) + quality + l.pointToStage(e))
}

// comparedLines limits the code, and leaves some lines of two screens for the remarks.
const comparedLines = 42

// answerFile returns the path of the whole answer.
func (l *Lab) answerFile(e workshop.Exercise) string {
	if e.Short || e.Answer == "" {
		return l.editedFile(e) + ".answer"
	}
	return l.path(e.Answer + "/lock.go")
}

// pointToStage names the lock of the stage if the answer is a shorter one.
func (l *Lab) pointToStage(e workshop.Exercise) string {
	if !e.Short {
		return ""
	}
	return "\n" + i18n.Sprintf("The answer is short. The lock of stage %d does more: %s", e.Number, l.path(e.Answer+"/lock.go")) + "\n"
}

// compareQuality says whether the reader's code is as good as the answer, and if not, which races show it.
func (l *Lab) compareQuality(e workshop.Exercise, files, answer userlock.Files) (string, error) {
	ctx, stop := interruptible()
	defer stop()
	judged, err := e.Run(l.showingBuilds(ctx), l.Root, workshop.Request{Files: files})
	if err != nil || !judged.Done() {
		return "\n" + fmt.Sprintf(i18n.Lookup(kindOf(e).fails), exerciseCommand(e)) + "\n", err
	}
	asGood := "\n" + i18n.Lookup(kindOf(e).asGood) + "\n" + explainMissingGet(e, files, answer)
	stage, err := simulations.FindSubject(e.Answer, simulations.Stages())
	if err != nil { // the answer is no stage: passing the exercise is all there is to compare
		return asGood, nil
	}
	judged, err = l.runLock(userlock.Lock{Folder: e.Folder, Bounds: explorer.Bounds{Actors: 2}, Offline: true})
	if err != nil {
		return "", err
	}
	var lost []string // races in which only the answer holds
	for _, f := range judged.Findings {
		race, err := simulations.FindScenario(f.Race, simulations.Scenarios())
		if err == nil && f.Verdict != verdict.Holds && simulations.Play(l.T, race, stage).Verdict == verdict.Holds {
			lost = append(lost, race.Name)
		}
	}
	if len(lost) == 0 {
		return asGood, nil
	}
	return "\n" + i18n.Sprintf("Stage %d holds in %s, and your lock does not: `%s`",
		e.Number, strings.Join(lost, ", "), commands.Make("exercise", fmt.Sprint(e.Number), lost[0])) + "\n", nil
}

// explainMissingGet says why a lock passes although its SET has no GET, unlike the answer's.
func explainMissingGet(e workshop.Exercise, files, answer userlock.Files) string {
	get := []byte(`"GET"`)
	if e.Short || bytes.Contains(files["lock.go"], get) || !bytes.Contains(answer["lock.go"], get) {
		return ""
	}
	return "\n" + i18n.Sprintf("The SET of the answer has the option GET, which returns the previous value of the key. "+
		"Your lock is also correct without it. Only two rules need it, and this exercise does not check them (%s).",
		strings.Join(e.Spared, "; ")) + "\n"
}
