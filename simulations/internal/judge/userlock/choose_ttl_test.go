package userlock

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/redisserver"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/locks"
)

// renewingProgram returns runRenewingProgram with settings such as "INTERVAL=2s". It needs a Unix shell.
func renewingProgram(t *testing.T, settings, bug string) Lock {
	lock := programWith(t, renewingPrefix+bug)
	lock.Program = settings + " " + lock.Program
	return lock
}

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
		flaw          ttlFlaw
		renews        []string
	}{
		{"INTERVAL=1h", "", "it subscribes", 1, notRenewedInTime, nil},
		{"INTERVAL=4s", "", "it sends EVAL", 10, notRenewedInTime, both},
		{"INTERVAL=4s", "", "", 1, notRenewedInTime, nil}, // a simulated program doesn't wait for longer TTLs
		{"", "renews too late", "", 1, notRenewedInTime, both},
		{"REFUSE_UNDER=5s", "", "", 10, refusesTTL, both},
		{"REFUSE_UNDER=3s", "", "", 3, refusesTTL, both},
		{"MIN_LEASE=3s", "", "", 3, wrongLease, both},
		{"INTERVAL=1300ms", "", "", 3, notRenewedInTime, both},
		{"INTERVAL=1300ms", "renews only after a wait", "", 3, notRenewedInTime, []string{"Lock"}},
		{"INTERVAL=1300ms LEASE=1s", "", "", 1, noFlaw, both},
		{"", "", "", 1, noFlaw, both},
		{"INTERVAL=500ms", "", "", 1, noFlaw, both}, // half of the TTL is in time
		{"INTERVAL=100ms", "", "", 1, noFlaw, both}, // frequent renewals are not spinning
		{"OFFERS=lost", "", "", 1, noFlaw, both},
		{"", "rounds its period down", "", 3, spins, both},
		{"INTERVAL=1ns", "", "", 1, spins, both},
	} {
		for _, installed := range []bool{true, false} { // without redis-server, all trials use miniredis
			all.Go(func() {
				t.Run(fmt.Sprint(test.settings, " ", test.bug, " ", installed), func(t *testing.T) {
					s := &session{request: request{Lock: renewingProgram(t, test.settings, test.bug), RealTime: test.realTime}, t: t}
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

func TestReplayUsesTheChosenTTL(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	var all sync.WaitGroup
	defer all.Wait()
	for _, test := range []struct {
		settings, bug, race string
		broken              oracle.Invariant
		advice              string
	}{
		{"INTERVAL=1300ms", "", "overrun", "", "valid only for a TTL of 3s or more"},
		{"MIN_LEASE=3s", "", "crash-before-expire", "", "the lease did not match the TTL"},
		{"INTERVAL=1300ms", "", "short-ttl", oracle.Exclusion, "chose a TTL of 3s"},
		{"REFUSE_UNDER=5s OFFERS=lost", "waits for the reply", "renewal-hangs", oracle.Told, "chose a TTL of 10s"},
		{"INTERVAL=3s", "renews for any owner", "renewal-pause", oracle.OwnerOnly, "chose a TTL of 10s"},
	} {
		all.Go(func() {
			t.Run(test.race, func(t *testing.T) {
				lock := renewingProgram(t, test.settings, test.bug)
				lock.Race = test.race
				c := concludeLock(t, lock)
				require.True(t, c.Last().hasVerdict(), "%s%s", c.Reason, c.Last().Reason)
				require.Equal(t, test.broken, c.Last().Invariant, c.Last().Story)
				require.Contains(t, adviceOf(c), test.advice)
				require.Equal(t, test.race != "short-ttl", strings.Contains(c.Last().Story, "With a TTL of 1s,"), "make replay prints only the story")
			})
		})
	}
}

func TestFloodIsNotBlamedOnTheMachine(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	lock := renewingProgram(t, "INTERVAL=1ns", "")
	lock.Race = "overrun"
	judged, err := lock.Run(t.Context(), root, nil)
	require.NoError(t, err)
	found := judged.Last()
	require.True(t, found.hasVerdict() || found.Cause == cause.Floods, found.Reason) // a fast machine keeps up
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
	s.results.Choice = ttlChoice{TTL: time.Second, Flaw: spins}
	require.True(t, s.floods(run(3, "")))
	s.results.Choice.TTL = 3 * time.Second
	require.False(t, s.floods(run(3, "")), "the watchdog doesn't spin with the chosen TTL")
}

func TestProgressSaysThatALongerTTLTakesLonger(t *testing.T) {
	for _, race := range races.All() {
		r := results{Judged: Judged{Findings: []Finding{{Race: race.Name, OnServer: true}}}, Choice: ttlChoice{TTL: time.Second}}
		require.Equal(t, race.Name, r.currentStep().Race)
		r.Choice.TTL = 10 * time.Second
		title := r.currentStep().Title()
		require.Regexp(t, race.Name+".* longer .*10s", title)
		require.Less(t, drawing.Width("In progress: "+title+" …"), 80)

		r.Choice.TTL, r.ConstantLease = time.Second, time.Second
		require.Equal(t, race.Name, r.currentStep().Race)
		r.ConstantLease = 10 * time.Second
		title = r.currentStep().Title()
		require.Regexp(t, race.Name+".* longer .*lease of 10s", title)
		require.Less(t, drawing.Width("In progress: "+title+" …"), 80)
	}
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
