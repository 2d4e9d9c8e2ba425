package explorer_test

import (
	"fmt"
	"hash/crc32"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/golden"
	"redislocklab/simulations/internal/support/testlevel"
)

// Users save schedules, so a change of a lock should alter no more of them than it must. The file explains its columns.
// -update rewrites the last one, but does not accept that a broken run ends differently.
func TestSavedSchedules(t *testing.T) {
	testlevel.Long(t)
	const file = "testdata/saved_schedules.txt"
	saved, err := os.ReadFile(file)
	require.NoError(t, err)
	var text strings.Builder
	for line := range strings.Lines(string(saved)) {
		columns := strings.Fields(line)
		if strings.HasPrefix(line, "#") {
			fmt.Fprintln(&text, strings.TrimSpace(line))
			continue
		}
		require.Len(t, columns, 6, line)
		lock, promise, schedule, then := columns[1], columns[2], columns[3], columns[4]
		now := replaySaved(t, lock, promise, schedule)
		if violation, _, _ := strings.Cut(then, "/"); strings.HasPrefix(violation, string(verdict.Broken)) {
			require.Contains(t, now, violation, "remove this line only if its bug is fixed: %s", line)
		}
		if now == then {
			now = "same"
		}
		fmt.Fprintln(&text, strings.Join(columns[:5], " "), now)
	}
	golden.RequireFile(t, file, text.String())
}

// replaySaved returns the result of a schedule as the file has it.
func replaySaved(t *testing.T, lock, promise, schedule string) string {
	subject, err := simulations.FindSubject(lock, beyond.Columns())
	require.NoError(t, err)
	var bounds explorer.Bounds
	if promise != "-" {
		bounds.Check = []oracle.Invariant{oracle.Invariant(promise)}
	}
	run, err := explorer.TryReplay(t, subject, bounds, schedule)
	if err != nil {
		return "unfit"
	}
	result := string(run.Verdict)
	if run.Verdict == verdict.Broken {
		result += ":" + string(run.Violation.Invariant)
	}
	sum := crc32.NewIEEE()
	for _, e := range run.Trace {
		switch {
		case e.Kind == trace.Carried:
			fmt.Fprintln(sum, e.Actor, e.Node, e.Command.Name, e.Command.Script, e.At.Milliseconds(), e.Owner)
		case e.Kind == trace.Failed && e.Call == "Lock": // a retry inside Lock can send the same commands as a second call
			fmt.Fprintln(sum, e.Actor, "failed", e.Call)
		}
	}
	return fmt.Sprintf("%s/%08x", result, sum.Sum32())
}
