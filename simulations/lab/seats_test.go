package lab

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/testlevel"
)

// seatsWith fakes go test, given the result of the reader's test with each version of book.
func seatsWith(own, starter, answer string) func(string) seatsRun {
	return func(suffix string) seatsRun {
		result := map[string]string{"": own, ".starter": starter, ".answer": answer}[suffix]
		run := seatsRun{built: result != "no build", aborted: result == "panic", passed: result == "pass" || result == "skip"}
		run.output = "OUTPUT" + suffix + "\n"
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

func TestOwnLessonIsCheckedOnlyInItsPlace(t *testing.T) {
	l := newLearner(t, newLab(t))
	l.fakeSeats = func(string) seatsRun { panic("nothing is to be checked") }
	require.NoError(t, bookmark{next: "complete"}.save(l.Root))
	require.Contains(t, l.next(nil), i18n.Text("The end of the course"))
	require.NoError(t, bookmark{next: "exercise 2"}.save(l.Root))
	require.Contains(t, l.jump(ownLesson), "tx.take")
	require.Equal(t, "exercise 2", readBookmark(l.Root).next)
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

func TestSeatsWithGoTest(t *testing.T) {
	testlevel.Long(t)
	l := newLearner(t, newLab(t))
	t.Setenv("LOCKTEST_SCHEDULE", "AB")
	t.Setenv("GOFLAGS", os.Getenv("GOFLAGS")+" -run=None -skip=Two -list=. -failfast -v")
	// write copies a version of a file with Windows line endings and a byte order mark. edits are pairs of old and new text.
	write := func(file, suffix string, edits ...string) string {
		original, err := os.ReadFile(filepath.Join(l.Root, file+suffix))
		require.NoError(t, err)
		text := strings.ReplaceAll(string(original), "\r\n", "\n")
		for i := 0; i < len(edits); i += 2 {
			require.Contains(t, text, edits[i])
			text = strings.Replace(text, edits[i], edits[i+1], 1)
		}
		text = "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n")
		require.NoError(t, os.WriteFile(filepath.Join(l.Root, file), []byte(text), 0o644))
		return text
	}
	write(seatsFolder+"/fake_test.go", ".starter")
	const starter, answer = ".starter", ".answer"
	const last, begin, assert = "return tx.add(ctx, buyer, n)", "func TestTwoBuyers(t *testing.T) {", `run.Errorf("booked %d seats", n)`
	const locked = `return renewal.WithLock(ctx, client, "seats", ttl, 0, work)`
	type edits = []string
	for _, c := range []struct {
		name, buyers string
		buyersEdits  edits
		book         string
		bookEdits    edits
		want         seatsState
		output       string
	}{
		{"untouched", starter, nil, starter, nil, seatsSkipped, "--- SKIP"},
		{"no processes", starter, edits{"t.Skip(", "t.Log("}, starter, nil, seatsFalseAlarm, "run.Process"},
		{"a deleted test", answer, edits{"TestTwoBuyers", "unused"}, answer, nil, seatsMissed, ""},
		{"only TestOneBuyer fails", answer, edits{"n > 3", "n > 4", `"free": 0`, `"free": 9`}, starter, nil, seatsMissed, ""},
		{"a compile error", answer, edits{"n > 3", "m > 3"}, answer, nil, seatsNotBuilt, "undefined: m"},
		{"a panic", answer, edits{begin, begin + `panic("boom")`}, answer, nil, seatsAborted, "boom"},
		{"a panic as the assertion", answer, edits{assert, `panic("boom")`}, answer, nil, seatsAborted, "boom"},
		{"no assertion", answer, edits{assert, "_ = n"}, starter, nil, seatsMissed, ""},
		{"a search that gives up", answer, edits{assert, "_ = n", "locktest.Preemptions(1)", "locktest.MaxSteps(100)"}, answer, nil, seatsAborted, "MaxSteps"},
		{"a test that always fails", answer, edits{"n > 3", "n > 1"}, starter, nil, seatsFalseAlarm, "booked 2 seats"},
		{"no fix", answer, nil, starter, nil, seatsCaught, "booked 4 seats"},
		{"a fix that books nothing", answer, nil, answer, edits{"!ok", "ok"}, seatsCaught, "--- FAIL: TestOneBuyer"},
		{"a test that needs its book", answer, edits{"n > 3", "n > all"}, answer, edits{"const ttl", "const all = 3\nconst ttl"}, seatsUnchecked, ""},
		{"the answer, renamed", answer, edits{"TestTwoBuyers", "TestMine", assert, "run.FailNow()"}, answer, nil, seatsSolved, ""},
		{"subtract first", answer, nil, starter, edits{last, `if free, _ := tx.get(ctx, "free"); free < 0 { return errSoldOut }; ` + last}, seatsSolved, ""},
		{"no lock", answer, nil, answer, edits{locked, "_ = renewal.New; return work(ctx)"}, seatsSolved, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			write(buyersFile, c.buyers, c.buyersEdits...)
			book := write(bookFile, c.book, c.bookEdits...)
			state, output, err := (&Lab{Root: l.Root}).checkSeats(t.Context())
			require.NoError(t, err)
			require.Equal(t, c.want, state, output)
			require.Contains(t, output, c.output)
			after, err := os.ReadFile(filepath.Join(l.Root, bookFile))
			require.NoError(t, err)
			require.Equal(t, book, string(after))
		})
	}
	write(buyersFile, answer, begin, begin+"time.Sleep(time.Hour)")
	run, err := testSeats(t.Context(), l.Root, starter, time.Second)
	require.NoError(t, err)
	require.True(t, run.aborted, run.output)
}
