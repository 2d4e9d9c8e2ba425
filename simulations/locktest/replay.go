package locktest

import (
	"fmt"
	"os"
	"regexp"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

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
