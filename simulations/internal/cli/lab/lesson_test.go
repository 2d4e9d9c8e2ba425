package lab

import (
	"bufio"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/terminal"
)

// A reader who wants to solve the exercise first reads the lesson in two parts.
func TestLessonHasTwoParts(t *testing.T) {
	lab := newLab(t)
	whole, second := lab.run(nil, "lesson", "3"), lab.run(nil, "lesson", "3", "change")
	first, found := strings.CutSuffix(whole, second)
	require.True(t, found, "the parts are the whole lesson")
	require.Contains(t, first, "BROKEN")
	require.Contains(t, first, "make exercise3")
	require.NotContains(t, first, "unlock.lua", "the first part must not have the answer")
	require.ErrorContains(t, lab.Run([]string{"lesson", "3", "changes"}, false), "SHOW=change")
}

func TestLessonsAskBeforeTheyAnswer(t *testing.T) {
	lab := newLab(t)
	question := regexp.MustCompile(`\n\*[^*]+[?？]\*\n(?:.*\n)*?` + ownCommand +
		`.*make exercise\d.*make stage\d SHOW=change.*\n<!-- browser -->\n.*\n\n` + regexp.QuoteMeta(yourTurn))
	lessons, err := filepath.Glob(filepath.Join(lab.Root, "stage*", "README*.md"))
	require.NoError(t, err)
	require.GreaterOrEqual(t, len(lessons), 5)
	for _, lesson := range lessons {
		text, err := os.ReadFile(lesson)
		require.NoError(t, err)
		require.Regexp(t, question, string(text), lesson)
	}
}

// On GitHub, a reader goes from lesson to lesson by links, and unfolds the answers.
func TestLessonsInABrowser(t *testing.T) {
	root := newLab(t).Root
	course := []string{"simulations/docs/why-a-lock"}
	for _, stage := range simulations.Stages() {
		course = append(course, stage.Name+"/README")
	}
	course = append(course, "simulations/shop/README", "simulations/shop/payment", "simulations/shop/job", "simulations/docs/your-own-code")
	for _, ending := range []string{".md", ".zh-CN.md"} {
		for i, lesson := range course {
			content, err := os.ReadFile(filepath.Join(root, lesson+ending))
			require.NoError(t, err)
			page := string(content)
			require.Equal(t, strings.Count(page, "<details>"), strings.Count(page, "</details>"), lesson)
			require.Contains(t, page, yourTurn+"<details>", lesson)
			require.Equal(t, strings.Count(page, more), strings.Count(page, "</details>\n"+more+"<details>"), lesson)

			unfolded := page[strings.LastIndex(page, "</details>"):]
			for _, neighbour := range slices.Concat(course[max(i-1, 0):i], course[i+1:min(i+2, len(course))]) {
				link, err := filepath.Rel(filepath.Dir(lesson), neighbour+ending)
				require.NoError(t, err)
				require.Contains(t, unfolded, "]("+filepath.ToSlash(link)+")", lesson)
			}
		}
	}
}

// In a browser, no command names the file to edit or prints the hints, so the lesson links to both before its solution.
func TestLessonsLinkToTheirExercises(t *testing.T) {
	root := newLab(t).Root
	for _, e := range workshop.All() {
		if e.Optional {
			continue
		}
		page := "README"
		if lesson := e.Lesson(); lesson == paymentLesson || lesson == jobLesson {
			page = lesson
		}
		for _, ending := range []string{".md", ".zh-CN.md"} {
			text, err := os.ReadFile(filepath.Join(root, filepath.Dir(e.Folder), page+ending))
			require.NoError(t, err)
			problem, _, _ := strings.Cut(string(text), yourTurn)
			for _, file := range []string{e.File(), "hints" + ending} {
				require.Contains(t, problem, "]("+filepath.Base(e.Folder)+"/"+file+")", "exercise %d", e.Number)
			}
			require.NotContains(t, problem, "waking.go", "that is the solution of exercise 4")
		}
	}
}

// A terminal shows only the text of a link.
func TestLesson4PrintsThePathOfItsShortLock(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		require.Contains(t, lab.showLesson("4", ""), "simulations/internal/course/waiters/waking.go")
	})
}

// inBothLanguages runs a test with a lab for each language.
func inBothLanguages(t *testing.T, test func(t *testing.T, lab testLab)) {
	t.Cleanup(func() { i18n.Use("") })
	for _, language := range []string{"en", "zh"} {
		t.Run(language, func(t *testing.T) {
			lab := newLab(t)
			lab.Language = language
			i18n.Use(language)
			test(t, lab)
		})
	}
}

// lessonTexts has the lessons with their runs, by stage and language. Tests share them, because the runs take time.
var lessonTexts = map[[2]string]string{}

// showLesson returns what the lesson of a stage prints. Only the first call for a stage and a language runs its races.
func (l testLab) showLesson(stage, show string) string {
	l.T.Helper()
	folder, err := l.stageFolder(stage)
	require.NoError(l.T, err)
	key := [2]string{stage, cmp.Or(l.Language, "en")}
	if lessonTexts[key] == "" {
		lessonTexts[key], err = l.lessonText(folder, "README.md", false)
		require.NoError(l.T, err)
	}
	l.out.Reset()
	require.NoError(l.T, l.printParts(folder, "README.md", show, lessonTexts[key]))
	return l.out.String()
}

// A lesson shows one race twice, and ends with the next command. Everything else is in its optional part.
func TestLessonsHaveOneIdea(t *testing.T) {
	heading := regexp.MustCompile(`(?m)^  ([a-z-]+)(?: on |（).* (BROKEN|holds|未通过|通过)$`)
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for i, next := range []string{"stage2", "stage3", "stage4", "stage5", "shop"} {
			stage := fmt.Sprint(i + 1)
			text, optional := lab.showLesson(stage, ""), lab.showLesson(stage, "more")

			races := heading.FindAllStringSubmatch(text, -1)
			require.Len(t, races, 2, "lesson %s", stage)
			require.Equal(t, races[0][1], races[1][1])
			require.Contains(t, []string{"BROKEN holds", "未通过 通过"}, races[0][2]+" "+races[1][2])

			require.Contains(t, text, "make stage"+stage+" SHOW=more")
			require.NotContains(t, optional, "make exercise")
			for _, part := range []string{text, optional} {
				requireReadable(t, part)
				require.True(t, strings.HasSuffix(part, "make "+next+"\n"), part)
				require.NotRegexp(t, `</?details>|<!--|-->`, part, "that is for a browser")
			}
		}
	})
}

func TestStageCanBeNamedByItsFolder(t *testing.T) {
	lab := newLab(t)
	for _, s := range simulations.Stages() {
		for _, typed := range []string{s.Name, s.Name + "/"} {
			folder, err := lab.stageFolder(strings.TrimPrefix(typed, "stage"))
			require.NoError(t, err)
			require.Equal(t, s.Name, folder)
		}
	}
	require.Equal(t, lab.run(nil, "stage3"), lab.run(nil, "stage3_lua/"))
	require.ErrorContains(t, lab.Run([]string{"stage2_lua/"}, false), "no stage")
}

func TestLastLesson(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		require.NoError(t, lab.printOwnLesson(i18n.Text(solutionPrompt)))
		text := lab.out.String()
		requireReadable(t, text)
		require.Regexp(t, `(?s)UPDATE .*func consume.*func refresh.*func withBoth.*go test .*func TestTwoBuyers.*tx.take`, text)
		require.NotRegexp(t, `</?details>|<!--|-->|job\.`, text, "that is for a browser")

		enters := strings.Repeat("\n", 30)
		lab.useTerminal(enters)
		require.NoError(t, lab.printOwnLesson(i18n.Text(solutionPrompt)))
		screen := lab.out.String()
		require.Regexp(t, `(?s)go test .*`+regexp.QuoteMeta(i18n.Text(solutionPrompt)), screen)
		require.NotContains(t, screen, "TestTwoBuyers", "Enter does not reveal the solution")
		lab.useTerminal(enters[:strings.Count(screen, prompt)] + "s\n" + enters)
		require.NoError(t, lab.printOwnLesson(i18n.Text(solutionPrompt)))
		require.Contains(t, lab.out.String(), "tx.take")
	})
}

func TestLessonsWithoutAnOptionalPart(t *testing.T) {
	testlevel.Long(t)
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for _, args := range [][]string{{"lesson", "0", "more"}, {"job", "SHOW=more"}} {
			require.ErrorIs(t, lab.Run(args, false), errNoOptionalPart)
			require.Empty(t, lab.out.String())
		}
	})
}

// useTerminal sends the output to a terminal of 80x24, whose reader types these lines.
func (l testLab) useTerminal(typed string) {
	l.out.Reset()
	l.pager = &terminal.Pager{Out: l.out, In: bufio.NewReader(strings.NewReader(typed)), Columns: 80, Rows: 24, Prompt: prompt}
	l.Out = l.pager
}

// readLesson returns what the terminal shows to a reader who types these lines.
func (l testLab) readLesson(stage, typed string) string {
	l.useTerminal(typed)
	return l.showLesson(stage, "")
}

func TestEnterDoesNotRevealTheSolution(t *testing.T) {
	enters := strings.Repeat("\n", 30)
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for _, stage := range []string{"1", "2", "3", "4", "5"} {
			screen := lab.readLesson(stage, enters)
			_, after, found := strings.Cut(screen, "SHOW=change")
			require.True(t, found)
			require.Regexp(t, `^.*\n\n?`+regexp.QuoteMeta(i18n.Text(solutionPrompt))+`.*$`, after, "nothing follows the prompt")

			toTheQuestion := enters[:strings.Count(screen, prompt)]
			require.Contains(t, lab.readLesson(stage, toTheQuestion+"S\r\n"+enters), "SHOW=more", "s shows the rest")
		}
		lab.useTerminal(enters)
		require.NoError(t, lab.lesson(arguments{number: "0"}))
		require.Contains(t, lab.out.String(), "make stage1", "stage 0 has no exercise")
	})
}

func TestNoPauseFollowsTheHeadingOfARace(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for _, stage := range []string{"1", "2", "3", "4", "5"} {
			enters := strings.Repeat("\n", 30)
			toTheQuestion := enters[:strings.Count(lab.readLesson(stage, enters), prompt)]
			screen := lab.readLesson(stage, toTheQuestion+"s\n"+enters)
			require.NotRegexp(t, `(BROKEN|holds|未通过|通过)\n+`+regexp.QuoteMeta(prompt), screen, "lesson %s", stage)
		}
	})
}

// Lesson 4 does not run the exercise, but a lock of its own that behaves like the starter.
func TestLesson4ShowsTheRunOfItsExercise(t *testing.T) {
	testlevel.Long(t)
	lab := newLab(t)
	timeline := regexp.MustCompile(`(?s)clock A.*?<- too late`).FindString(lab.showLesson("4", ""))
	require.NotEmpty(t, timeline)
	e, judged, err := lab.judgeStarter("4")
	require.NoError(t, err)
	starter := lab.exerciseResult(e, workshop.Request{}, judged, usualWayOn(e), false)
	require.Contains(t, strings.Join(strings.Fields(starter), " "), strings.Join(strings.Fields(timeline), " "))
}

func TestLessonSetsAVariableForPowerShell(t *testing.T) {
	usePowerShell(t, true)
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for _, stage := range []string{"2", "3"} {
			require.Regexp(t, `(?m)^\$env:EXPECT='safe'; go test .*; \$env:EXPECT=''$`, lab.showLesson(stage, "more"))
		}
	})
}
