package lab

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// seatsFiles returns the text of each file in the task's folder.
func seatsFiles(t *testing.T, root string) map[string]string {
	paths, err := filepath.Glob(filepath.Join(root, seatsFolder, "*"))
	require.NoError(t, err)
	files := map[string]string{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		files[path] = string(text)
	}
	return files
}

func TestSeatsWithGoTest(t *testing.T) {
	testlevel.Long(t)
	l := newLearner(t, newLab(t))
	t.Setenv("LOCKTEST_SCHEDULE", "AB")
	t.Setenv("GOFLAGS", os.Getenv("GOFLAGS")+" -run=None -skip=Two -list=. -failfast -v -trimpath")
	// write copies a version of a file with Windows line endings and a byte order mark. edits are pairs of old and new text.
	write := func(file, suffix string, edits ...string) {
		original, err := os.ReadFile(filepath.Join(l.Root, file+suffix))
		require.NoError(t, err)
		text := strings.ReplaceAll(string(original), "\r\n", "\n")
		for i := 0; i < len(edits); i += 2 {
			require.Contains(t, text, edits[i])
			text = strings.Replace(text, edits[i], edits[i+1], 1)
		}
		text = "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n")
		require.NoError(t, os.WriteFile(filepath.Join(l.Root, file), []byte(text), 0o644))
	}
	write(seatsFolder+"/fake_test.go", ".starter")
	const starter, answer = ".starter", ".answer"
	const last, begin, assert = "return tx.add(ctx, buyer, n)", "func TestTwoBuyers(t *testing.T) {", `run.Errorf("booked %d seats", n)`
	const locked = `return renewal.WithLock(ctx, client, "seats", ttl, 0, work)`
	const limit, count = "locktest.Preemptions(1)", `db.rows["ann"] + db.rows["bob"]; n > 3`
	const booking = "book(ctx, client, db, buyer, 2)"
	type edits = []string
	takeIgnored := edits{`if err := tx.add(ctx, "free", -n)`, `if _, err := tx.take(ctx, "free", n)`}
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
		{"a log in every run", answer, edits{"run.Wait()", "run.Wait(); t.Log(db.rows)"}, starter, nil, seatsCaught, "booked 4 seats"},
		{"no long pause", answer, edits{limit, limit + ", locktest.MaxPause(time.Second)"}, starter, nil, seatsMissed, ""},
		{"a test that forbids errors", answer, edits{booking, "require.NoError(run, " + booking + ")"}, answer, nil, seatsFalseAlarm, " book_test.go:35\n"},
		{"a TTL beyond the longest pause", answer, edits{limit, limit + ", locktest.MaxPause(time.Minute)"},
			starter, edits{"10 * time.Second", "time.Hour"}, seatsOversold, "booked 4 seats"},
		{"an ignored refusal", answer, edits{count, `db.rows["free"]; n < 0`}, starter, takeIgnored, seatsOversold, "booked 4 seats"},
		{"an ignored refusal, and files that need each other", answer, edits{count, `db.rows[pool]; n < 0`, begin, "const none = 0\n" + begin},
			starter, append(edits{"const ttl", "const pool = `free`\nconst ttl", "ttl, 0", "ttl, none"}, takeIgnored...), seatsOversold, "booked 4 seats"},
		{"a book with another signature", answer, edits{booking, "book(ctx, client, db, buyer, 2, 0)", `"ann", 2)`, `"ann", 2, 0)`, `"bob", 2)`, `"bob", 2, 0)`, `"bob", 1)`, `"bob", 1, 0)`},
			answer, edits{"n int,\n", "n, _ int,\n"}, seatsUnchecked, ""},
		{"a book that panics in our test", answer, edits{begin, "var ready bool\n" + begin + "ready = true"},
			answer, edits{locked, `if !ready { panic("boom") }; ` + locked}, seatsSolved, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			write(buyersFile, c.buyers, c.buyersEdits...)
			write(bookFile, c.book, c.bookEdits...)
			before := seatsFiles(t, l.Root)
			state, output, err := (&Lab{Root: l.Root}).checkSeats(t.Context())
			require.NoError(t, err)
			require.Equal(t, c.want, state, output)
			require.Contains(t, shortSeatsOutput(output), c.output)
			require.Equal(t, before, seatsFiles(t, l.Root))
		})
	}
	write(buyersFile, answer)
	write(bookFile, answer)
	run, err := testSeats(t.Context(), l.Root, withStarterBook, seatsTimeout)
	require.NoError(t, err)
	require.Regexp(t, `A get free -> 3 +book_test.go:\d+`, run.output)

	write(buyersFile, answer, begin, begin+"time.Sleep(time.Hour)")
	run, err = testSeats(t.Context(), l.Root, withStarterBook, time.Second)
	require.NoError(t, err)
	require.True(t, run.aborted, run.output)
}
