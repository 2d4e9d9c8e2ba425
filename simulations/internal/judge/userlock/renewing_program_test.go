package userlock

import (
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// The runs overlap, because they mostly sleep.
func TestSequencesInRealTime(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t)
	connect := realredis.Redis{Connect: func() redis.UniversalClient { return server.Client() }}
	play := func(t *testing.T, bug, name string, renews ...string) (Finding, Conclusion) {
		race, err := races.Find(name)
		require.NoError(t, err)
		// In other races, the report of a loss would make up for the bug.
		notifies := slices.Contains([]string{"work-after-wait", "renewal-hangs", "slow-renewal", "slow-acquisition"}, name)
		lock := programWith(t, renewingPrefix+bug)
		if notifies {
			lock.Program = "OFFERS=lost " + lock.Program
		}
		if (Finding{Race: name}).hasSlowReplies() {
			lock.Program = "ADVISED_MARGIN=1 " + lock.Program
		}
		s := &session{request: request{Lock: lock}, t: t}
		s.useKind()
		defer s.kind.(*program).processes.Close()
		s.traits = races.Traits{Renews: renews, Notifies: notifies, Program: true}
		step := s.serverStep(connect, race, InRealTime)
		found := step.run(step.Finding)
		if found.Reason == realredis.ErrSlow.Error() {
			t.Skip(found.Reason)
		}
		promises := []oracle.Invariant{oracle.OwnerOnly, oracle.NoOrphan, oracle.Told}
		return found, Conclusion{Judged: Judged{Promises: promises, OnlyCrashes: true}, ServerRaces: []Finding{found}}
	}
	var all sync.WaitGroup
	defer all.Wait()
	for _, race := range []string{"try-after-loss", "use-after-loss"} {
		all.Go(func() {
			t.Run(race+" if only Lock renews", func(t *testing.T) {
				found, _ := play(t, "", race, "Lock")
				require.Equal(t, verdict.Holds, found.Verdict, "%s%s", found.Reason, found.Run)
			})
		})
	}
	for behaviour, want := range map[string]verdict.Verdict{"retries": verdict.Holds, "retries forever": verdict.NotOffered} {
		all.Go(func() {
			t.Run(behaviour, func(t *testing.T) {
				found, _ := play(t, behaviour, "failed-try", "TryLock", "Lock")
				require.Equal(t, want, found.Verdict, "%s%s", found.Reason, found.Run)
			})
		})
	}
	for _, test := range []struct {
		bug, race string
		want      Consequence
	}{
		{"accepts errors", "failed-try", TwoHolders},
		{"accepts errors in a wait", "failed-try", TwoHolders},
		{"accepts errors after retries", "failed-try", TwoHolders},
		{"goes ahead if PING fails", "failed-try", TwoHolders},
		{"stops after the release", "failed-unlock", Blocked},
		{"trusts its flag", "try-after-loss", Unprotected},
		{"keeps the stop signal", "use-after-loss", TwoHolders},
		{"keeps the first period", "two-ttls", TwoHolders},
		{"counts from the start of the wait", "work-after-wait", Failure},
		{"waits for the reply", "renewal-hangs", Unprotected},
		{"counts from the reply", "slow-renewal", Unprotected},
		{"starts its first timer at the reply", "slow-acquisition", Unprotected},
		{"takes by force", "work-after-wait", Unprotected},
	} {
		all.Go(func() {
			t.Run(test.bug, func(t *testing.T) {
				found, _ := play(t, "", test.race, "TryLock", "Lock")
				require.Equal(t, verdict.Holds, found.Verdict, "%s", found.Run)
				found, c := play(t, test.bug, test.race, "TryLock", "Lock")
				require.True(t, c.isViolation(found), "%s", found.Run)
				require.Equal(t, test.want, found.Consequence(), "%s", found.Run)
				switch test.race {
				case "failed-try":
					require.Empty(t, c.Solution(found), "no lesson is about this bug")
					require.Contains(t, found.Remark(), "It must return the error")
				case "renewal-hangs", "slow-renewal", "slow-acquisition":
					advice := strings.Join(c.timerAdvice(), " ")
					require.Contains(t, advice, countFromTheSend)
					require.Equal(t, test.race != "renewal-hangs", strings.Contains(advice, blamesTheReply), advice)
				}
			})
		})
	}
}

// The simulated read timeout scales to half of a constant lease, which would end the renewal in time and hide the bug. The
// delay of a slow reply must also follow the lease that the program really gets.
func TestRenewalOfAProgramHangsForAConstantLease(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("REDIS_URL", "redis://"+realredis.Start(t).Addr())
	hangs, slow, first := races.RenewalHangs.Name, races.SlowRenewal.Name, races.SlowAcquisition.Name
	for name, test := range map[string]struct {
		race, settings, bug string
		want                verdict.Verdict
	}{
		"a timer":               {hangs, "LEASE=2s", "", verdict.Holds},
		"a short timeout":       {hangs, "LEASE=2s READ_TIMEOUT=200ms", "waits for the reply", verdict.Holds},
		"a long timeout":        {hangs, "LEASE=2s READ_TIMEOUT=3s", "waits for the reply", verdict.Broken},
		"the client's defaults": {hangs, "LEASE=3s", "waits for the reply", verdict.Broken},

		"a timer from the send":      {slow, "LEASE=2s ADVISED_MARGIN=1", "", verdict.Holds},
		"a timer from the reply":     {slow, "LEASE=2s ADVISED_MARGIN=1", "counts from the reply", verdict.Broken},
		"a timeout before the reply": {slow, "LEASE=2s READ_TIMEOUT=200ms", "", verdict.Holds},

		"a first timer from the send":  {first, "LEASE=2s ADVISED_MARGIN=1", "", verdict.Holds},
		"a first timer from the reply": {first, "LEASE=2s ADVISED_MARGIN=1", "starts its first timer at the reply", verdict.Broken},
	} {
		t.Run(name, func(t *testing.T) {
			lock := renewingProgram(t, "OFFERS=lost "+test.settings, test.bug)
			lock.Race = test.race
			c := concludeLock(t, lock)
			require.Contains(t, c.Lease, "whatever the TTL")
			found, played := c.race(lock.Race)
			require.True(t, played, c.Last().Reason)
			found.Run.Require(t, test.want, oracle.Told)
		})
	}
}

// A renewal that loads its script takes three round trips, so it could never succeed on the slow network.
func TestSlowRenewalOfAProgramThatLoadsItsScript(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("REDIS_URL", "redis://"+realredis.Start(t).Addr())
	for _, interval := range []string{"300ms", "1s", "1400ms"} { // of a lease of 3s
		for bug, want := range map[string]verdict.Verdict{"": verdict.Holds, "counts from the reply": verdict.Broken} {
			t.Run(interval+" "+bug, func(t *testing.T) {
				lock := renewingProgram(t, "OFFERS=lost ADVISED_MARGIN=1 LOADS_SCRIPT=1 INTERVAL="+interval, bug)
				lock.Race = races.SlowRenewal.Name
				concludeLock(t, lock).Last().Run.Require(t, want, oracle.Told)
			})
		}
	}
}

func TestProgramThatTimesOutSkipsSlowAcquisition(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("REDIS_URL", "redis://"+realredis.Start(t).Addr())
	lock := renewingProgram(t, "OFFERS=lost READ_TIMEOUT=800ms", "")
	lock.Race = races.SlowAcquisition.Name
	c := concludeLock(t, lock)
	require.Equal(t, verdict.NotOffered, c.Last().Verdict, c.Last().Story)
	require.Contains(t, c.Last().Reason, "gives up on a slow acquisition")
	require.Equal(t, none, c.effectOf(c.Last()))
}
