//go:build unix

package postgres

import (
	"context"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/simulator/realredis"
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

// The table shows only one run for a wrong handler, and none for a right one.
func TestUnknownCommitsOnRealServers(t *testing.T) {
	t.Parallel()
	pg := pgtest.Start(t)
	s, err := shopcheck.FindSituation("commit")
	require.NoError(t, err)
	for _, name := range []string{"stage5", "token", "update", "script-id"} {
		replayUnknownCommits(t, pg, shopHandler(t, name), s)
	}
}

// replayUnknownCommits lets each commit of the first request fail in all three ways: without its effect, after it, and
// before it. In the last case, the second request goes as far as it can before the commit arrives.
func replayUnknownCommits(t *testing.T, pg *pgtest.Server, h shopcheck.Handler, s shopcheck.Situation) {
	s.Bounds.TimeLimit = 8 * time.Second // a late commit can take half of it, in real time
	for _, fault := range []string{"n", "h", "y"} {
		found := false
		for steps := 1; steps < 10; steps++ {
			model, err := runModel(t, h, s, strings.Repeat("A", steps)+fault)
			if err != nil { // this step is no commit
				continue
			}
			found = true
			t.Run(h.Name+"/"+model.Schedule, func(t *testing.T) {
				t.Parallel()
				replay(t, pg, model)
			})
		}
		require.True(t, found, "%s has no commit for the fault %s", h.Name, fault)
	}
}

// A replay sends the second attempt itself. Here go-redis does, because its time for the reply has passed.
func TestGoRedisResendsAScriptAfterAPause(t *testing.T) {
	t.Parallel()
	pg := pgtest.Start(t)
	s := shopcheck.Situation{Stock: 1, Requests: shopcheck.Requests("Ann"), Bounds: shopcheck.Within(0, 0)}
	for name, tickets := range map[string]int{"script": 0, "script-id": 1} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h, server := shopHandler(t, name), realredis.Start(t)
			data := newStore(t, pg, server.Client(patient), h, s)
			model, err := runModel(t, h, s, "")
			require.NoError(t, err)
			loadScripts(t, server, model.Trace)

			var pause atomic.Bool
			client := redis.NewClient(&redis.Options{Addr: server.Addr(), Dialer: func(ctx context.Context, network, address string) (net.Conn, error) {
				conn, err := new(net.Dialer).DialContext(ctx, network, address)
				return pausingConn{conn, &pause}, err
			}})
			defer client.Close()
			require.NoError(t, client.Ping(t.Context()).Err())

			pause.Store(true)
			err = h.New(0)(t.Context(), client, newDatabase(data.pool, eventID), s.Requests[0].Order)
			outcome := data.outcome([]error{err})
			require.Zero(t, outcome.Stock)
			require.Len(t, outcome.Tickets, tickets)
		})
	}
}

// pausingConn is paused once before it reads, for longer than the default ReadTimeout of 5s.
type pausingConn struct {
	net.Conn
	pause *atomic.Bool
}

func (c pausingConn) Read(reply []byte) (int, error) {
	if c.pause.Swap(false) {
		time.Sleep(6 * time.Second)
	}
	return c.Conn.Read(reply)
}
