package lab

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/terminal"
)

// learner takes the course in a copy of the lab. Its check builds nothing: it accepts only the answer,
// and the last lesson's task counts as solved.
type learner struct {
	testLab
	checked  []int
	unsolved verdict.Verdict
}

func newLearner(t *testing.T, lab testLab) *learner {
	root := t.TempDir()
	folders, err := filepath.Glob(filepath.Join(lab.Root, "stage?_*"))
	require.NoError(t, err)
	for _, folder := range append(folders, filepath.Join(lab.Root, "simulations")) {
		require.NoError(t, os.CopyFS(filepath.Join(root, filepath.Base(folder)), os.DirFS(folder)))
	}
	for _, name := range []string{"go.mod", "go.sum"} { // the last two lessons build their starters
		text, err := os.ReadFile(filepath.Join(lab.Root, name))
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(root, name), text, 0o644))
	}
	resetSeats(t, root)
	for _, e := range workshop.All() {
		_, err := e.Reset(root)
		require.NoError(t, err)
	}
	lab.T, lab.Root, lab.notesLessons = t, root, true
	l := &learner{testLab: lab, unsolved: verdict.Broken}
	l.fakeSeats = seatsWith("pass", "fail", "pass")
	return l
}

func (l *learner) check(e workshop.Exercise, _ workshop.Request) (findings.Judged, error) {
	l.checked = append(l.checked, e.Number)
	files, err := e.ReaderFiles(l.Root)
	require.NoError(l.T, err)
	answer, err := e.Solution(l.Root)
	finding := findings.Finding{Step: "check", Verdict: l.unsolved, Reason: strings.Repeat("a long reason ", 300)}
	finding.Story = finding.Reason
	if string(files[e.File()]) == string(answer[e.File()]) {
		finding.Verdict = verdict.Holds
	}
	return findings.Judged{Files: files, Findings: []findings.Finding{finding}}, err
}

func (l *learner) solve(number int) {
	e, err := workshop.Find(fmt.Sprint(number))
	require.NoError(l.T, err)
	answer, err := e.Solution(l.Root)
	require.NoError(l.T, err)
	for name, text := range answer {
		require.NoError(l.T, os.WriteFile(filepath.Join(l.Root, e.Folder, name), text, 0o644))
	}
}

// next requires that a call ends with the error want, checks no exercise twice, and names no other command to go on.
func (l *learner) next(want error) string {
	l.out.Reset()
	l.checked = nil
	require.ErrorIs(l.T, l.goOn("", l.check), want, l.out.String())
	text := l.out.String()
	requireReadable(l.T, text)
	require.IsIncreasing(l.T, l.checked)
	require.NotRegexp(l.T, `SHOW=change|make (stage\d|shop|payment|job|exercise\d+)($|\n|[.。]|  )`, text)
	require.Regexp(l.T, `make\s+next( STAGE=0)?\s*$`, text)
	if want != nil {
		requireFits(l.T, text, resultLines)
		require.Equal(l.T, 1, strings.Count(text, "make next")-strings.Count(text, "STAGE=0"), text)
	}
	return text
}

// jump returns what make next STAGE=lesson prints.
func (l *learner) jump(lesson string) string {
	l.out.Reset()
	l.checked = nil
	require.NoError(l.T, l.goOn(lesson, l.check))
	return l.out.String()
}

func (l *learner) changed(number int) bool {
	changed, err := workshop.All()[number-1].Changed(l.Root)
	require.NoError(l.T, err)
	return changed
}

func TestNextLeadsThroughTheCourse(t *testing.T) {
	testlevel.Long(t)
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		l := newLearner(t, lab)
		require.Contains(t, l.next(nil), "sync.Mutex")
		summary, last := i18n.Text("The end of the course"), ""
		solution := regexp.MustCompile(`\n(Summary|小结|The rule of the course|全课总结)\n`)
		stops := course(bookmark{})
		var path []int
		for i, s := range stops {
			if s.exercise == nil {
				continue
			}
			e := *s.exercise
			path = append(path, e.Number)
			if stops[i-1].exercise == nil {
				last = l.next(nil)
			}
			require.Contains(t, last, e.Folder+"/"+e.File())
			require.Equal(t, e.Number == 10 || e.Number == 14, strings.Contains(last, "progress"), "a gap in the numbers is explained")
			require.Equal(t, e.Number == 2 || e.Number == 3, l.changed(e.Number), "the lock is carried to exercise %d", e.Number)
			require.Equal(t, e.Number == 4 || e.Number == 5, strings.Contains(last, carryCommand(e)), last)
			require.NotRegexp(t, solution, last+l.next(exitStatus(1)))
			l.solve(e.Number)
			last = l.next(nil)
			require.Equal(t, []int{e.Number}, l.checked)
			require.Equal(t, stops[i+1].exercise == nil, solution.MatchString(last), last)
			require.Equal(t, stops[i+1].exercise != nil, taught(e) != "", "each exercise ends with what it taught")
			require.Contains(t, last, paragraphs(taught(e)))
		}
		require.Equal(t, []int{1, 2, 3, 4, 5, 10, 11, 14, 15, 16}, path)
		last = l.next(nil)
		require.Contains(t, last, "locktest.Explore")
		last = l.next(nil)
		again := l.next(nil)
		require.Contains(t, again, summary)
		require.True(t, strings.HasSuffix(last, again))
		require.Equal(t, again, l.next(nil))

		require.Contains(t, l.run(nil, "next", "0"), "sync.Mutex")
		require.Equal(t, "lesson 1", readBookmark(l.Root).next)
		require.Error(t, l.Run([]string{"next", "6"}, false))
	})
}

func TestNextFindsThePlace(t *testing.T) {
	l := newLearner(t, newLab(t))
	checksWith := func(bookmark string, end error) []int {
		require.NoError(t, os.WriteFile(filepath.Join(l.Root, bookmarkFile), []byte(bookmark), 0o644))
		l.next(end)
		return l.checked
	}
	l.run(nil, "lesson", "1")
	text := l.next(nil)
	require.Regexp(t, `(?s)make next STAGE=0.*Exercise 1:.*Your turn`, text, "the reader has read the lesson, but not the task")
	require.NotContains(t, text, "BROKEN")
	l.run(nil, "lesson", "2")
	l.next(exitStatus(1))
	require.Equal(t, []int{1}, l.checked, "a look at another lesson does not move the bookmark")

	require.Equal(t, []int{4}, checksWith("\ufeffnext: exercise 4 \r\n", exitStatus(1)))
	require.Empty(t, checksWith("next: exerc\x00", nil))
	for _, number := range []int{2, 3, 10} {
		l.solve(number)
	}
	require.Equal(t, []int{3}, checksWith("next: exercise 99\nother: x\n", nil))
	require.Equal(t, "lesson 4", readBookmark(l.Root).next)
	require.False(t, l.changed(4))
}

// These bookmarks are from the time when the course had all exercises of the shop, and ended with them.
func TestNextWithAnEarlierBookmark(t *testing.T) {
	l := newLearner(t, newLab(t))
	for optional, next := range map[int]int{9: 10, 12: 14, 13: 14} {
		require.NoError(t, bookmark{next: fmt.Sprint("exercise ", optional)}.save(l.Root))
		l.out.Reset()
		require.ErrorIs(t, l.goOn("", l.check), exitStatus(1))
		require.Contains(t, l.out.String(), "make next STAGE=shop")
		requireFits(t, l.out.String(), resultLines)
		l.solve(optional)
		l.next(nil)
		require.Equal(t, []int{optional}, l.checked)
		require.Equal(t, fmt.Sprint("exercise ", next), readBookmark(l.Root).next)
	}
	require.NoError(t, bookmark{next: "end"}.save(l.Root))
	stops, _, err := l.findPlace("")
	require.NoError(t, err)
	require.Equal(t, "lesson payment", stops[0].name)
	require.Equal(t, "lesson own", stops[len(stops)-3].name)

	require.NoError(t, bookmark{next: "finished"}.save(l.Root)) // the job was the last lesson
	require.Contains(t, l.next(nil), "locktest.Explore")
	require.Contains(t, l.next(nil), "The end of the course")
}

func TestNextAfterAReset(t *testing.T) {
	l := newLearner(t, newLab(t))
	l.solve(1)
	l.run(nil, "reset", "2")
	l.next(nil)
	require.True(t, l.changed(2), "an earlier reset does not prevent the copy")
	l.run(nil, "reset", "2")
	l.next(nil)
	l.next(exitStatus(1))
	require.False(t, l.changed(2), "a later reset stays")
	require.Contains(t, l.run(nil, "reset", "2"), "make next")
}

func TestGoingBackKeepsLaterWork(t *testing.T) {
	l := newLearner(t, newLab(t))
	l.solve(1)
	l.next(nil)
	added := filepath.Join(workshop.All()[0].Folder, "added.go")
	copied := filepath.Join(l.Root, workshop.All()[1].Folder, "added.go")
	require.NoError(t, os.WriteFile(filepath.Join(l.Root, added), []byte("package exercise\n"), 0o644))
	l.solve(2)
	text := l.jump("1")
	require.Contains(t, text, "Exercise 2 already has code of yours")
	require.NotContains(t, text, "reset")
	require.NoFileExists(t, copied)

	l.run(nil, "reset", "2")
	l.jump("1")
	require.FileExists(t, copied)
}

// The line about the place counts, too.
func TestNextFitsTheScreenWithoutABookmark(t *testing.T) {
	l := newLearner(t, newLab(t))
	l.noteLesson("1")
	require.NoError(t, os.WriteFile(filepath.Join(l.Root, workshop.All()[0].Folder, "added.go"), nil, 0o644))
	l.next(exitStatus(1))
}

func TestNextNamesAWayPastAStoppedCheck(t *testing.T) {
	l := newLearner(t, newLab(t))
	l.unsolved = verdict.Stopped
	stops := course(bookmark{})
	for i, s := range stops {
		if s.exercise == nil || s.exercise.IsHandler() {
			continue
		}
		require.NoError(t, bookmark{next: s.name}.save(l.Root))
		l.out.Reset()
		require.NoError(t, l.goOn("", l.check))
		require.Regexp(t, `make\s+stage`+s.lesson+`\s+SHOW=change`, l.out.String())
		require.Equal(t, s.exercise.Number <= 2, strings.Contains(l.out.String(), "copied"), "only a copy that is due can be missed")
		want := "make next STAGE=" + stops[i+1].lesson
		require.True(t, strings.HasSuffix(l.out.String(), want+"\n"), l.out.String())
		requireFits(t, l.out.String(), resultLines)
	}
}

func TestNextInATerminal(t *testing.T) {
	l := newLearner(t, newLab(t))
	for _, typed := range []string{"q\n", "", strings.Repeat("\n", 30), "\n\n\ns\n"} {
		l.out.Reset()
		l.pager = &terminal.Pager{Out: l.out, In: bufio.NewReader(strings.NewReader(typed)), Columns: 80, Rows: 24, Prompt: prompt}
		l.Out = l.pager
		require.NoError(t, l.goOn("3", l.check))
		require.NotContains(t, l.out.String(), "unlockScript", "that is the solution")
		require.Regexp(t, `make next\s*$`, l.out.String())
		require.Equal(t, !l.hasQuit(), strings.Contains(l.out.String(), "stage3_lua/exercise/lock.go"))
	}
}

func TestNoPromptFollowsTheProgressLine(t *testing.T) {
	l := newLearner(t, newLab(t))
	l.solve(1)
	for rows := 8; rows <= 32; rows += 8 {
		require.NoError(t, bookmark{next: "exercise 1"}.save(l.Root))
		l.out.Reset()
		l.pager = &terminal.Pager{Out: l.out, In: bufio.NewReader(strings.NewReader(strings.Repeat("\n", 99))), Columns: 80, Rows: rows, Prompt: prompt}
		l.Out, l.Progress = progressCleaner{l.pager, l.Lab}, l.out
		require.NoError(t, l.goOn("", l.check))
		require.Contains(t, l.out.String(), prompt)
		require.NotRegexp(t, `…[^\r\n]*`+prompt, l.out.String())
	}
}
