package lab

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/sourcecode"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/markdown"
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
	return "\n" + i18n.Sprintf("The answer is a short version. Stage %d's lock does more: %s", e.Number, l.path(e.Answer+"/lock.go")) + "\n"
}

// compareQuality says whether the reader's code is as good as the answer, and if not, which races show it.
func (l *Lab) compareQuality(e workshop.Exercise, files, answer findings.Files) (string, error) {
	ctx, stop := interruptible()
	defer stop()
	judged, err := l.runWithProgress(ctx, e, workshop.Request{Files: files})
	if err != nil || !judged.Done() {
		return "\n" + fmt.Sprintf(i18n.Lookup(kindOf(e).fails), exerciseCommand(e)) + "\n", err
	}
	asGood := "\n" + i18n.Lookup(kindOf(e).asGood) + "\n" + explainMissingGet(e, files, answer)
	stage, err := simulations.FindSubject(e.Answer, simulations.Stages())
	if err != nil { // the answer is no stage: passing the exercise is all there is to compare
		return asGood, nil
	}
	judged, err = l.runLock(userlock.Lock{Folder: e.Folder, Bounds: explorer.Bounds{Actors: 2}, Offline: true, Exercise: true})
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
	return "\n" + i18n.Sprintf("Stage %d passes %s, but your lock does not: `%s`",
		e.Number, strings.Join(lost, ", "), commands.Make("exercise", fmt.Sprint(e.Number), lost[0])) + "\n", nil
}

// explainMissingGet says why a lock passes although its SET has no GET, unlike the answer's.
func explainMissingGet(e workshop.Exercise, files, answer findings.Files) string {
	get := []byte(`"GET"`)
	if e.Short || bytes.Contains(files["lock.go"], get) || !bytes.Contains(answer["lock.go"], get) {
		return ""
	}
	return "\n" + i18n.Sprintf("The answer's SET uses the GET option, which returns the key's previous value. "+
		"Your lock is also correct without it: only two rules need it, and this exercise does not check them (%s).",
		strings.Join(e.Spared, "; ")) + "\n"
}

// comparison has the code that an exercise is about. That is what the answer changes in the starter, and in the reader's
// lock, whose private names are unknown, all that the same exported functions use.
type comparison struct {
	entries       []string // the exported functions that use changed
	changed       []piece  // of the answer
	yours, answer []piece  // all that the entries use
	starter       []piece
	answerFile    string
}

func (l *Lab) newComparison(e workshop.Exercise, files, answerFiles findings.Files) (comparison, error) {
	starterFiles, err := e.Starter(l.Root)
	if err != nil {
		return comparison{}, err
	}
	starter, badStarter := ownPieces(starterFiles)
	answer, badAnswer := ownPieces(answerFiles)
	yours, badFiles := ownPieces(files)
	if err := errors.Join(badStarter, badAnswer, badFiles); err != nil {
		return comparison{}, err
	}
	inStarter := func(p piece) bool { return slices.Equal(linesOf(starter, p.name), p.lines) }
	c := comparison{starter: starter, answerFile: l.answerFile(e)}
	for _, p := range answer {
		if p.entry && len(slices.DeleteFunc(reachedFrom(answer, p.name), inStarter)) > 0 {
			c.entries = append(c.entries, p.name)
		}
	}
	c.yours, c.answer = reachedFrom(yours, c.entries...), reachedFrom(answer, c.entries...)
	c.changed = slices.DeleteFunc(slices.Clone(c.answer), inStarter)
	return c, nil
}

// text returns the changes from the reader's code to the answer, if they can be read in that many lines. Otherwise it
// lists the answer, and says where the reader's code does the same job.
func (c comparison) text(lines int) string {
	diff := markdown.Diff(fmt.Sprintf("--- %s\n+++ %s\n", i18n.Text("yours"), c.answerFile) + c.diff())
	if c.sameDesign() && height(diff) <= lines {
		return diff
	}
	shown, omitted := slices.Clone(c.changed), []string{}
	for len(shown) > 1 && height(c.answerBlock(shown)) > lines {
		least := slices.MinFunc(shown, func(a, b piece) int { return c.countNew(a) - c.countNew(b) })
		shown = slices.DeleteFunc(shown, func(p piece) bool { return p.name == least.name })
		omitted = append(omitted, least.name)
	}
	text := c.answerBlock(shown) + "\n"
	if len(omitted) > 0 {
		text += i18n.Sprintf("The answer also has smaller changes in %s.", strings.Join(omitted, ", ")) + "\n"
	}
	if len(c.yours) > 0 {
		text += i18n.Sprintf("Compare this with your %s.", c.places()) + "\n"
	}
	return text
}

// answerBlock lists whole declarations of the answer below the name of its file.
func (c comparison) answerBlock(shown []piece) string {
	var listings []string
	for _, p := range shown {
		listings = append(listings, listing(p))
	}
	return "# " + c.answerFile + "\n" + markdown.FoldCode(markdown.Fence("go", strings.Join(listings, "\n")))
}

// countNew counts the lines of a declaration that the starter does not have.
func (c comparison) countNew(p piece) int {
	diff := sourcecode.Diff(linesOf(c.starter, p.name), p.lines)
	return len(slices.DeleteFunc(diff, func(line string) bool { return line[0] != '+' }))
}

// sameDesign reports whether the reader's code has the functions of the answer, so that their changes can be read.
func (c comparison) sameDesign() bool {
	return !slices.ContainsFunc(c.answer, func(p piece) bool {
		return strings.HasPrefix(listing(p), "func ") && linesOf(c.yours, p.name) == nil
	})
}

// diff returns the changes from the reader's code to that of the answer, declaration by declaration.
func (c comparison) diff() (text string) {
	var seen []string
	for _, p := range slices.Concat(c.answer, c.yours) {
		if !slices.Contains(seen, p.name) {
			seen = append(seen, p.name)
			text += strings.Join(sourcecode.WithContext(sourcecode.Diff(linesOf(c.yours, p.name), linesOf(c.answer, p.name)), 2), "")
		}
	}
	return text
}

// places says where the reader's code begins: "Lock (lock.go:80), Unlock (lock.go:48)".
func (c comparison) places() string {
	var places []string
	for _, p := range c.yours {
		beginsOtherDesign := p.entry && !c.sameDesign()
		if linesOf(c.changed, p.name) != nil || beginsOtherDesign {
			places = append(places, fmt.Sprintf("`%s (%s:%d)`", p.name, p.file, p.line))
		}
	}
	return strings.Join(places, ", ")
}

func linesOf(all []piece, name string) (lines []string) {
	for _, p := range all {
		if p.name == name {
			lines = append(lines, p.lines...)
		}
	}
	return lines
}

func listing(p piece) string { return strings.Join(p.lines, "") }
