package examine_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/external"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

func programWith(t *testing.T, behaviour string) userlock.Lock {
	return userlock.Lock{Program: examine.CommandFor(t, behaviour), Bounds: explorer.Bounds{Faults: 1}}
}

func TestProgramIsJudgedLikeGo(t *testing.T) {
	testlevel.Long(t)
	conclude := func(lock userlock.Lock) conclusion.Conclusion {
		judged, err := lock.Run(t.Context(), root, nil)
		require.NoError(t, err)
		return lock.Conclude(judged)
	}
	program := conclude(programWith(t, "correct"))
	stage2 := conclude(userlock.Lock{Folder: "stage2_owner_token", Bounds: explorer.Bounds{Faults: 1}})
	require.Equal(t, stage2.Broken, program.Broken, program.Reason)
	require.Equal(t, stage2.Violations[0].Replay(), program.Violations[0].Replay())
	require.Equal(t, stage2.Explorations[0].Schedules, program.Explorations[0].Schedules)
	for i, race := range stage2.Races {
		if race.Race == "one-process" { // a program has one lock object
			continue
		}
		require.Equal(t, race.Verdict, program.Races[i].Verdict, race.Race)
	}
}

// Each run begins with an empty server, but the program is older, and does not load its script again.
func TestProgramLoadsItsScriptOnce(t *testing.T) {
	testlevel.Long(t)
	for _, behaviour := range []string{"loads its script once", "loads its script at the first release"} {
		lock := programWith(t, behaviour)
		lock.Bounds = explorer.Bounds{}
		judged, err := lock.Run(t.Context(), root, nil)
		require.NoError(t, err)
		c := lock.Conclude(judged)
		require.Equal(t, verdict.Holds, c.Verdict, "%s: %s %s", behaviour, c.Reason, c.Broken)
	}
}

// A program sleeps in real time, so the races in which a process waits, or learns of a loss, run on a real server.
func TestProgramInRealTime(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t)
	lock := programWith(t, "complete")
	program := external.New(lock.Program, lock.Dir)
	defer program.Close()
	for _, race := range []string{"handoff", "holder-crash", "overrun", "partition", "stop-the-world", "gc-pause"} {
		scenario, err := simulations.FindScenario(race, simulations.Scenarios())
		require.NoError(t, err)
		report, err := realredis.Play(t, scenario, program.RealTime(), realredis.Lease(scenario),
			realredis.Redis{Connect: func() redis.UniversalClient { return server.Client() }})
		skipIfSlow(t, err)
		require.NoError(t, err)
		want := verdict.Holds
		if race == "gc-pause" { // GET, compare, DEL
			want = verdict.Broken
		}
		report.Require(t, want, scenario.About)
	}
}

func skipIfSlow(t *testing.T, err error) {
	if errors.Is(err, realredis.ErrSlow) {
		t.Skip(err)
	}
}

// Some locks cannot be simulated. Without a redis-server, they are not judged.
func TestProgramNeedsServer(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("REDIS_URL", "")
	t.Setenv("PATH", t.TempDir())
	for behaviour, names := range map[string]string{"renews": "GET between", "unsupported": "uses HPEXPIRE", "subscribes": "sends SUBSCRIBE"} {
		lock := programWith(t, behaviour)
		judged, err := lock.Run(t.Context(), root, nil)
		require.NoError(t, err)
		c := lock.Conclude(judged)
		require.Equal(t, verdict.NotJudged, c.Verdict, "%s: %s %s", behaviour, c.Crash, c.Printed)
		require.Regexp(t, names+".* redis-server.* REDIS_URL$", c.Reason)
	}
}

func TestProgramThatRenews(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("REDIS_URL", "")
	realredis.Start(t) // skips the test if it is not installed
	lock := programWith(t, "renews")
	judged, err := lock.Run(t.Context(), root, nil)
	require.NoError(t, err)
	c := lock.Conclude(judged)
	for _, f := range c.ServerRaces {
		if f.Reason == realredis.ErrSlow.Error() {
			skipIfSlow(t, realredis.ErrSlow)
		}
	}
	require.Equal(t, verdict.Broken, c.Verdict, c.Reason) // GET, compare, DEL
	for _, f := range c.Races {
		require.Equal(t, verdict.NotOffered, f.Verdict, f.Race)
		ranInRealTime := slices.ContainsFunc(c.ServerRaces, func(other findings.Finding) bool { return other.Race == f.Race })
		require.Equal(t, ranInRealTime, f.Cause == cause.RunsInRealTime, "%s: %s", f.Race, f.Reason)
		require.NotRegexp(t, `Context\(|Lock\(`, f.Reason, "a program has no Go methods")
	}
	verdicts := map[string]verdict.Verdict{}
	for _, f := range c.ServerRaces {
		verdicts[f.Race] = f.Verdict
	}
	require.Equal(t, verdict.Holds, verdicts["overrun"])
	require.Equal(t, verdict.Broken, verdicts["gc-pause"])
	require.Equal(t, verdict.Broken, verdicts["renewal-pause"]) // GET, compare, PEXPIRE
	require.Equal(t, verdict.Holds, verdicts["renewal-crash"])
	require.Equal(t, verdict.Holds, verdicts["after-unlock"])
}

// A program that cannot be judged is explained in one sentence, with what it has printed.
func TestProgramThatCannotBeJudged(t *testing.T) {
	for behaviour, reason := range map[string]string{
		"exit":                "the program has ended (exit status 3); its last output: this is a log",
		"hang":                `the program has not answered "try" for 10s; its last output: this is a log`,
		"nonsense":            `the program answers "try" with "perhaps" instead of true or false`,
		"unable":              "the program cannot create a lock: there is no driver",
		"two results":         "the program returns a result without a call",
		"waits in try":        `the program waits in "try", which must return false at once`,
		"uses another server": "the program sent nothing to REDIS_URL: connection refused",
		"needs no server":     "the program sent nothing to REDIS_URL",
		"subscribes in vain":  "no process can acquire the lock, although it is free: there is no driver", // in real time
	} {
		t.Run(behaviour, func(t *testing.T) {
			t.Parallel()
			switch behaviour {
			case "hang", "waits in try":
				testlevel.Long(t) // waits for 10s of real time
			case "subscribes in vain":
				realredis.Start(t) // skips the test if it is not installed
			}
			lock := programWith(t, behaviour)
			judged, err := lock.Run(t.Context(), root, nil)
			require.NoError(t, err)
			c := lock.Conclude(judged)
			require.Equal(t, verdict.NotJudged, c.Verdict)
			require.Contains(t, c.Reason, reason)
			if behaviour == "hang" {
				require.Contains(t, c.Guidance[0], "the lock itself may be stuck")
			}
		})
	}
	lock := userlock.Lock{Program: "no-such-program --now", Dir: t.TempDir()}
	judged, err := lock.Run(t.Context(), root, nil)
	require.NoError(t, err)
	reason := lock.Conclude(judged).Reason
	require.Contains(t, reason, "the program has ended")
	require.Contains(t, reason, "no-such-program") // in the shell's own words
}

func TestAProgramsUnsentScriptIsNamed(t *testing.T) {
	testlevel.Long(t)
	for behaviour, unsent := range map[string]bool{"never loads its script": true, "loads its script at the first release": false} {
		lock := programWith(t, behaviour)
		lock.Race = "misdelete"
		c := concludeLock(t, lock)
		require.Equal(t, unsent, strings.Contains(strings.Join(c.Guidance, " "), "NOSCRIPT"), behaviour)
		require.Empty(t, conclusion.Remark(c.Last()), behaviour)
	}
}

func TestProgramThatGoesAheadIfPingFailsIsBroken(t *testing.T) {
	testlevel.Long(t)
	lock := programWith(t, "goes ahead if PING fails")
	lock.Schedule = "Seq:b1.try,a1.try-lost"
	c := concludeLock(t, lock)
	require.Equal(t, verdict.Broken, c.Verdict, c.Reason)
	require.Equal(t, conclusion.TwoHolders, conclusion.ConsequenceOf(c.Violations[0]))
}

func TestProgramThatRetriesAfterPingRecoversFromALostReply(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	lock := programWith(t, examine.LimitedPrefix+"blpop; retries after PING")
	lock.Race = "lost-reply"
	c := concludeLock(t, lock)
	require.Equal(t, verdict.Holds, c.Last().Verdict, c.Reason+c.Last().Story)
}

func TestProgressWarnsOfATryThatSleeps(t *testing.T) {
	testlevel.Long(t)
	for behaviour, warning := range map[string]string{"sleeps after a refusal": `sleeps for about 0\.[67].*an hour.*retries`, "correct": "^$"} {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		message := ""
		_, _ = programWith(t, behaviour).Run(ctx, root, func(f findings.Finding) {
			if f.Cause == cause.SlowProgram {
				message = f.Title()
			} else if f.Race != "" || f.Bounds != nil { // the warning comes before the first step
				cancel()
			}
		})
		require.Regexp(t, warning, message, behaviour)
	}
}
