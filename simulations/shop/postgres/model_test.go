//go:build unix

package postgres

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/appcheck"
	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

func TestCounterexamplesOnRealServers(t *testing.T) {
	t.Parallel()
	pg := pgtest.Start(t)
	found := 0
	for _, h := range shopcheck.Handlers() {
		for _, s := range shopcheck.Situations() {
			if replayCounterexample(t, pg, h, s) {
				found++
			}
		}
	}
	require.Equal(t, 30, found, "as many as the table of the lesson has")
}

func TestModelInEveryInterleaving(t *testing.T) {
	pg := pgtest.Start(t)
	two, twice := shopcheck.Requests("Ann", "Bob"), shopcheck.Requests("Ann", "Ann")
	ticketFirst := handler("ticket-first", sellTicketFirst)
	for _, c := range []struct {
		handler   shopcheck.Handler
		situation shopcheck.Situation
	}{
		{shopHandler(t, "no-lock"), shopcheck.Situation{Name: "plain writes", Stock: 1, Requests: two}},
		{shopHandler(t, "update"), shopcheck.Situation{Name: "conditional update", Stock: 1, Requests: two}},
		{handler("version", sellWithVersion), shopcheck.Situation{Name: "version", Stock: 2, Requests: two}},
		{handler("token", sellWithOrderAsToken), shopcheck.Situation{Name: "fencing token", Stock: 2, Requests: two}},
		{ticketFirst, shopcheck.Situation{Name: "unique key", Stock: 2, Requests: twice, UniqueKey: true}},
		{ticketFirst, shopcheck.Situation{Name: "unique key and rollback", Stock: 0, Requests: twice, UniqueKey: true}},
	} {
		t.Run(c.situation.Name, func(t *testing.T) {
			c.situation.Bounds = appcheck.DefaultBounds()
			timelines := ""
			for _, model := range allRuns(t, c.handler, c.situation, "") {
				if c.handler.Name != "no-lock" {
					require.Empty(t, model.Failure)
				}
				timelines += shopcheck.Timeline(model.Result)
				t.Run(model.Schedule, func(t *testing.T) { replay(t, pg, model) })
			}
			require.Contains(t, timelines, waitsForRow)
		})
	}
}

// allRuns returns the runs of two processes whose schedules begin with the prefix. Each event must be one step.
func allRuns(t *testing.T, h shopcheck.Handler, s shopcheck.Situation, prefix string) []modelRun {
	first, err := runModel(t, h, s, prefix)
	if err != nil { // the last process of the prefix waits, or has ended
		return nil
	}
	for _, e := range first.Trace[len(prefix):] {
		first.Schedule += e.Actor
	}
	runs := []modelRun{first}
	other := map[byte]string{'A': "B", 'B': "A"}
	for i := len(prefix); i < len(first.Schedule); i++ {
		runs = append(runs, allRuns(t, h, s, first.Schedule[:i]+other[first.Schedule[i]])...)
	}
	return runs
}

// No counterexample of the table has these faults.
func TestModelWithOtherFaults(t *testing.T) {
	pg := pgtest.Start(t)
	s := shopcheck.Situation{Stock: 1, Requests: shopcheck.Requests("Ann", "Bob")}
	s.Bounds = appcheck.DefaultBounds()
	for _, c := range []struct{ name, handler, schedule string }{
		{"a crash releases the row", "update", "AABAc"},
		{"a lost request", "stage3", "Aq"},
		{"a lost reply", "stage3", "Ar"},
		{"a failover loses the release", "stage3", "AAAAAAf"},
		{"a failover loses two writes", "stage3", "AAAAAAf2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			model, err := runModel(t, shopHandler(t, c.handler), s, c.schedule)
			require.NoError(t, err)
			replay(t, pg, model)
		})
	}
}
