package lab

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// These name the task of the last lesson: a test to write, and the code that it tests.
const (
	seatsFolder = "simulations/exercise_seats"
	buyersFile  = seatsFolder + "/buyers_test.go"
	bookFile    = seatsFolder + "/book_test.go"
	givenTest   = "TestOneBuyer" // does not show the bug, so its failure catches nothing

	seatsTimeout = 2 * time.Minute // for each of at most three runs of go test
)

// These are the variants in which go test runs. Two of them are the suffixes of other versions of bookFile.
const (
	asWritten       = ""
	withStarterBook = ".starter"
	withAnswerBook  = ".answer"
	withOurTest     = "our test" // runs the answer's test, instead of the reader's, on the reader's book
)

// seatsState says which step of the task is missing, if any.
type seatsState int

const (
	seatsNotBuilt   seatsState = iota // the reader's files do not compile
	seatsAborted                      // a panic, a timeout or a limit has stopped the tests
	seatsSkipped                      // the reader's test is skipped
	seatsMissed                       // no test of the reader's fails with the starter's book
	seatsFalseAlarm                   // the reader's test also fails with a correct book
	seatsFailing                      // a test fails with the reader's book
	seatsCaught                       // the reader's test catches the bug, but a test still fails with their book
	seatsOversold                     // all of the reader's tests pass, but ours fails with their book
	seatsUnchecked                    // all tests pass, but they cannot run with the starter's book
	seatsSolved
)

func (s seatsState) done() bool { return s == seatsUnchecked || s == seatsSolved }

// seatsRun is the result of one go test.
type seatsRun struct {
	built, aborted, passed bool
	tests                  map[string]string // "pass", "fail" or "skip" for each test except givenTest
	output                 string
}

// with returns the reader's tests that have one of these results.
func (r seatsRun) with(results ...string) (names []string) {
	for name, result := range r.tests {
		if slices.Contains(results, result) {
			names = append(names, name)
		}
	}
	return names
}

func (r seatsRun) passesAny(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return r.tests[name] == "pass" })
}

// judgeSeats returns the state of the task and the run that shows it. test runs go test in one of the variants.
// Our test has the last word, but only if it finds a failing run: it may not fit a book that the reader has redesigned.
func judgeSeats(test func(variant string) seatsRun) (seatsState, seatsRun) {
	state, run := judgeReadersTests(test)
	if !state.done() {
		return state, run
	}
	ours := test(withOurTest)
	if found := failingRun.FindStringSubmatch(ours.output); found != nil && !ours.aborted {
		// The reader doesn't have our test, so its file name and the command that repeats the run would be of no use.
		ours.output = "    " + strings.TrimRight(found[1], " \n") + "\n"
		return seatsOversold, ours
	}
	return state, run
}

// judgeReadersTests is judgeSeats without our test. A test catches the bug if it fails with the starter and passes with a fix.
func judgeReadersTests(test func(variant string) seatsRun) (seatsState, seatsRun) {
	own := test(asWritten)
	ran, skips := own.with("pass", "fail"), len(own.with("skip")) > 0
	switch {
	case !own.built:
		return seatsNotBuilt, own
	case own.aborted:
		return seatsAborted, own
	case len(ran) == 0 && skips:
		return seatsSkipped, own
	}
	starter := test(withStarterBook)
	failed := starter.with("fail")
	unchecked := len(failed) == 0 && slices.ContainsFunc(ran, func(name string) bool { return starter.tests[name] == "" })
	switch {
	case starter.aborted:
		return seatsAborted, starter
	case unchecked && own.passed: // the test needs the reader's bookFile, or is in it
		return seatsUnchecked, own
	case unchecked:
		return seatsFailing, own
	case len(failed) == 0 && skips:
		return seatsSkipped, own
	case len(failed) == 0:
		return seatsMissed, starter
	case own.passed && own.passesAny(failed):
		return seatsSolved, own
	}
	if !own.passesAny(failed) && !test(withAnswerBook).passesAny(failed) {
		if len(own.with("fail")) > 0 { // only this run's line numbers match the reader's bookFile
			return seatsFalseAlarm, own
		}
		return seatsFalseAlarm, starter // the answer's run would give away the fix
	}
	if own.passed { // the test that catches the bug skips the reader's book
		return seatsSkipped, own
	}
	return seatsCaught, own
}

// checkSeats judges the task of the last lesson without writing to its folder. If ctx is done, the error is interrupted.
func (l *Lab) checkSeats(ctx context.Context) (seatsState, string, error) {
	var failure error
	state, run := judgeSeats(func(variant string) seatsRun {
		if l.fakeSeats != nil {
			return l.fakeSeats(variant)
		}
		run, err := testSeats(ctx, l.Root, variant, seatsTimeout)
		failure = errors.Join(failure, err)
		return run
	})
	if ctx.Err() != nil {
		return state, "", interrupted
	}
	return state, run.output, failure
}

// seatsEdited reports whether a Go file of the task is new or differs from its starter. Line endings and a byte-order
// mark do not count.
func seatsEdited(root string) bool {
	read := func(name string) string {
		text, _ := os.ReadFile(filepath.Join(root, seatsFolder, name)) // a new file has no starter
		return strings.NewReplacer("\r", "", "\ufeff", "").Replace(string(text))
	}
	files, _ := os.ReadDir(filepath.Join(root, seatsFolder))
	return slices.ContainsFunc(files, func(file os.DirEntry) bool {
		return filepath.Ext(file.Name()) == ".go" && read(file.Name()) != read(file.Name()+".starter")
	})
}
