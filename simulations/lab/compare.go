package lab

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/excerpt"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

// compare prints the changes from the reader's files to those of a correct answer, without comments: args
// are the number of the exercise.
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
	diff := ""
	for _, name := range slices.Sorted(maps.Keys(answer)) {
		before, err := excerpt.WithoutComments(name, files[name])
		if err != nil {
			return err
		}
		after, err := excerpt.WithoutComments(name, answer[name])
		if err != nil {
			return err
		}
		if change := excerpt.WithContext(excerpt.Diff(excerpt.Lines(before), excerpt.Lines(after)), 2); change != nil {
			diff += fmt.Sprintf("--- %s: %s\n+++ %s\n", i18n.Text("yours"), name, answerName(e)) + strings.Join(change, "")
		}
	}
	if diff == "" {
		return l.print(i18n.Lookup(kindOf(e).same) + "\n" + l.pointToStage(e))
	}
	quality, err := l.compareQuality(e, files, answer)
	if err != nil {
		return err
	}
	return l.print(markdown.Diff(diff) + describeExplain(diff) + quality + l.pointToStage(e))
}

// describeExplain says what explain is if the changes show a call of it, because they do not show its definition.
func describeExplain(diff string) string {
	if !strings.Contains(diff, "explain(err)") {
		return ""
	}
	return "\n" + i18n.Text("The function explain is in input.go. If Redis is too old for a command, it adds the required version to the error. "+
		"Your lock does not need it.") + "\n"
}

func answerName(e workshop.Exercise) string {
	if e.Short || e.Answer == "" {
		return i18n.Text("an answer")
	}
	return e.Answer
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
