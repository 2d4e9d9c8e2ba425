package locktest

import (
	"fmt"
	"os"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/appcheck"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/meaning"
	"redislocklab/simulations/internal/schedule"
)

// Explore calls test once for every interleaving of its processes' steps, within the bounds of the options. The steps
// are Redis commands and calls of Step. Sleeps, deadlines and TTLs use a simulated clock.
//
// test creates the data, adds the processes with run.Process, calls run.Wait, and checks the data. It must start from
// the same state every time, and is never called concurrently. It can be called several times for one run.
//
// If a run fails, Explore ends t with the simplest such run that it finds, and a command that repeats it. Runs with
// fewer preemptions are tried first. A long exploration also tries random runs, and reports its progress on standard
// error. For a test that is too large, use [Sample].
//
// Explore stops at the work limit, or shortly before the timeout of go test, which all tests of a package share. The
// test then fails, unless every run with up to two preemptions was tried and the option Preemptions asks for no more.
//
// Explore fixes the seed of math/rand only after a schedule has given two different runs, and says so. To find out whether
// numbers are drawn then, or in a run that fails or is replayed, it sets a random seed. For each call of rand.Seed, it
// briefly changes the variable GODEBUG. So a seed that the test binary has set can be lost; use rand.New for your own.
func Explore(t *testing.T, test func(run *Run), options ...Option) {
	t.Helper()
	i18n.Use(os.Getenv("LAB_LANG"))
	call := newCall(t)
	s := defaultSettings()
	s.schedule = call.requestedSchedule()
	timeout := timeoutOf(t)
	s.Deadline = timeout.stop
	for _, option := range options {
		if option.apply != nil {
			option.apply(&s)
		}
	}
	result, err := s.execute(t, func(run *appcheck.Run) { test(&Run{run}) })
	if s.schedule != "" && exceedsMaxPause(result, s.Bounds) {
		t.Log(drawing.Fill(logColumns, i18n.Sprintf(replaysLongPause, s.MaxPause)))
	}
	switch {
	case err != nil:
		t.Fatal(i18n.Sprintf(cannotExplore, err))
	case result.Failure != "":
		t.Fatal(describeNeeds(result, s.Bounds) + describeFailure(result, call))
	case !result.Covers(s.Bounds) && result.OutOfTime:
		t.Fatal(timeout.describe(result, s.Bounds))
	case !result.Covers(s.Bounds):
		t.Fatal(describeStop(result, s.Bounds))
	case s.schedule != "":
		t.Log(i18n.Sprintf(replayPasses, s.schedule) + "\n" + timeline(result))
	default:
		t.Log(describePass(result, triedBounds(result, s.Bounds)) + describeOmissions(result))
		if s.Expiries > 0 && !result.Expired && s.Sample == 0 {
			t.Log(i18n.Text(noExpiry))
		}
		if result.Ambiguous {
			t.Log(i18n.Text(equalSteps))
		}
		if result.Seeded {
			t.Log(drawing.Fill(logColumns, i18n.Text(fixedSeed)))
		}
		if result.MapOrder != "" {
			t.Log(drawing.Fill(logColumns, i18n.Sprintf(mapOrder, result.MapOrder)))
		}
		if result.Random {
			t.Log(i18n.Text(randomSelect))
		}
	}
}

func (s settings) execute(t *testing.T, program appcheck.Program) (appcheck.Result, error) {
	if s.schedule != "" {
		return appcheck.Replay(t, program, s.Bounds, s.schedule)
	}
	return appcheck.ExploreObserved(t, program, s.Bounds, newProgress(os.Stderr, t.Name(), s.Sample).show)
}

// triedBounds allows no expiry if no run could have one.
func triedBounds(result appcheck.Result, bounds appcheck.Bounds) appcheck.Bounds {
	if !result.Expired {
		bounds.Expiries = 0
	}
	return bounds
}

func exceedsMaxPause(result appcheck.Result, bounds appcheck.Bounds) bool {
	return slices.ContainsFunc(result.Pauses, func(p appcheck.Pause) bool { return p.Length > bounds.MaxPause })
}

const (
	replaysLongPause = "A replay follows its schedule, and this one has a longer pause than MaxPause(%s). To see what the option excludes, run the test without the schedule."
	cannotExplore    = "cannot explore this test: %s"
	replayPasses     = "only the run %s was tried, and it passes:"
	randomSelect     = "the code chose at random, probably in a select with several ready cases; an outcome of that may be missing"
	fixedSeed        = "One schedule gave different runs, so math/rand got a fixed seed, and one sequence of its numbers was tried. The whole test binary shares that seed during a run, and other explorations wait."
	mapOrder         = "The steps at %s come in another order in each run, as in a loop over a map, so some orders may be missing. Loop over slices.Sorted(maps.Keys(m))."
	equalSteps       = "goroutines of one process have steps that look the same, so some of their orders may be missing; begin each with its own Step"
	noExpiry         = "no TTL could end during a pause, so keys expired only during sleeps"
	failsSometimes   = "This schedule does not fail every time. Likely causes: random delays, a select with several ready cases, or data that outlives a run."
	repeatRun        = "Repeat this run:"
)

// logColumns is what go test leaves of a terminal with 80 columns.
const logColumns = 72

// ownFrames matches the lines of the explorer in the stack that testify prints.
var ownFrames = regexp.MustCompile(`(?m)^[ \t]+.*(/simulations/(internal/\w+/[a-z]+|locktest/explore)\.go|runtime/asm_\w+\.s):\d+\n`)

func timeline(result appcheck.Result) string {
	return drawing.Rows(meaning.WithoutLockDetails(result.Trace), logColumns)
}

func describeFailure(result appcheck.Result, call call) string {
	message := strings.Trim(ownFrames.ReplaceAllString(result.Failure, ""), "\n")
	text := message + "\n\n" + timeline(result) + "\n"
	if result.MapOrder != "" {
		text += drawing.Fill(logColumns, i18n.Sprintf(mapOrder, result.MapOrder))
	} else if strings.HasSuffix(result.Schedule, schedule.RetrySuffix) {
		text += drawing.Fill(logColumns, i18n.Text(failsSometimes))
	}
	if result.Seeded {
		text += drawing.Fill(logColumns, i18n.Text(fixedSeed))
	}
	return text + i18n.Text(repeatRun) + "\n" + call.replayCommand(result.Schedule)
}

// scheduleVariable selects one run: "AABB", or "2:AABB" for the second call of Explore in a test.
const scheduleVariable = "LOCKTEST_SCHEDULE"

// call identifies a call of Explore.
type call struct {
	test   string
	number int // within the test, from 1
}

// calls counts the calls of Explore in each running test.
var calls sync.Map // *testing.T -> *atomic.Int32

func newCall(t *testing.T) call {
	count, known := calls.LoadOrStore(t, new(atomic.Int32))
	if !known {
		t.Cleanup(func() { calls.Delete(t) })
	}
	return call{t.Name(), int(count.(*atomic.Int32).Add(1))}
}

// requestedSchedule returns the schedule that the environment has for this call, or "".
func (c call) requestedSchedule() string {
	schedule, number := strings.TrimSpace(os.Getenv(scheduleVariable)), 1
	if prefix, rest, found := strings.Cut(schedule, ":"); found {
		if n, err := strconv.Atoi(prefix); err == nil && n > 0 {
			schedule, number = rest, n
		}
	}
	if number != c.number {
		return ""
	}
	return schedule
}

// replayCommand returns a command for a POSIX shell, or for PowerShell on Windows.
func (c call) replayCommand(schedule string) string {
	if c.number > 1 {
		schedule = fmt.Sprint(c.number, ":", schedule)
	}
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(c.test), "/", "$/^") + "$"
	command := "go test -run '" + strings.ReplaceAll(pattern, "'", `\x27`) + "'"
	if build, ok := debug.ReadBuildInfo(); ok && build.Path != "" && !strings.HasPrefix(build.Path, "command-line-arguments") {
		command += " " + strings.TrimSuffix(build.Path, ".test")
	}
	if runtime.GOOS == "windows" {
		return fmt.Sprintf("$env:%s='%s'; %s; $env:%[1]s=''", scheduleVariable, schedule, command)
	}
	return fmt.Sprintf("%s=%s %s", scheduleVariable, schedule, command)
}
