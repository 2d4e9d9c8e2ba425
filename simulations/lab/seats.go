package lab

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/appcheck"
)

// These name the task of the last lesson: a test to write, and the code that it tests.
const (
	seatsFolder = "simulations/exercise_seats"
	buyersFile  = seatsFolder + "/buyers_test.go"
	bookFile    = seatsFolder + "/book_test.go"
	givenTest   = "TestOneBuyer" // does not show the bug, so its failure catches nothing

	seatsTimeout = 2 * time.Minute // for each of at most three runs of go test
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

// judgeSeats returns the state of the task and the run that shows it. test runs the reader's tests with the version of
// bookFile that has this suffix. A test catches the bug if it fails with the starter and passes with a fix.
func judgeSeats(test func(suffix string) seatsRun) (seatsState, seatsRun) {
	own := test("")
	ran, skips := own.with("pass", "fail"), len(own.with("skip")) > 0
	switch {
	case !own.built:
		return seatsNotBuilt, own
	case own.aborted:
		return seatsAborted, own
	case len(ran) == 0 && skips:
		return seatsSkipped, own
	}
	starter := test(".starter")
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
	if !own.passesAny(failed) {
		if !test(".answer").passesAny(failed) {
			return seatsFalseAlarm, starter // the answer's run would give away the fix
		}
	}
	if own.passed { // the test that catches the bug skips the reader's book
		return seatsSkipped, own
	}
	return seatsCaught, own
}

// checkSeats judges the task of the last lesson without writing to its folder. If ctx is done, the error is interrupted.
func (l *Lab) checkSeats(ctx context.Context) (seatsState, string, error) {
	var failure error
	state, run := judgeSeats(func(suffix string) seatsRun {
		if l.fakeSeats != nil {
			return l.fakeSeats(suffix)
		}
		run, err := testSeats(ctx, l.Root, suffix, seatsTimeout)
		failure = errors.Join(failure, err)
		return run
	})
	if ctx.Err() != nil {
		return state, "", interrupted
	}
	return state, run.output, failure
}

// testSeats runs go test with bookFile+suffix in place of bookFile. It overrides the settings that select tests or runs.
func testSeats(ctx context.Context, root, suffix string, timeout time.Duration) (seatsRun, error) {
	overlay, err := os.CreateTemp("", "locklab-*.json")
	if err != nil {
		return seatsRun{}, err
	}
	defer os.Remove(overlay.Name())
	replace := map[string]string{}
	if suffix != "" {
		replace[bookFile] = bookFile + suffix
	}
	if err := errors.Join(json.NewEncoder(overlay).Encode(map[string]any{"Replace": replace}), overlay.Close()); err != nil {
		return seatsRun{}, err
	}
	command := exec.CommandContext(ctx, "go", "test", "-json", "-vet=off", "-count=1", "-run=", "-skip=", "-list=", "-failfast=false",
		"-timeout="+timeout.String(), "-overlay="+overlay.Name(), "./"+seatsFolder)
	command.Dir, command.WaitDelay = root, 5*time.Second
	command.Env = append(command.Environ(), "GOWORK=off", "LOCKTEST_SCHEDULE=")
	command.Cancel = func() error { return command.Process.Signal(os.Interrupt) } // lets go remove its temporary files
	events, err := command.Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && len(events) == 0 {
		return seatsRun{}, fmt.Errorf("go test: %w\n%s", err, bytes.TrimSpace(exit.Stderr))
	} else if err != nil && !ok {
		return seatsRun{}, err
	}
	return readSeatsRun(events, err == nil), nil
}

// readSeatsRun reads the events of go test -json. If a test has failed, the output omits those that have passed.
func readSeatsRun(stream []byte, passed bool) seatsRun {
	type event struct{ Action, Test, Output, FailedBuild, Key string }
	run := seatsRun{built: true, passed: passed, tests: map[string]string{}}
	var printed []event
	ended := false
	for line := range bytes.Lines(stream) {
		var e event
		if json.Unmarshal(line, &e) != nil {
			continue
		}
		e.Test, _, _ = strings.Cut(e.Test, "/") // a test ends after its subtests, so its result replaces theirs
		switch {
		case e.FailedBuild != "":
			run.built = false
		case e.Key == appcheck.AbortedAttribute:
			run.aborted = true
		case e.Test == "" && (e.Output == "PASS\n" || e.Output == "FAIL\n"): // ends the protocol, unless the binary dies
			ended = true
		case e.Output != "" && !strings.HasPrefix(e.Output, "=== "):
			printed = append(printed, e)
		case e.Test != "" && slices.Contains([]string{"pass", "fail", "skip"}, e.Action):
			run.tests[e.Test] = e.Action
		}
	}
	for _, e := range printed {
		if run.tests[e.Test] != "pass" || passed && e.Test != givenTest {
			run.output += e.Output
		}
	}
	run.aborted = run.aborted || (run.built && !ended)
	delete(run.tests, givenTest)
	return run
}
