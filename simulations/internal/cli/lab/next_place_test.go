package lab

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestQuittingAtAnyPromptLosesNothing(t *testing.T) {
	testlevel.Long(t)
	l := newLearner(t, newLab(t))
	l.solve(1)
	for _, place := range []string{"lesson 0", "exercise 1", "lesson 3", "lesson own", solutionStop} {
		require.NoError(t, bookmark{next: place}.save(l.Root))
		for typed := ""; readBookmark(l.Root).next == place; typed += "\n" {
			require.Less(t, len(typed), 20, place)
			l.useTerminal(typed + "q\n")
			require.NoError(t, l.goOn("", l.check))
			shown := !strings.Contains(l.out.String(), "You quit before the end")
			require.Equal(t, shown, readBookmark(l.Root).next != place, l.out.String())
			require.LessOrEqual(t, strings.Count(l.out.String(), "Your lock was copied"), 1)
			require.False(t, shown && typed == "", "%s has a prompt", place)
		}
	}
}

func TestJumpGoesPastSolvedExercises(t *testing.T) {
	testlevel.Long(t)
	l := newLearner(t, newLab(t))
	l.solve(3)
	require.NoError(t, bookmark{next: "exercise 5"}.save(l.Root))
	text := l.jump("3")
	require.Regexp(t, `(?s)STAGE=0.*STAGE=5.*BROKEN.*Exercise 3 is solved.*\nSummary\n`, text)
	require.NotContains(t, text, "copied")
	require.NotContains(t, text, "Your turn")
	require.Equal(t, "lesson 4", readBookmark(l.Root).next)

	l.solve(10)
	l.solve(11)
	require.NoError(t, bookmark{next: "exercise 10"}.save(l.Root))
	require.Regexp(t, `(?s)the whole sale.*the same lock name.*Exercise 14:`, l.next(nil))
	require.Equal(t, "exercise 14", readBookmark(l.Root).next)
}

// A newer version of the lab can reject a solution that an earlier one has accepted.
func TestStricterCheckKeepsTheFilesAndThePlace(t *testing.T) {
	testlevel.Long(t)
	l := newLearner(t, newLab(t))
	l.solve(2)
	l.solve(3)
	before := l.files()
	rejectAll := func(e workshop.Exercise, request workshop.Request) (findings.Judged, error) {
		judged, err := l.check(e, request)
		judged.Findings = []findings.Finding{{Step: "check", Verdict: verdict.Broken, Rule: "a new rule"}}
		return judged, err
	}
	for _, c := range []struct {
		place, after string
		err          error
	}{
		{"exercise 2", "exercise 2", exitStatus(1)},
		{"lesson 3", "exercise 3", nil}, // it shows the task, and the next visit shows the rule
		{"exercise 3", "exercise 3", exitStatus(1)},
		{endStop, endStop, nil},
	} {
		require.NoError(t, bookmark{next: c.place}.save(l.Root))
		l.out.Reset()
		require.ErrorIs(t, l.goOn("", rejectAll), c.err, c.place)
		require.Equal(t, c.err != nil, strings.Contains(l.out.String(), "a new rule"), c.place)
		require.Equal(t, c.after, readBookmark(l.Root).next)
		require.Equal(t, before, l.files())
	}
}

func TestFailedCarryDoesNotBlockTheCourse(t *testing.T) {
	testlevel.Long(t)
	l := newLearner(t, newLab(t))
	l.solve(1)
	from, to := filepath.Join(l.Root, workshop.All()[0].Folder), filepath.Join(l.Root, workshop.All()[1].Folder)
	require.NoError(t, os.WriteFile(filepath.Join(from, "added.go"), []byte("package exercise\n\n//go:embed note\nvar note string\n"), 0o644))
	require.NoError(t, os.WriteFile(filepath.Join(from, "note"), nil, 0o644))
	require.NoError(t, os.Mkdir(filepath.Join(to, "note"), 0o755)) // unlike a read-only folder, this also stops root
	require.Contains(t, l.next(nil), "Your lock could not be copied")
	require.Equal(t, "lesson 2", readBookmark(l.Root).next)
	require.Contains(t, l.carryInto("2", exitStatus(1)), "Your lock could not be copied")
}

func TestPassLeadsToMakeNextIfThatGoesOnThere(t *testing.T) {
	l := &Lab{Root: t.TempDir()}
	second := workshop.All()[1]
	for place, want := range map[string]string{"lesson 2": "make next", "exercise 2": "make next", "exercise 1": second.Next, "complete": second.Next} {
		require.NoError(t, bookmark{next: place}.save(l.Root))
		require.Equal(t, want, l.wayOnFrom(second).next, place)
	}
}

func TestNextWithAnUnusableBookmark(t *testing.T) {
	testlevel.Long(t)
	l := newLearner(t, newLab(t))
	file := filepath.Join(l.Root, bookmarkFile)
	for _, text := range []string{"\xff\xfen\x00e\x00x\x00t\x00:\x00", "next: exercise 99\n"} {
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
		l.noteLesson("1")
		require.Contains(t, l.next(nil), ".bookmark is damaged")
	}
	require.NoError(t, os.Remove(file))
	require.NoError(t, os.Mkdir(file, 0o755)) // unlike a read-only folder, this also stops root
	text := l.jump("")
	require.Regexp(t, `(?s)could not be saved.*sync.Mutex.*make next STAGE=1\n$`, text)
	require.NotContains(t, text, "unfinished")
	require.Regexp(t, `(?s)Your turn.*make\s+exercise1.*make next STAGE=1\n$`, l.jump("1"))
}

func TestNextNoticesAnEditInTheWrongFile(t *testing.T) {
	testlevel.Long(t)
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip(err)
	}
	l := newLearner(t, newLab(t))
	for _, args := range []string{"init", "add stage1_setnx", "-c user.name=a -c user.email=a@example.invalid -c commit.gpgsign=false commit -m start"} {
		git := exec.Command("git", strings.Fields(args)...)
		git.Dir = l.Root
		require.NoError(t, git.Run(), args)
	}
	require.NoError(t, bookmark{next: "exercise 1"}.save(l.Root))
	saved := time.Now()
	edit := func(file string) string {
		path := filepath.Join(l.Root, "stage1_setnx", file)
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(path, append(text, "// edited\n"...), 0o644))
		saved = saved.Add(time.Minute)
		require.NoError(t, os.Chtimes(path, saved, saved))
		return l.next(exitStatus(1))
	}
	for _, wrong := range []string{"lock.go", "exercise/lock.go.starter"} {
		text, file := strings.Join(strings.Fields(edit(wrong)), " "), l.path("stage1_setnx/"+wrong)
		require.Contains(t, text, "You edited "+file)
		require.Contains(t, text, "git restore "+file)
		require.NotContains(t, edit("exercise/lock.go"), "You edited")
	}
}

func TestFailureInTheCourseHasNoLaterTerms(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		run := verdict.Report{Verdict: verdict.Broken, Trace: trace.Trace{{Kind: trace.Failed, Actor: "A", Call: "TryLock", Error: "no"}}}
		run.Violation = oracle.Violation{Invariant: oracle.Exclusion, Text: "SENTENCE"}
		judged := findings.Judged{Findings: []findings.Finding{
			{Step: "every interleaving", Bounds: &explorer.Bounds{}, Verdict: verdict.Broken, Invariant: oracle.Exclusion, Run: &run},
		}}
		for _, e := range []workshop.Exercise{workshop.All()[0], workshop.All()[9]} {
			view := lab.viewOf(e, workshop.Request{}, judged, wayOn{closing: "make next"})
			view.brief = true
			text := lab.resultText(view, false)
			require.Contains(t, text, "SENTENCE")
			require.NotRegexp(t, `exclusion|interleaving|Not tried|没有尝试`, text)
		}
	})
}

func TestOwnLessonKeepsThePlace(t *testing.T) {
	testlevel.Long(t)
	l := newLearner(t, newLab(t))
	require.Regexp(t, `(?s)locktest.Explore.*make\s+next\s+STAGE=own\n$`, l.jump(ownLesson))
	require.NoFileExists(t, filepath.Join(l.Root, bookmarkFile))
	for before, after := range map[string]string{"lesson 4": "lesson 4", "end": "end",
		"lesson own": solutionStop, solutionStop: solutionStop, "finished": solutionStop, endStop: endStop} {
		require.NoError(t, bookmark{next: before}.save(l.Root))
		text := l.jump(ownLesson)
		require.Equal(t, after, readBookmark(l.Root).next)
		require.Equal(t, after != solutionStop, strings.Contains(text, "tx.take"), before)
	}
}

func TestOwnLessonTakesTwoVisits(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		l := newLearner(t, lab)
		require.NoError(t, bookmark{next: "lesson own"}.save(l.Root))
		read := func() string {
			l.useTerminal(strings.Repeat("\n", 30))
			require.NoError(t, l.goOn("", l.check))
			require.NotContains(t, l.out.String(), i18n.Text(solutionPrompt))
			return l.out.String()
		}
		task := read()
		require.Regexp(t, `(?s)func consume.*MaxPause.*go test .*make next\n$`, task)
		require.NotContains(t, task, "TestTwoBuyers")
		solution := read()
		require.Regexp(t, `(?s)TestTwoBuyers.*tx.take.*`+i18n.Text("The end of the course"), solution)
		require.NotContains(t, solution, "func consume")
		require.Equal(t, endStop, readBookmark(l.Root).next)
		require.Empty(t, l.checked)
	})
}

func TestLostBookmarkSkipsNoLesson(t *testing.T) {
	testlevel.Long(t)
	l := newLearner(t, newLab(t))
	l.solve(1)
	l.next(nil) // carries the lock to exercise 2
	want := l.next(nil)
	require.Contains(t, want, "Exercise 2:")
	file := filepath.Join(l.Root, bookmarkFile)
	require.NoError(t, os.Remove(file))
	require.Contains(t, l.next(nil), want)
	require.NoError(t, os.WriteFile(file, []byte("damaged"), 0o644))
	require.Contains(t, l.next(nil), want)
}
