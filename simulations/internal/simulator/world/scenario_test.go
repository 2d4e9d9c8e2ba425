package world_test

import (
	"context"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// At the end of a good run, no process believes wrongly that it holds the lock.
func TestGoodRunsEndWithTheirPoint(t *testing.T) {
	for _, test := range []struct {
		race  string
		stage int
		last  string
	}{
		{"crash-before-expire", 1, "working"},
		{"misdelete", 2, "Unlock: not held"},
		{"gc-pause", 3, "Unlock: not held"},
		{"handoff", 4, "working"},
		{"overrun", 5, "busy, 9s left"},
		{"partition", 5, "working"},
	} {
		race, err := simulations.FindScenario(test.race, simulations.Scenarios())
		require.NoError(t, err)
		report := simulations.Play(t, race, simulations.Stages()[test.stage-1])
		require.Equal(t, verdict.Holds, report.Verdict, test.race)
		lines, shown := strings.Split(strings.TrimSpace(report.String()), "\n"), report.Shown()
		require.Contains(t, lines[len(lines)-1], test.last, test.race)
		last := shown[len(shown)-1]
		require.Equal(t, last.Owner, last.Believe, test.race)
	}
}

// keeper is a lock whose Unlock sends a command, but releases nothing.
type keeper struct {
	locks.Locker
	client redis.UniversalClient
}

func (k keeper) Unlock(ctx context.Context) error { return k.client.Exists(ctx, "other").Err() }

func TestStepsAfterThePointAreJudgedAndShownIfTheyBreak(t *testing.T) {
	race, err := simulations.FindScenario("gc-pause", simulations.Scenarios())
	require.NoError(t, err)
	never := locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return keeper{simulations.Stages()[2].New(client, name), client}
	}}
	report := verdict.RunRace(race, func(run func(*world.World)) { // without the preflight checks, which reject this lock
		require.Nil(t, embedded.Run(t, never, 3, []oracle.Invariant{race.About}, run))
	})
	require.Equal(t, verdict.Broken, report.Verdict)
	require.Greater(t, len(report.Trace), report.Point)
	require.Equal(t, report.Trace, report.Shown())
	require.NotEqual(t, trace.Conflict{}, report.Trace[len(report.Trace)-1].Conflict)
}
