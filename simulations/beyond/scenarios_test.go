package beyond_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

func TestScenarios(t *testing.T) {
	for _, scenario := range beyond.Scenarios() {
		for _, subject := range beyond.Subjects()[:2] {
			t.Run(scenario.Name+"/"+subject.Name, func(t *testing.T) {
				report := simulations.Play(t, scenario, subject)
				t.Logf("\n%s", report)
				report.Require(t, course.Races[scenario.Name].Verdict(subject.Name), scenario.About)
			})
		}
	}
}

// TryLock fails while its requests are still in flight. The release must not overtake them; otherwise
// the key would stay for a whole lease.
func TestReleaseDoesNotOvertake(t *testing.T) {
	report := simulations.Play(t, world.Scenario{About: judge.NoOrphan, Story: func(w *world.World) {
		w.A.SlowDown(2 * time.Second)
		w.A.TryLock(10 * time.Second)
		w.Advance(500 * time.Millisecond)
		w.A.SlowDown(0)
		w.Advance(5 * time.Second)
		w.B.TryLock(10 * time.Second)
		w.MustOwn(w.B)
	}}, beyond.Subjects()[1])
	require.Equal(t, verdict.Holds, report.Verdict, "\n%s", report)
}
