package lab

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/markdown"
)

// seatsWith fakes go test, given the result of the reader's test with each version of book.
func seatsWith(own, starter, answer string) func(string) seatsRun {
	return func(variant string) seatsRun {
		result := map[string]string{asWritten: own, withStarterBook: starter, withAnswerBook: answer, withOurTest: "pass"}[variant]
		run := seatsRun{built: result != "no build", aborted: result == "panic", passed: result == "pass" || result == "skip"}
		run.output = "OUTPUT" + variant + "\n"
		if run.built {
			run.tests = map[string]string{"TestMine": result}
		}
		return run
	}
}

func TestOwnLessonNamesTheMissingStep(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		l := newLearner(t, lab)
		for _, c := range []struct {
			own, starter, answer string
			want                 seatsState
		}{
			{"no build", "", "", seatsNotBuilt}, {"panic", "", "", seatsAborted}, {"pass", "panic", "", seatsAborted},
			{"skip", "no build", "", seatsSkipped}, {"pass", "pass", "", seatsMissed}, {"fail", "pass", "", seatsMissed},
			{"fail", "fail", "fail", seatsFalseAlarm}, {"fail", "fail", "pass", seatsCaught}, {"fail", "no build", "", seatsFailing},
			{"pass", "no build", "", seatsUnchecked}, {"pass", "fail", "", seatsSolved},
		} {
			l.fakeSeats = seatsWith(c.own, c.starter, c.answer)
			state, _ := judgeSeats(l.fakeSeats)
			require.Equal(t, c.want, state, c)
			require.NoError(t, bookmark{next: "solution own"}.save(l.Root))
			l.out.Reset()
			next, err := l.printSeatsProgress(t.Context())
			require.NoError(t, err)
			require.Equal(t, state.done(), next == "", c)
			requireReadable(t, l.out.String())
			if state.done() {
				require.Contains(t, l.next(nil), "tx.take")
				require.Equal(t, endStop, readBookmark(l.Root).next)
				continue
			}
			text := l.next(exitStatus(1))
			require.Regexp(t, `(?s)^OUTPUT.*your-own-code`, text)
			require.NotContains(t, text, "tx.take")
			require.Equal(t, solutionStop, readBookmark(l.Root).next)
		}
	})
}

// oversoldRun is how go test prints a run that fails.
const oversoldRun = `    locklab_test.go:15: a run fails if A is paused for 10.001s
        booked 4 seats
        
        Repeat this run:
        LOCKTEST_SCHEDULE=AAtB go test
`

// seatsWithOurs is seatsWith for a reader whose own tests pass, given the run of our test.
func seatsWithOurs(starter string, ours seatsRun) func(string) seatsRun {
	return func(variant string) seatsRun {
		if variant == withOurTest {
			return ours
		}
		return seatsWith("pass", starter, "")(variant)
	}
}

func TestOurTestCountsOnlyWithAFailingRun(t *testing.T) {
	for starter, otherwise := range map[string]seatsState{"fail": seatsSolved, "no build": seatsUnchecked} {
		for _, c := range []struct {
			ours seatsRun
			want seatsState
		}{
			{seatsRun{built: true, output: oversoldRun}, seatsOversold},
			{seatsRun{built: true, aborted: true, output: oversoldRun}, otherwise},
			{seatsRun{built: true, output: "    locklab_test.go:15: cannot explore\n"}, otherwise},
			{seatsRun{output: "not enough arguments in call to book\n"}, otherwise},
		} {
			state, _ := judgeSeats(seatsWithOurs(starter, c.ours))
			require.Equal(t, c.want, state, c.ours.output)
		}
	}
}

// The reader may have finished the lesson with an earlier version of the lab, which did not run our test.
func TestOversoldSeatsAreExplainedWhereverTheBookmarkIs(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		l := newLearner(t, lab)
		l.fakeSeats = seatsWithOurs("fail", seatsRun{built: true, output: oversoldRun})
		for _, place := range []string{"exercise 2", "lesson own", solutionStop, endStop} {
			require.NoError(t, bookmark{next: place}.save(l.Root))
			l.out.Reset()
			next, err := l.printSeatsProgress(t.Context())
			require.NoError(t, err)
			text := l.out.String()
			require.Contains(t, text, i18n.Text("still oversells"))
			if place == solutionStop {
				require.Equal(t, "make next", next)
				text = l.next(exitStatus(1))
			}
			requireReadable(t, text)
			require.Regexp(t, `(?s)booked 4 seats\n\n.*buyers_test.go.*book_test.go`, text, place)
			require.NotRegexp(t, "LOCKTEST_SCHEDULE|locklab_test", text)
			require.Equal(t, place, readBookmark(l.Root).next)
		}
	})
}

func TestLogDoesNotHideTheFailingRun(t *testing.T) {
	for _, log := range []string{"    buyers_test.go:23: a log\n", "    buyers_test.go:23: a log\n        of two lines\n", "a print\n", "no newline "} {
		require.Equal(t, log+oversoldRun, shortSeatsOutput(log+oversoldRun))
		require.Equal(t, "    …\n"+oversoldRun, shortSeatsOutput(strings.Repeat(log+"\n", seatsOutputLines)+log+oversoldRun))
	}
}

func TestUneditedOwnLessonIsCheckedOnlyInItsPlace(t *testing.T) {
	l := newLearner(t, newLab(t))
	l.fakeSeats = func(string) seatsRun { panic("nothing is to be checked") }
	require.NoError(t, bookmark{next: "complete"}.save(l.Root))
	require.Contains(t, l.next(nil), i18n.Text("The end of the course"))
	require.NoError(t, bookmark{next: "exercise 2"}.save(l.Root))
	require.Contains(t, l.jump(ownLesson), "tx.take")
	require.Equal(t, "exercise 2", readBookmark(l.Root).next)
}

func TestPreviewEndsWithTheResultOfTheCourse(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		l := newLearner(t, lab)
		require.NoError(t, os.WriteFile(filepath.Join(l.Root, buyersFile), []byte("package seats\n"), 0o644))
		require.NoError(t, bookmark{next: "exercise 2"}.save(l.Root))
		for _, keys := range []string{"", "q\n", strings.Repeat("\n", 30)} {
			for own, ending := range map[string]string{"fail": `(?s)OUTPUT.*make\s+next\s+STAGE=own\n$`, "pass": `make\s+next\n$`} {
				if keys != "" {
					l.useTerminal(keys)
				}
				l.fakeSeats = seatsWith(own, "fail", "pass")
				state, _ := judgeSeats(l.fakeSeats)
				_, advice := l.describeSeats(state)
				text := l.jump(ownLesson)
				require.Contains(t, text, markdown.Render(advice, false))
				require.Regexp(t, ending, text)
				require.Equal(t, keys == "", strings.Contains(text, "tx.take"), "a terminal asks before the solution")
				require.NotContains(t, text, i18n.Text(solutionPrompt), "Enter does not quit")
				require.Equal(t, strings.HasPrefix(keys, "\n"), strings.Contains(text, i18n.Text(checkPrompt)))
				require.Equal(t, "exercise 2", readBookmark(l.Root).next)
			}
		}
	})
}

func TestSeatsEdited(t *testing.T) {
	for _, c := range []struct {
		file, text string
		want       bool
	}{
		{"book_test.go", "\ufeffpackage seats\r\n", false},
		{"book_test.go", "package seats // mine\n", true},
		{"mine_test.go", "package seats\n", true},
		{"notes.txt", "mine", false},
	} {
		root := t.TempDir()
		require.NoError(t, os.MkdirAll(filepath.Join(root, seatsFolder), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(root, bookFile+".starter"), []byte("package seats\n"), 0o644))
		require.NoError(t, os.WriteFile(filepath.Join(root, seatsFolder, c.file), []byte(c.text), 0o644))
		require.Equal(t, c.want, seatsEdited(root), c)
	}
}

func TestOwnLessonWithoutASavedBookmark(t *testing.T) {
	l := newLearner(t, newLab(t))
	require.NoError(t, os.Mkdir(filepath.Join(l.Root, bookmarkFile), 0o755)) // unlike a read-only folder, this also stops root
	begin := func() error {
		l.out.Reset()
		stops := course(bookmark{})
		_, err := (&visit{Lab: l.Lab, stops: stops[findStop(stops, "lesson own"):]}).beginOwnLesson()
		return err
	}
	require.NoError(t, begin())
	require.Regexp(t, `(?s)func consume.*is solved.*tx.take`, l.out.String())
	l.fakeSeats = seatsWith("skip", "", "")
	require.ErrorIs(t, begin(), exitStatus(1))
	require.Regexp(t, `(?s)func consume.*t.Skip.*make\s+next\s+STAGE=own\n$`, l.out.String())
	require.NotContains(t, l.out.String(), "tx.take")
}

func TestInterruptedSeatsCheckHasNoResult(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, _, err := (&Lab{Root: t.TempDir()}).checkSeats(ctx)
	require.ErrorIs(t, err, interrupted)
}

// resetSeats restores the task in a copy of the lab, because the reader may have worked on it.
func resetSeats(t *testing.T, root string) {
	files, err := filepath.Glob(filepath.Join(root, seatsFolder, "*.go"))
	require.NoError(t, err)
	for _, file := range files {
		require.NoError(t, os.Remove(file))
		if starter, err := os.ReadFile(file + ".starter"); err == nil {
			require.NoError(t, os.WriteFile(file, starter, 0o644))
		}
	}
}
