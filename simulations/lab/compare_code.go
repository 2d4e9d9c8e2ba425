package lab

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/excerpt"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/workshop"
)

// comparison has the code that an exercise is about. That is what the answer changes in the starter, and in the reader's
// lock, whose private names are unknown, all that the same exported functions use.
type comparison struct {
	entries       []string              // the exported functions that use changed
	changed       []excerpt.Declaration // of the answer
	yours, answer []excerpt.Declaration // all that the entries use
	starter       []excerpt.Declaration
	answerFile    string
}

func (l *Lab) newComparison(e workshop.Exercise, files, answerFiles userlock.Files) (comparison, error) {
	starterFiles, err := e.Starter(l.Root)
	if err != nil {
		return comparison{}, err
	}
	starter, badStarter := ownDeclarations(starterFiles)
	answer, badAnswer := ownDeclarations(answerFiles)
	yours, badFiles := ownDeclarations(files)
	if err := errors.Join(badStarter, badAnswer, badFiles); err != nil {
		return comparison{}, err
	}
	inStarter := func(d excerpt.Declaration) bool { return slices.Equal(linesOf(starter, d.Name), d.Lines) }
	c := comparison{starter: starter, answerFile: l.answerFile(e)}
	for _, d := range answer {
		if d.Entry && len(slices.DeleteFunc(excerpt.Reached(answer, d.Name), inStarter)) > 0 {
			c.entries = append(c.entries, d.Name)
		}
	}
	c.yours, c.answer = excerpt.Reached(yours, c.entries...), excerpt.Reached(answer, c.entries...)
	c.changed = slices.DeleteFunc(slices.Clone(c.answer), inStarter)
	return c, nil
}

// ownDeclarations leaves out input.go, which all locks share, and the calls of its explain, which no exercise needs.
func ownDeclarations(files userlock.Files) ([]excerpt.Declaration, error) {
	own := userlock.Files{}
	for name, text := range files {
		if name != "input.go" {
			own[name] = bytes.ReplaceAll(text, []byte("explain(err)"), []byte("err"))
		}
	}
	return excerpt.Declarations(own)
}

// text returns the first of three forms that has at most that many lines: the changes, both versions, or else only the
// answer.
func (c comparison) text(lines int) string {
	diff := markdown.Diff(fmt.Sprintf("--- %s\n+++ %s\n", i18n.Text("yours"), c.answerFile) + c.diff())
	if c.sameDesign() && height(diff) <= lines {
		return diff
	}
	answer := c.shortAnswer(lines)
	both := codeBlock(i18n.Text("yours"), c.yours) + "\n" + answer
	switch {
	case len(c.yours) == 0:
		return answer
	case height(both) <= lines:
		return both
	}
	return answer + "\n" + i18n.Sprintf("Compare this with your %s.", c.places()) + "\n"
}

// shortAnswer lists what the answer changes. While that is too long, it takes the declaration with the fewest new lines,
// and reduces it to these; if that is not enough, to its first line.
func (c comparison) shortAnswer(lines int) string {
	shown := slices.Clone(c.changed)
	order := make([]*excerpt.Declaration, len(shown))
	for i := range shown {
		order[i] = &shown[i]
	}
	slices.SortStableFunc(order, func(a, b *excerpt.Declaration) int { return c.countNew(*a) - c.countNew(*b) })
	firstLine := func(d excerpt.Declaration) []string { return []string{d.Lines[0], omission} }
	for _, shorten := range []func(excerpt.Declaration) []string{c.newLines, firstLine} {
		for _, d := range order[:len(order)-1] { // the last one is what the exercise is about
			if height(codeBlock(c.answerFile, shown)) > lines && len(d.Lines) > 2 {
				d.Lines = shorten(*d)
			}
		}
	}
	return codeBlock(c.answerFile, shown)
}

const omission = "\t…\n"

// countNew counts the lines of a declaration that the starter does not have.
func (c comparison) countNew(d excerpt.Declaration) int {
	diff := excerpt.Diff(linesOf(c.starter, d.Name), d.Lines)
	return len(slices.DeleteFunc(diff, func(line string) bool { return line[0] != '+' }))
}

// newLines returns the first line of a declaration, and those that the starter does not have, each with its neighbours.
func (c comparison) newLines(d excerpt.Declaration) (lines []string) {
	diff := excerpt.Diff(linesOf(c.starter, d.Name), d.Lines)
	diff = slices.DeleteFunc(diff, func(line string) bool { return line[0] == '-' })
	for _, line := range excerpt.WithContext(diff, 1) {
		if line == "  …\n" {
			lines = append(lines, omission)
		} else {
			lines = append(lines, line[len("+ "):])
		}
	}
	if lines == nil { // the answer only removes lines
		return d.Lines
	}
	return lines
}

// sameDesign reports whether the reader's code has the functions of the answer, so that their changes can be read.
func (c comparison) sameDesign() bool {
	return !slices.ContainsFunc(c.answer, func(d excerpt.Declaration) bool {
		return strings.HasPrefix(listing(d), "func ") && linesOf(c.yours, d.Name) == nil
	})
}

// diff returns the changes from the reader's code to that of the answer, declaration by declaration.
func (c comparison) diff() (text string) {
	var seen []string
	for _, d := range slices.Concat(c.answer, c.yours) {
		if !slices.Contains(seen, d.Name) {
			seen = append(seen, d.Name)
			text += strings.Join(excerpt.WithContext(excerpt.Diff(linesOf(c.yours, d.Name), linesOf(c.answer, d.Name)), 2), "")
		}
	}
	return text
}

// places says where the reader's code begins: "Lock (lock.go:80), Unlock (lock.go:48)".
func (c comparison) places() string {
	var places []string
	for _, d := range c.yours {
		if linesOf(c.changed, d.Name) != nil || d.Entry && !c.sameDesign() {
			places = append(places, fmt.Sprintf("`%s (%s:%d)`", d.Name, d.File, d.Line))
		}
	}
	return strings.Join(places, ", ")
}

func linesOf(all []excerpt.Declaration, name string) (lines []string) {
	for _, d := range all {
		if d.Name == name {
			lines = append(lines, d.Lines...)
		}
	}
	return lines
}

func listing(d excerpt.Declaration) string { return strings.Join(d.Lines, "") }

func codeBlock(title string, all []excerpt.Declaration) string {
	code := ""
	for _, d := range all {
		code += listing(d)
	}
	return "# " + title + "\n" + markdown.FoldCode(markdown.Fence("go", code))
}
