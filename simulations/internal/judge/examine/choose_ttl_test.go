package examine

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/redisserver"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
)

// No race runs here. The cases overlap, because they mostly sleep.
func TestChoiceOfTheTTL(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("REDIS_URL", "redis://"+realredis.Start(t).Addr())
	both := []string{"TryLock", "Lock"}
	var all sync.WaitGroup
	defer all.Wait()
	for _, test := range []struct {
		settings, bug string
		realTime      string // why the simulation has given up
		seconds       time.Duration
		flaw          findings.TTLFlaw
		renews        []string
	}{
		{"INTERVAL=1h", "", "it subscribes", 1, findings.NotRenewedInTime, nil},
		{"INTERVAL=4s", "", "it sends EVAL", 10, findings.NotRenewedInTime, both},
		{"INTERVAL=4s", "", "", 1, findings.NotRenewedInTime, nil}, // a simulated program doesn't wait for longer TTLs
		{"", "renews too late", "", 1, findings.NotRenewedInTime, both},
		{"REFUSE_UNDER=5s", "", "", 10, findings.RefusesTTL, both},
		{"REFUSE_UNDER=3s", "", "", 3, findings.RefusesTTL, both},
		{"MIN_LEASE=3s", "", "", 3, findings.WrongLease, both},
		{"INTERVAL=1300ms", "", "", 3, findings.NotRenewedInTime, both},
		{"INTERVAL=1300ms", "renews only after a wait", "", 3, findings.NotRenewedInTime, []string{"Lock"}},
		{"INTERVAL=1300ms LEASE=1s", "", "", 1, findings.NoFlaw, both},
		{"", "", "", 1, findings.NoFlaw, both},
		{"INTERVAL=500ms", "", "", 1, findings.NoFlaw, both}, // half of the TTL is in time
		{"INTERVAL=100ms", "", "", 1, findings.NoFlaw, both}, // frequent renewals are not spinning
		{"OFFERS=lost", "", "", 1, findings.NoFlaw, both},
		{"", "rounds its period down", "", 3, findings.Spins, both},
		{"INTERVAL=1ns", "", "", 1, findings.Spins, both},
	} {
		for _, installed := range []bool{true, false} { // without redis-server, all trials use miniredis
			all.Go(func() {
				t.Run(fmt.Sprint(test.settings, " ", test.bug, " ", installed), func(t *testing.T) {
					s := programSession(t, test.settings+" "+CommandFor(t, RenewingPrefix+test.bug))
					s.RealTime = test.realTime
					s.useKind()
					p := s.kind.(*program)
					defer p.processes.Close()
					if !installed {
						p.serverErr = redisserver.ErrMissing
					}
					s.examine()
					require.Equal(t, test.flaw, s.results.Choice.Flaw)
					require.Equal(t, test.seconds*time.Second, s.results.Choice.TTL)
					require.Equal(t, test.renews, s.results.Renews)
				})
			})
			time.Sleep(time.Second / 2) // so that the programs don't all start at once
		}
	}
}

func TestOnlyAFloodExplainsASlowRun(t *testing.T) {
	run := func(commands int, conflict trace.ConflictKind) (r verdict.Report) {
		for range commands {
			r.Trace = append(r.Trace, trace.Event{Kind: trace.Carried})
		}
		r.Trace[commands-1].Conflict.Kind = conflict
		return r
	}
	s := new(session)
	require.True(t, s.floods(run(300, trace.EndlessCall)))
	require.False(t, s.floods(run(300, "")), "a waiter may poll for a long time")
	require.False(t, s.floods(run(3, trace.EndlessCall)), "a call may hang")
	s.results.Choice = findings.TTLChoice{TTL: time.Second, Flaw: findings.Spins}
	require.True(t, s.floods(run(3, "")))
	s.results.Choice.TTL = 3 * time.Second
	require.False(t, s.floods(run(3, "")), "the watchdog doesn't spin with the chosen TTL")
}

func TestOnlyAConstantLeaseIsRecordedForTheProgress(t *testing.T) {
	for _, lease := range []time.Duration{0, 5 * time.Second} {
		s := sessionFor(t, "")
		s.subject = handleSubject("", func(l *handleLock) locks.Locker { return constantLease{l, lease} })
		s.examine()
		require.Equal(t, lease, s.results.ConstantLease)
	}
}

type constantLease struct {
	locks.Locker
	lease time.Duration // 0: the TTL
}

func (l constantLease) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.Locker.TryLock(ctx, cmp.Or(l.lease, ttl))
}
