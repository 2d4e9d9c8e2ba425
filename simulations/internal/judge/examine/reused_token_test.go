package examine_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestProgramThatReusesItsToken(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	const lesson4 = "make stage4 SHOW=more"
	wait, try, unlock := races.WaitAgain.Name, races.TryAgain.Name, races.LateUnlock.Name
	for _, test := range []struct {
		race, settings, bug string
		remark, advice      string // both are empty if the lock passes
	}{
		{wait, "", examine.KeepsAbandonedToken, "A's first Lock timed out", lesson4},
		{wait, "OFFERS=lost", examine.KeepsAbandonedToken, "A's first Lock timed out", lesson4},
		{wait, "OFFERS=lost", examine.DropsAbandonedToken, "", ""},
		{wait, "OFFERS=lost", "", "", ""}, // it waits for its last reply

		{try, "", examine.KeepsAbandonedToken, "A's first TryLock failed", lesson4},
		{try, "OFFERS=lost", examine.KeepsAbandonedToken, "A's first TryLock failed", lesson4},
		{try, "OFFERS=lost", examine.DropsAbandonedToken, "", ""},

		{unlock, "", examine.KeepsFirstToken, "create it in the constructor", "This failure is rare"},
		{unlock, "OFFERS=lost", examine.KeepsFirstToken, "create it in the constructor", "This failure is rare"},
		{unlock, "OFFERS=lost", "", "", ""},
	} {
		t.Run(test.race+" "+test.settings+" "+test.bug, func(t *testing.T) {
			t.Parallel()
			lock := renewingProgram(t, test.settings, test.bug)
			lock.Race = test.race
			c := concludeLock(t, lock)
			want := verdict.Holds
			if test.remark != "" {
				want = verdict.Broken
			}
			c.Last().Run.Require(t, want, oracle.Exclusion)
			require.Equal(t, want, c.Verdict)
			if want == verdict.Holds {
				require.NotContains(t, adviceOf(c), lesson4)
				return
			}
			require.Equal(t, conclusion.TwoHolders, conclusion.ConsequenceOf(c.Last()))
			require.Contains(t, conclusion.Remark(c.Last()), test.remark, c.Last().Story)
			require.Contains(t, adviceOf(c), test.advice)
		})
	}
}

// The judge finds out in an earlier race that such a program needs a real server, but a replay has no earlier race.
func TestReplayOfAFixedSequenceThatTheEmbeddedRedisCannotRun(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	for race, want := range map[string]verdict.Verdict{races.LateUnlock.Name: verdict.Broken, races.FailedTry.Name: verdict.Holds} {
		t.Run(race, func(t *testing.T) {
			t.Parallel()
			lock := programWith(t, examine.LimitedPrefix+"header") // its token comes from the constructor
			lock.Race = race
			c := concludeLock(t, lock)
			require.Contains(t, c.RealTime, "the script header", c.Reason)
			c.Last().Run.Require(t, want, oracle.Exclusion)
		})
	}
}

// A replay must show the run of the judgement, so both choose the same clock.
func TestLateUnlockRunsInRealTimeOnlyIfItMust(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	for words, realTime := range map[string]bool{"blpop": false, "trusts its timer": true} {
		t.Run(words, func(t *testing.T) {
			t.Parallel()
			lock := programWith(t, examine.LimitedPrefix+words)
			lock.Length, lock.Bounds.Faults = 1, 0
			judged, _ := concludeLock(t, lock).Race(races.LateUnlock.Name)
			require.True(t, judged.HasVerdict(), judged.Reason)
			require.Equal(t, realTime, judged.OnServer)

			lock.Race = races.LateUnlock.Name
			replayed := concludeLock(t, lock).Last()
			require.Equal(t, realTime, replayed.OnServer)
			require.Equal(t, judged.Verdict, replayed.Verdict)
		})
	}
}
