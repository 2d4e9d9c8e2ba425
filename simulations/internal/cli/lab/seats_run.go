package lab

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/ui/commands"
)

// Our test joins the reader's files under these names, so that it neither removes their helpers nor clashes with their tests.
const (
	ourFile   = seatsFolder + "/locklab_test.go"
	ourPrefix = "TestLocklab"
)

// testSeats runs go test in one of the variants. It overrides the settings that select tests or runs.
func testSeats(ctx context.Context, root, variant string, timeout time.Duration) (seatsRun, error) {
	temp, err := os.MkdirTemp("", "locklab-")
	if err != nil {
		return seatsRun{}, err
	}
	defer os.RemoveAll(temp)
	overlay, err := writeSeatsOverlay(root, variant, temp)
	if err != nil {
		return seatsRun{}, err
	}
	selected := ""
	if variant == withOurTest {
		selected = "^" + ourPrefix + "TwoBuyers$"
	}
	command := exec.CommandContext(ctx, "go", "test", "-json", "-vet=off", "-count=1", "-run="+selected, "-skip=", "-list=", "-failfast=false",
		"-timeout="+timeout.String(), "-overlay="+overlay, "./"+seatsFolder)
	command.Dir, command.WaitDelay = root, 5*time.Second
	command.Env = append(commands.WithoutAddress(command.Environ()), "GOWORK=off", "LOCKTEST_SCHEDULE=")
	command.Cancel = func() error { return command.Process.Signal(os.Interrupt) } // lets go remove its temporary files
	events, err := command.Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && len(events) == 0 {
		return seatsRun{}, fmt.Errorf("go test: %w\n%s", err, bytes.TrimSpace(exit.Stderr))
	} else if err != nil && !ok {
		return seatsRun{}, err
	}
	return readSeatsRun(events, err == nil), nil
}

// writeSeatsOverlay writes the overlay of a variant into the folder temp, and returns its path. The overlay uses a copy,
// because with -trimpath a file in seatsFolder would keep its suffix, and timelines would not take it for the reader's code.
func writeSeatsOverlay(root, variant, temp string) (string, error) {
	file, source := bookFile, bookFile+variant
	if variant == withOurTest {
		file, source = ourFile, buyersFile+".answer"
	}
	replace := map[string]string{}
	if variant != asWritten {
		text, err := os.ReadFile(filepath.Join(root, source))
		if err != nil {
			return "", err
		}
		if variant == withOurTest {
			text = bytes.ReplaceAll(text, []byte("func Test"), []byte("func "+ourPrefix))
		}
		replace[file] = filepath.Join(temp, filepath.Base(file))
		if err := os.WriteFile(replace[file], text, 0o644); err != nil {
			return "", err
		}
	}
	path := filepath.Join(temp, "overlay.json")
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	return path, errors.Join(err, os.WriteFile(path, overlay, 0o644))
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

// failingRun matches the log entry in which locktest.Explore reports a failing run. Its group omits the test's file and
// the last two lines, which say how to repeat the run.
var failingRun = regexp.MustCompile(` {4}\S+\.go:\d+: (.*\n(?: {8}.*\n)*?).*\n {8}LOCKTEST_SCHEDULE=`)
