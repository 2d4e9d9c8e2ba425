package lab

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/terminal"
	"redislocklab/simulations/translate"
)

// A reader who wants to solve the exercise first reads the lesson in two parts.
func TestLessonHasTwoParts(t *testing.T) {
	lab := newLab(t)
	whole, second := lab.run(nil, "lesson", "3"), lab.run(nil, "lesson", "3", "change")
	first, found := strings.CutSuffix(whole, second)
	require.True(t, found, "the parts are the whole lesson")
	require.Contains(t, first, "BROKEN")
	require.Contains(t, first, "Your turn: make exercise3.")
	require.NotContains(t, first, "unlock.lua", "the first part must not have the answer")
	require.ErrorContains(t, lab.Run([]string{"lesson", "3", "changes"}, false), "SHOW=change shows")
}

func TestLessonsAskBeforeTheyAnswer(t *testing.T) {
	lab := newLab(t)
	question := regexp.MustCompile(`\n\*[^*]+[?？]\*\n(?:.*\n)*?.*make exercise\d.*make stage\d SHOW=change.*\n\n` + regexp.QuoteMeta(yourTurn))
	lessons, err := filepath.Glob(filepath.Join(lab.Root, "stage*", "README*.md"))
	require.NoError(t, err)
	require.GreaterOrEqual(t, len(lessons), 5)
	for _, lesson := range lessons {
		text, err := os.ReadFile(lesson)
		require.NoError(t, err)
		require.Regexp(t, question, string(text), lesson)
	}
}

func TestCodeInLessonsFitsOneScreen(t *testing.T) {
	lab := newLab(t)
	code := regexp.MustCompile("(?s)```(?:go|diff|lua)\n(.*?)```")
	for _, stage := range []string{"1", "2", "3", "4", "5"} {
		folder, err := lab.stageFolder(stage)
		require.NoError(t, err)
		text, err := lab.documents().Readme(folder, "")
		require.NoError(t, err)
		for _, piece := range code.FindAllStringSubmatch(text, -1) {
			require.LessOrEqual(t, strings.Count(piece[1], "\n"), 25, piece[1])
			require.NotRegexp(t, `busy|checkInput|deaf`, piece[1], "code that is not part of the idea")
		}
	}
}

// inBothLanguages runs a test with a lab for each language.
func inBothLanguages(t *testing.T, test func(t *testing.T, lab testLab)) {
	t.Cleanup(func() { translate.Use("") })
	for _, language := range []string{"en", "zh"} {
		t.Run(language, func(t *testing.T) {
			lab := newLab(t)
			lab.Language = language
			translate.Use(language)
			test(t, lab)
		})
	}
}

// A lesson shows one race twice, and ends with the next command. Everything else is in its optional part.
func TestLessonsHaveOneIdea(t *testing.T) {
	heading := regexp.MustCompile(`(?m)^  ([a-z-]+)(?: on |（).* (BROKEN|holds|出错|通过)$`)
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for i, lesson := range []struct {
			lines int
			next  string
		}{{90, "stage2"}, {90, "stage3"}, {90, "stage4"}, {130, "stage5"}, {130, "shop"}} {
			stage := fmt.Sprint(i + 1)
			text, optional := lab.run(nil, "lesson", stage), lab.run(nil, "lesson", stage, "more")
			require.LessOrEqual(t, strings.Count(text, "\n"), lesson.lines, "lesson %s", stage)

			races := heading.FindAllStringSubmatch(text, -1)
			require.Len(t, races, 2, "lesson %s", stage)
			require.Equal(t, races[0][1], races[1][1])
			require.Contains(t, []string{"BROKEN holds", "出错 通过"}, races[0][2]+" "+races[1][2])
			require.Regexp(t, `In the shop,|售票服务`, text)

			require.Contains(t, text, "make stage"+stage+" SHOW=more")
			require.NotRegexp(t, `resent|receipt|queue|stop-the-world|解锁记录|队列`, text)
			require.Contains(t, optional, "stop-the-world", "the list of races")
			require.NotContains(t, optional, "make exercise")
			for _, part := range []string{text, optional} {
				require.True(t, strings.HasSuffix(part, "make "+lesson.next+"\n"), part)
				require.NotContains(t, part, "MaxRetries", "redis-configuration.md explains the settings")
			}

			require.Equal(t, stage == "3", strings.Contains(text, "make play "), "lesson %s", stage)
			require.Equal(t, stage == "3", strings.Contains(text, "make explore "), "lesson %s", stage)
			if stage == "2" || stage == "3" {
				require.Contains(t, text, "\ngo test -v -run 'TestMisdelete|TestGCPause' ./simulations\n")
			}
		}
	})
}

func TestLessonsWithoutAnOptionalPart(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for _, args := range [][]string{{"lesson", "0", "more"}, {"shop", "SHOW=more"}} {
			require.EqualError(t, lab.Run(args, false), noOptionalPart)
			require.Empty(t, lab.out.String())
		}
	})
}

// The first paragraph that uses a term explains it. A title may name it earlier, and optional parts may be skipped.
func TestTermsAreExplainedFirst(t *testing.T) {
	lab := newLab(t)
	var paragraphs []string
	for _, stage := range []string{"0", "1", "2", "3", "4", "5"} {
		for _, paragraph := range strings.Split(lab.run(nil, "lesson", stage), "\n\n")[1:] {
			paragraphs = append(paragraphs, strings.Join(strings.Fields(paragraph), " "))
		}
	}
	for term, explanation := range map[string]string{
		"TTL": "TTL (time to live)", "lease": "is called the lease", "SETNX": "SETNX, which replies",
		"race": "A race puts", "promise": "tests one promise", "owner": "the column owner shows",
		"no-orphan": "no-orphan: a crash blocks", "owner-only": "owner-only says", "bounded-wait": "bounded-wait says",
		"exclusion": "exclusion says", "token": "owner token: a random value", "atomic(ally)?": "atomically: no other command",
		"KEYS": "KEYS[1] is the key", "interleaving": "called an interleaving", "schedules?": "it is a schedule",
		"explorer": "The explorer tries", "expir(y|ies)": "(an expiry)", "fault": "a fault: a crash",
		"waiters?": "is called a waiter", "poll": "poll, that is", "PTTL": "is left (PTTL)", "channel": "messages through channels",
		"SUBSCRIBE": "listens to one with SUBSCRIBE", "PUBLISH": "PUBLISH sends", `lock\.lua`: "with the script lock.lua",
		`unlock\.lua`: "the script unlock.lua", `extend\.lua`: "the script extend.lua", "watchdog": "a watchdog: a goroutine",
		"critical section": "is called the critical section", "failover": "(a failover)",
	} {
		first := slices.IndexFunc(paragraphs, regexp.MustCompile(`\b`+term+`\b`).MatchString)
		require.NotEqual(t, -1, first, term)
		require.Contains(t, paragraphs[first], explanation, term)
	}
}

// readLesson returns what a terminal of 80x24 shows to a reader who types these lines.
func (l testLab) readLesson(stage, typed string) string {
	l.out.Reset()
	l.pager = &terminal.Pager{Out: l.out, In: bufio.NewReader(strings.NewReader(typed)), Columns: 80, Rows: 24, Prompt: prompt}
	l.Out = l.pager
	require.NoError(l.T, l.lesson([]string{stage, ""}))
	return l.out.String()
}

func TestEnterDoesNotRevealTheSolution(t *testing.T) {
	enters := strings.Repeat("\n", 30)
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for _, stage := range []string{"1", "2", "3", "4", "5"} {
			screen := lab.readLesson(stage, enters)
			_, after, found := strings.Cut(screen, "SHOW=change")
			require.True(t, found)
			require.Regexp(t, `^.*\n\n`+regexp.QuoteMeta(translate.Text(solutionPrompt))+`.*$`, after, "nothing follows the prompt")

			toTheQuestion := enters[:strings.Count(screen, prompt)]
			require.Contains(t, lab.readLesson(stage, toTheQuestion+"S\r\n"+enters), "SHOW=more", "s shows the rest")
		}
		require.Contains(t, lab.readLesson("0", enters), "make stage1", "stage 0 has no exercise")
	})
}

func TestNoPauseFollowsTheHeadingOfARace(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for _, stage := range []string{"1", "2", "3", "4", "5"} {
			enters := strings.Repeat("\n", 30)
			toTheQuestion := enters[:strings.Count(lab.readLesson(stage, enters), prompt)]
			screen := lab.readLesson(stage, toTheQuestion+"s\n"+enters)
			require.NotRegexp(t, `(BROKEN|holds|出错|通过)\n+`+regexp.QuoteMeta(prompt), screen, "lesson %s", stage)
		}
	})
}

// Lesson 4 does not run the exercise, but a lock of its own with the same name.
func TestLesson4ShowsTheRunOfItsExercise(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	lab := newLab(t)
	timeline := regexp.MustCompile(`(?s)clock A.*?<- too late`).FindString(lab.run(nil, "lesson", "4"))
	require.NotEmpty(t, timeline)
	starter, err := lab.exerciseStart([]string{"4"})
	require.NoError(t, err)
	require.Contains(t, strings.Join(strings.Fields(starter), " "), strings.Join(strings.Fields(timeline), " "))
}
