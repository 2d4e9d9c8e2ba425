package examine

import (
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// runsOf counts the runs of a step that stage 4 passes.
func runsOf(t *testing.T, list *Checklist, stepOf func(*session) step) int {
	stage, bubbles := simulations.Stages()[3], map[string]bool{}
	s := &session{t: t, subject: stage}
	s.subject.New = func(client redis.UniversalClient, name string) locks.Locker {
		if client != nil {
			bubbles[stacktrace.CurrentBubble()] = true
		}
		return stage.New(client, name)
	}
	s.Checklist = list
	s.useKind()
	s.take(s.raceStep("handoff")) // the first race also runs the preflight
	clear(bubbles)
	require.Equal(t, verdict.Holds, s.take(stepOf(s)).Verdict)
	delete(bubbles, "")
	return len(bubbles)
}

func TestOnlyAnExerciseRepeatsTheChecksWithALateReply(t *testing.T) {
	race := func(name string) func(*session) step {
		return func(s *session) step {
			s.Race = name
			return s.singleStep(nil)
		}
	}
	rule := func(name string) func(*session) step {
		return func(s *session) step {
			return s.rulesStep(findings.Finding{}, func(rule string) bool { return rule == name })
		}
	}
	exercise := new(Checklist)
	require.Equal(t, 20, runsOf(t, exercise, race("wait-budget")))
	require.Equal(t, 20, runsOf(t, exercise, rule("wait: a reply after the deadline")))
	require.Equal(t, 1, runsOf(t, exercise, race("handoff")))
	require.Equal(t, 1, runsOf(t, exercise, rule("wait: cancelled")))
	require.Equal(t, 1, runsOf(t, nil, race("wait-budget")))
}
