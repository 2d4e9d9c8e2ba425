package examine_test

import (
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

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
			found, played := c.Race(lock.Race)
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
	require.Equal(t, verdict.Holds, c.Verdict, "the skipped race has no effect")
}

// renewingProgram returns runRenewingProgram with settings such as "INTERVAL=2s". It needs a Unix shell.
func renewingProgram(t *testing.T, settings, bug string) userlock.Lock {
	lock := programWith(t, examine.RenewingPrefix+bug)
	lock.Program = settings + " " + lock.Program
	return lock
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
				require.True(t, c.Last().HasVerdict(), "%s%s", c.Reason, c.Last().Reason)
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
	require.True(t, found.HasVerdict() || found.Cause == cause.Floods, found.Reason) // a fast machine keeps up
}

func TestProgramIsPausedAfterAFailedRenewal(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	for bug, want := range map[string]verdict.Verdict{
		"": verdict.Holds, "falls back to its script": verdict.Holds,
		"falls back to SET": verdict.Broken, "falls back to GET and PEXPIRE": verdict.Broken,
	} {
		t.Run(bug, func(t *testing.T) {
			t.Parallel()
			lock := renewingProgram(t, "", bug)
			lock.Race = "renewal-fails"
			concludeLock(t, lock).Last().Run.Require(t, want, oracle.OwnerOnly)
		})
	}
}

func TestProgramMustNotFreeTheLockSilently(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	for _, test := range []struct {
		settings, bug string
		want          verdict.Verdict
	}{
		{"", "", verdict.Holds},
		{"OFFERS=lost", "", verdict.Holds},
		{"OFFERS=lost", "falls back to its script", verdict.Holds},
		{"OFFERS=lost", "reports a failure and reads the key", verdict.Holds},
		{"OFFERS=lost", "reports a failure and releases", verdict.Holds},
		{"OFFERS=lost", "reports and releases under a mutex", verdict.Holds},
		{"", "retries until its lease expires", verdict.Holds},
		{"OFFERS=lost", "retries until its lease expires", verdict.Holds},
		{"OFFERS=lost", "releases and reports a failure", verdict.Broken},
		{"RETRY_DELAY=500ms", "gives up after three failures", verdict.Holds},
		{"RETRY_DELAY=500ms", "releases after three failures", verdict.Broken}, // that outlasts a lease of 1s
		{"", "releases after three failures", verdict.Broken},
		{"", "releases after a failure", verdict.Broken},
		{"OFFERS=lost", "releases after a failure", verdict.Broken},
	} {
		t.Run(test.settings+" "+test.bug, func(t *testing.T) {
			t.Parallel()
			lock := renewingProgram(t, test.settings, test.bug)
			lock.Race = races.RenewalGivesUp.Name
			c := concludeLock(t, lock)
			c.Last().Run.Require(t, test.want, oracle.Exclusion)
			require.Equal(t, test.want, c.Verdict)
			require.Equal(t, test.want == verdict.Broken, strings.Contains(adviceOf(c), `report the loss first through "lost"`))
		})
	}
}

func TestProgramMustNoticeALostKey(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	for _, test := range []struct {
		race, bug string
		want      verdict.Verdict
	}{
		{races.KeyLost.Name, "", verdict.Holds},
		{races.KeyLost.Name, "ignores a refused renewal", verdict.Broken},
		{races.KeyTaken.Name, "", verdict.Holds},
		{races.KeyTaken.Name, "accepts any existing key", verdict.Broken},
	} {
		t.Run(test.race+" "+test.bug, func(t *testing.T) {
			t.Parallel()
			lock := renewingProgram(t, "OFFERS=lost", test.bug)
			lock.Race = test.race
			c := concludeLock(t, lock)
			c.Last().Run.Require(t, test.want, oracle.Told)
			require.Equal(t, test.want, c.Verdict)
			require.Regexp(t, `(?s)Redis loses the key.* -> 0 `, c.Last().Story)
			require.Equal(t, test.want == verdict.Broken, strings.Contains(adviceOf(c), `tell the holder through "lost"`))
		})
	}
}

// If the judge asked while it looks for a watchdog, one answer would last for longer than that whole trial.
func TestSlowAnswerHidesNoWatchdog(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	t.Parallel()
	lock := renewingProgram(t, "OFFERS=lost LOST_TAKES=3s", "")
	lock.Schedule = "A" // examines the program, and runs no race
	require.Equal(t, []string{"TryLock", "Lock"}, concludeLock(t, lock).Renews)
}

func TestCommandInAnAnswerIsNoWatchdog(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	t.Parallel()
	lock := renewingProgram(t, "OFFERS=lost", "renews only in lost")
	lock.Race = races.RenewalHangs.Name
	c := concludeLock(t, lock)
	require.Nil(t, c.Renews)
	require.Equal(t, verdict.NotOffered, c.Last().Verdict)
	require.Contains(t, c.Last().Story, "the judge saw no watchdog")
}

func TestHeartbeatOfAProgramIsNoWatchdog(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	for bug, want := range map[string]verdict.Verdict{"only has a heartbeat": verdict.Holds, "renews a companion key": verdict.Broken} {
		t.Run(bug, func(t *testing.T) {
			t.Parallel()
			lock := renewingProgram(t, "", bug)
			lock.Race = "long-work"
			c := concludeLock(t, lock)
			require.Contains(t, c.RealTime, "between two calls", "neither can be simulated")
			require.Equal(t, want == verdict.Broken, c.Renews != nil)
			require.Equal(t, want, c.Verdict, c.Last().Story)
			require.Equal(t, want == verdict.Broken, strings.Contains(adviceOf(c), "took PEXPIRE lock:{order}:info for a watchdog"))
		})
	}
}

func TestProgramWhoseKeyLacksTheNameIsNotJudged(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	for _, bug := range []string{"has a constant key", "has a hashed key"} {
		t.Run(bug, func(t *testing.T) {
			t.Parallel()
			c := concludeLock(t, renewingProgram(t, "", bug))
			require.Equal(t, verdict.NotJudged, c.Verdict)
			require.Contains(t, c.Reason, "must consist of constant text and the name")
			require.Contains(t, c.Reason, c.Key[:16])
		})
	}
}
