package explorer

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
)

// Each path through the graph is a schedule, with the same events and the same end.
func TestStateGraphEqualsReplays(t *testing.T) {
	for _, subject := range testedStages() {
		bounds := Bounds{Check: []oracle.Invariant{oracle.OwnerOnly, oracle.Exclusion}}
		states := StateGraph(t, subject, bounds)
		t.Logf("%s: %d states", subject.Name, len(states))
		for _, prefer := range []string{"A", "B", "t"} {
			at, schedule, events := 0, "", trace.Trace{}
			for len(states[at].Steps) > 0 && len(schedule) < 40 {
				next := states[at].Steps[0]
				for _, step := range states[at].Steps {
					if step.Step == prefer {
						next = step
					}
				}
				schedule, at, events = schedule+next.Step, next.Next, append(events, next.Events...)
			}
			replay := Replay(t, subject, bounds, schedule)
			require.Equal(t, words(replay.Trace), words(events), "%s %s", subject.Name, schedule)
			require.Equal(t, states[at].Violation != nil, replay.Verdict == verdict.Broken, "%s %s", subject.Name, schedule)
		}
	}
}

// words leaves out the names of scripts, which a run may learn later.
func words(events trace.Trace) (all []string) {
	for _, e := range events {
		all = append(all, fmt.Sprint(e.Kind, " ", e.Actor, " ", e.Owner, " ", e.Source, " ", e.Command.Reply))
	}
	return all
}
