package workshop

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// pollsEvery returns the answer to exercise 5 or 8 with another pause between its attempts.
func pollsEvery(exercise, milliseconds int, edits ...edit) answer {
	usual := map[int]string{5: "400 * time.Millisecond", 8: "100 * time.Millisecond"}[exercise]
	pause := edit{usual, fmt.Sprint(milliseconds, " * time.Millisecond")}
	return answer{exercise: exercise, solved: true, edits: append(edits, pause)}
}

// The test limits the work instead of the time, which depends on the machine.
func TestFastPollingPassesWithLittleWork(t *testing.T) {
	testlevel.Long(t)
	for _, exercise := range []int{5, 8} {
		for _, milliseconds := range []int{1, 5, 10} {
			t.Run(fmt.Sprintf("exercise %d, every %dms", exercise, milliseconds), func(t *testing.T) {
				t.Parallel()
				files := pollsEvery(exercise, milliseconds).files(t)
				judged, err := All()[exercise-1].Run(t.Context(), root, Request{Files: files})
				require.NoError(t, err)
				require.True(t, judged.Done(), "%s%s%+v", judged.Compiler, judged.Crash, judged.Last())
				for _, f := range judged.Findings {
					require.Less(t, f.Schedules, 10_000, f.Step)
					require.True(t, f.Race == "" || f.Run == nil, "every report repeats the run of %s", f.Race)
				}
			})
		}
	}
}

// The schedule counts the slow replies, so its replay needs them too.
func TestScheduleOfAFastPollerRepeatsItsRun(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	e := All()[4]
	files := pollsEvery(5, 5, edit{"body Lock", `for attempt := 0; ; attempt++ {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		pause := 400 * time.Millisecond
		if attempt == 12 {
			pause = 600 * time.Millisecond
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
`}).files(t)
	judged, err := e.Run(t.Context(), root, Request{Files: files})
	require.NoError(t, err)
	require.Equal(t, everyPromise.String(), judged.Last().Step, judged.Compiler)
	again, err := e.Run(t.Context(), root, Request{Files: files, Schedule: judged.Last().Replay()})
	require.NoError(t, err)
	require.Equal(t, verdict.Broken, again.Last().Verdict)
	require.Equal(t, judged.Last().Story, again.Last().Story)
}
