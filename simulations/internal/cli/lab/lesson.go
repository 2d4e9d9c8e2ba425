package lab

import (
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/cli/docgen"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/markdown"
	"redislocklab/simulations/locks"
)

// These lines separate the parts of a lesson: the race that breaks, the solution, and the optional part.
const (
	yourTurn = "<!-- your turn -->\n"
	more     = "<!-- more -->\n"
)

// ownCommand is a line in the problem and in the solution. The rest of that part names the command that goes on, and
// make next omits it.
const ownCommand = "<!-- command -->\n"

// whyALock is the page of stage 0.
const whyALock = "why-a-lock.md"

const solutionPrompt = "Press Enter to quit and try the exercise, or s and Enter for the solution. "

const errNoOptionalPart = i18n.Error("this lesson has no optional part")

const onServer = "The races below run in real time on the server at REDIS_URL, which can take a minute. " +
	"Races without a waiter run ten times as fast as the text says, so a 10s lease lasts 1s. Failovers and explorations are still simulated."

// section begins a section of a lesson.
var section = regexp.MustCompile(`(?m)^##+ `)

// lesson prints the README of a stage with new runs of its races. SHOW is "change" for the solution only, or
// "more" for the optional part. Stage 0 has no lock: it shows why one is needed.
func (l *Lab) lesson(args arguments) error {
	if args.number == "0" {
		return l.printLesson("simulations/docs", whyALock, args.show)
	}
	folder, err := l.stageFolder(args.number)
	if err != nil {
		return err
	}
	l.redis, err = realredis.FromEnvironment()
	if err != nil {
		return err
	}
	return l.printLesson(folder, "README.md", args.show)
}

// shopPage returns the command that prints a later lesson in the folder of the shop.
func shopPage(lesson string) func(*Lab, arguments) error {
	return func(l *Lab, args arguments) error { return l.printLesson("simulations/shop", lesson+".md", args.show) }
}

// printLesson prints the parts of a page that show selects. In a terminal, it waits for the reader before the solution,
// and before a section that the rest of the screen has no room for.
func (l *Lab) printLesson(folder, page, show string) error {
	if !slices.Contains([]string{"", "change", "more"}, show) {
		return i18n.Errorf("there is no SHOW=%.20s; SHOW=change shows the second part of a lesson\nSHOW=more shows its optional part", show)
	}
	text, err := l.lessonText(folder, page, show != "")
	if err != nil {
		return err
	}
	return l.printParts(folder, page, show, text)
}

// printParts is printLesson for a page whose runs are already in text.
func (l *Lab) printParts(folder, page, show, text string) error {
	text, optional, hasOptional := strings.Cut(commands.ForCaller(text), more)
	problem, solution, _ := strings.Cut(text, yourTurn)
	if show == "more" && !hasOptional {
		return errNoOptionalPart
	}
	l.explainServer()
	switch show {
	case "more":
		return l.printSections(optional)
	case "change":
		return l.printSections(solution)
	}
	if _, err := io.WriteString(l.Out, markdown.Render(problem, l.colours)); err != nil {
		return err
	}
	switch page {
	case whyALock:
		l.noteLesson(firstLesson)
	case "README.md":
		l.noteLesson(commands.Stage(folder))
	default:
		l.noteLesson(strings.TrimSuffix(page, ".md"))
	}
	switch {
	case l.pager == nil:
	case page == whyALock: // it has no exercise
		l.pause()
	default: // the reader has pressed Enter for each screen, and may press it once too often
		l.pager.Confirm(i18n.Text(solutionPrompt), "s")
	}
	return l.printSections(solution)
}

// lessonText returns a page with new runs of its races. It names files from the working folder. With onlySolution, it
// leaves out the run of a starter in the first part, which takes seconds to build.
func (l *Lab) lessonText(folder, page string, onlySolution bool) (string, error) {
	documents := l.documents()
	if onlySolution {
		documents.Blocks["starter-run"] = docgen.Block{Args: 1, Write: func([]string) (string, error) { return "", nil }}
	}
	text, err := documents.Page(filepath.Join(folder, page), l.Language)
	if err != nil {
		return "", l.showIfUnexpected(err)
	}
	topFolder, _, _ := strings.Cut(folder, "/")
	for _, linked := range slices.Compact([]string{topFolder, "simulations"}) {
		text = strings.ReplaceAll(text, "["+linked+"/", "["+l.path(linked)+"/")
	}
	return text, nil
}

// explainServer says how the races differ if they run on a real server.
func (l *Lab) explainServer() {
	if l.redis != nil {
		fmt.Fprint(l.Out, markdown.Wrap(i18n.Text(onServer))+"\n")
	}
}

// printSections prints the sections of a text. In a terminal, one that does not fit begins a new screen, unless
// this screen is still almost empty.
func (l *Lab) printSections(text string) error {
	for _, text := range section.Split(strings.TrimRight(text, "\n")+"\n", -1)[1:] {
		text = markdown.Render("## "+text, l.colours)
		if l.pager != nil && l.pager.Lines > l.pager.Rows/4 && !l.pager.Fits(text) {
			l.pause()
		}
		if _, err := io.WriteString(l.Out, text); err != nil {
			return err
		}
	}
	return nil
}

// beyond prints the page about the locks beyond the stages.
func (l *Lab) beyond(arguments) error {
	text, err := l.documents().Page(filepath.Join("simulations", "docs", "beyond.md"), l.Language)
	if err != nil {
		return l.showIfUnexpected(err)
	}
	return l.print(text)
}

// stageFolder returns "stage3_lua" for "3". It also accepts "3_lua" and "3_lua/", because a shell completes "make stage3"
// to the name of the folder.
func (l *Lab) stageFolder(stage string) (string, error) {
	stages := simulations.Stages()
	completed := "stage" + strings.TrimSuffix(stage, "/")
	if slices.ContainsFunc(stages, func(s locks.Subject) bool { return s.Name == completed }) {
		return completed, nil
	}
	s, err := simulations.FindSubject(stage, stages)
	if err != nil {
		err = i18n.Errorf("there is no stage %q: choose one from 1 to %d", stage, len(stages))
	}
	return s.Name, err
}
