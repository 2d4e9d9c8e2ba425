package lab

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/translate"
)

// yourTurn separates the two parts of a lesson: the race that breaks, and the solution.
const yourTurn = "<!-- your turn -->\n"

const onServer = "The races below run on the server of REDIS_URL, in real time. Races without a waiting process are " +
	"ten times as fast as the text says: a lease of 10s takes 1s. Failovers and explorations are simulated."

// section begins a section of a lesson.
var section = regexp.MustCompile(`(?m)^##+ `)

// lesson prints the README of a stage with new runs of its races: args are the stage, and "change" for the
// second part only. Stage 0 has no lock: it shows why one is needed.
func (l *Lab) lesson(args []string) error {
	stage, show := args[0], args[1]
	if stage == "0" {
		return l.printLesson("simulations/docs", "why-a-lock.md", show)
	}
	folder, err := l.stageFolder(stage)
	if err != nil {
		return err
	}
	if l.redis, err = realredis.FromEnvironment(); err != nil {
		return err
	}
	return l.printLesson(folder, "README.md", show)
}

// printLesson prints a page of a folder in its two parts. In a terminal, it waits for the reader before the second part,
// and before a section that the rest of the screen has no room for.
func (l *Lab) printLesson(folder, page, show string) error {
	if show != "" && show != "change" {
		return fmt.Errorf("there is no SHOW=%.20s; SHOW=change shows the second part of a lesson", show)
	}
	text, err := l.documents().Page(filepath.Join(folder, page), l.Language)
	if err != nil {
		return err
	}
	if l.redis != nil {
		fmt.Fprint(l.Out, markdown.Wrap(translate.Text(onServer))+"\n")
	}
	topFolder, _, _ := strings.Cut(folder, "/")
	for _, linked := range slices.Compact([]string{topFolder, "simulations"}) { // name files from the working folder
		text = strings.ReplaceAll(text, "["+linked+"/", "["+l.path(linked)+"/")
	}
	first, second, _ := strings.Cut(commands.ForCaller(text), yourTurn)
	var parts []string
	if show == "" {
		parts = append(parts, markdown.Render(first, l.colours))
	}
	for _, text := range section.Split(second, -1)[1:] {
		parts = append(parts, markdown.Render("## "+text, l.colours))
	}
	for i, part := range parts {
		solution := show == "" && i == 1
		if l.pager != nil && (solution || !l.pager.Fits(part)) {
			l.pager.Pause()
		}
		if err := l.printRendered(part); err != nil {
			return err
		}
	}
	return nil
}

// beyondPages are the pages about the locks beyond the stages.
var beyondPages = []string{"fencing.md", "quorum.md", "delex.md"}

// beyond prints these pages.
func (l *Lab) beyond([]string) error {
	for i, page := range beyondPages {
		text, err := l.documents().Page(filepath.Join("simulations", "docs", page), l.Language)
		if err != nil {
			return err
		}
		if i > 0 {
			fmt.Fprintln(l.Out)
		}
		if err := l.print(text); err != nil {
			return err
		}
	}
	return nil
}

// stageFolder returns "stage3_lua" for "3".
func (l *Lab) stageFolder(stage string) (string, error) {
	stages := simulations.Stages()
	s, err := simulations.FindSubject(stage, stages)
	if err != nil {
		err = fmt.Errorf("there is no stage %q: they are 1 to %d", stage, len(stages))
	}
	return s.Name, err
}
