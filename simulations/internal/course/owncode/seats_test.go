package owncode

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// seats has the files of the lesson's task, by name.
type seats map[string]string

// readSeats reads only starters and answers, so the reader's edits do not matter. book and buyers are their endings.
func readSeats(t *testing.T, book, buyers string) seats {
	files := seats{}
	for name, ending := range map[string]string{"book_test.go": book, "buyers_test.go": buyers, "fake_test.go": "starter"} {
		files[name] = readFile(t, "../../../exercise_seats/"+name+"."+ending)
	}
	return files
}

func readFile(t *testing.T, path string) string {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

// edit replaces text that occurs once in a file.
func (s seats) edit(t *testing.T, name, old, new string) seats {
	require.Equal(t, 1, strings.Count(s[name], old), old)
	s[name] = strings.Replace(s[name], old, new, 1)
	return s
}

// test runs the tests in a temporary copy, and requires this result of TestTwoBuyers: PASS, FAIL or SKIP.
// All other tests must pass. They run with the race detector if the calling test does.
func (s seats) test(t *testing.T, want string) string {
	folder, args := t.TempDir(), []string{"test", "-vet=off", "-v"}
	if info, ok := debug.ReadBuildInfo(); ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		args = append(args, "-race")
	}
	for name, text := range s {
		args = append(args, filepath.Join(folder, name))
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(text), 0o644))
	}
	command := exec.Command("go", args...)
	command.Env = append(os.Environ(), "LAB_LANG=")
	out, err := command.CombinedOutput()
	output := string(out)
	require.Contains(t, output, "--- "+want+": TestTwoBuyers")
	require.Contains(t, output, "--- PASS: TestOneBuyer")
	require.Equal(t, want == "FAIL", err != nil, output)
	if want == "FAIL" {
		require.Contains(t, output, "booked 4 seats")
	}
	return output
}

func TestSeatsStarterAndFake(t *testing.T) {
	testlevel.Long(t)
	files := readSeats(t, "starter", "starter")
	files["database_test.go"] = readFile(t, "testdata/database_test.go")
	files["crash_test.go"] = readFile(t, "testdata/crash_test.go")
	require.Contains(t, files.test(t, "SKIP"), "--- PASS: TestFake")
}

func TestSeatsFailBeforeTheFixAndPassAfterIt(t *testing.T) {
	testlevel.Long(t)
	readSeats(t, "answer", "answer").test(t, "PASS")
	failure := readSeats(t, "starter", "answer").test(t, "FAIL")

	// A terminal of 24 rows shows the assertion and the whole run, above go test's three last lines and the prompt.
	_, below, _ := strings.Cut(failure, "booked 4 seats")
	below, _, _ = strings.Cut(below, "--- FAIL")
	require.LessOrEqual(t, strings.Count(below, "\n")+3+1, 24, failure)

	// The lesson shows lines of this failure in their order, without the column of source lines.
	failure = regexp.MustCompile(`(?m) +\w+\.go:\d+$`).ReplaceAllString(failure, "")
	for _, page := range []string{"your-own-code.md", "your-own-code.zh-CN.md"} {
		shown := regexp.MustCompile("(?s)```text\n(.+?)```").FindStringSubmatch(readFile(t, "../../../docs/"+page))
		require.NotNil(t, shown, page)
		rest := failure
		for line := range strings.Lines(shown[1]) {
			var found bool
			_, rest, found = strings.Cut(rest, line)
			require.True(t, found, "%s has %q, unlike this run:\n%s", page, line, failure)
		}
	}
}

// These are the other changes that a reader may try, including those that the lesson names.
func TestSeatsWithOtherChanges(t *testing.T) {
	testlevel.Long(t)
	const book, buyers, last = "book_test.go", "buyers_test.go", "return tx.add(ctx, buyer, n)"
	const subtract, limit = `if err := tx.add(ctx, "free", -n)`, "locktest.Preemptions(1)"
	const readAgain = `if free, _ := tx.get(ctx, "free"); free < `
	for _, c := range []struct{ name, base, file, old, new, want string }{
		{"a longer TTL", "starter", book, "10 * time.Second", "time.Minute", "FAIL"},
		{"a check of the context", "starter", book, last, "return errors.Join(tx.add(ctx, buyer, n), ctx.Err())", "FAIL"},
		{"a read before the write", "starter", book, subtract, readAgain + "n { return errSoldOut }; " + subtract, "FAIL"},
		{"a read after the write", "starter", book, last, readAgain + "0 { return errSoldOut }; " + last, "PASS"},
		{"no long pause", "starter", buyers, limit, limit + ", locktest.MaxPause(time.Second)", "PASS"},
		{"the fix without a lock", "answer", book, `return renewal.WithLock(ctx, client, "seats", ttl, 0, work)`, "_ = renewal.New; return work(ctx)", "PASS"},
		{"the fix with more preemptions", "answer", buyers, limit, "locktest.Preemptions(2)", "PASS"},
	} {
		t.Run(c.name, func(t *testing.T) { readSeats(t, c.base, "answer").edit(t, c.file, c.old, c.new).test(t, c.want) })
	}
}
