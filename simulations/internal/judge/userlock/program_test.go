package userlock

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/external"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/commands"
)

// The test binary is also the judge of a program, and the program.
func TestMain(m *testing.M) {
	Main()
	if behaviour := os.Getenv("PROGRAM_BEHAVIOUR"); behaviour != "" {
		if words, limited := strings.CutPrefix(behaviour, limitedPrefix); limited {
			runLimitedProgram(words)
		} else if bug, renews := strings.CutPrefix(behaviour, renewingPrefix); renews {
			runRenewingProgram(bug)
		} else if behaviour == "old server" {
			runOldServer()
		} else {
			runProgram(behaviour)
		}
		return
	}
	_ = os.Unsetenv("REDIS_URL") // tests use only servers that they start
	os.Exit(m.Run())
}

func programWith(t *testing.T, behaviour string) Lock {
	path, err := os.Executable()
	require.NoError(t, err)
	command := "PROGRAM_BEHAVIOUR='" + behaviour + "' " + path
	if runtime.GOOS == "windows" {
		command = `set "PROGRAM_BEHAVIOUR=` + behaviour + `" && "` + path + `"`
	}
	return Lock{Program: command, Bounds: explorer.Bounds{Faults: 1}}
}

func TestProgramIsJudgedLikeGo(t *testing.T) {
	testlevel.Long(t)
	conclude := func(lock Lock) Conclusion {
		judged, err := lock.Run(t.Context(), root, nil)
		require.NoError(t, err)
		return judged.Conclude(lock)
	}
	program := conclude(programWith(t, "correct"))
	stage2 := conclude(Lock{Folder: "stage2_owner_token", Bounds: explorer.Bounds{Faults: 1}})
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
		c := judged.Conclude(lock)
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
		c := judged.Conclude(lock)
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
	c := judged.Conclude(lock)
	for _, f := range c.ServerRaces {
		if f.Reason == realredis.ErrSlow.Error() {
			skipIfSlow(t, realredis.ErrSlow)
		}
	}
	require.Equal(t, verdict.Broken, c.Verdict, c.Reason) // GET, compare, DEL
	for _, f := range c.Races {
		require.Equal(t, verdict.NotOffered, f.Verdict, f.Race)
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

// The races in real time use the lease of the lock, unless they would take too long.
func TestProgramWithFixedLease(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	lock := programWith(t, "fixed lease")
	s := &session{request: request{Lock: lock, RealTime: "it renews"}, t: t}
	s.useKind()
	defer s.kind.(*program).processes.Close()
	s.Race = "gc-pause"
	s.examine()
	require.Contains(t, s.results.Lease, "always 3s")
	step := s.replayStep()
	found := step.run(step.Finding)
	if found.Reason != realredis.ErrSlow.Error() {
		require.Equal(t, oracle.OwnerOnly, found.Invariant, found.Run) // GET, compare, DEL
	}

	s.subject.Lease = func(time.Duration) time.Duration { return 30 * time.Second }
	step = s.replayStep()
	found = step.run(step.Finding)
	require.Equal(t, verdict.NotJudged, found.Verdict)
	require.Equal(t, s.kind.(*program).whyTooSlow(), found.Reason)
	require.Contains(t, found.Reason, "of 30s")
	require.NotContains(t, found.Reason, "Redisson", "the lock is not in Java")
	s.Program = commands.Java("shop.Lock", ".")
	require.Contains(t, s.kind.(*program).whyTooSlow(), "Config.setLockWatchdogTimeout")
}

// If the runs cannot be reproduced, the judge tries again with new processes.
func TestProgramThatIsIrreproducibleAtFirst(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("STARTED", filepath.Join(t.TempDir(), "started"))
	lock := programWith(t, "irreproducible at first")
	s := &session{request: request{Lock: lock}, t: t}
	s.useKind()
	defer s.kind.(*program).processes.Close()
	bounds := explorer.Bounds{Check: []oracle.Invariant{oracle.NoOrphan}}
	require.Equal(t, verdict.NotJudged, s.exploreOnce(0, bounds).Verdict)
	found := s.exploreWithin(0, bounds)
	require.Equal(t, verdict.Holds, found.Verdict, found.Reason)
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
			c := judged.Conclude(lock)
			require.Equal(t, verdict.NotJudged, c.Verdict)
			require.Contains(t, c.Reason, reason)
			if behaviour == "hang" {
				require.Contains(t, c.Guidance[0], "the lock itself may be stuck")
			}
		})
	}
	lock := Lock{Program: "no-such-program --now", Dir: t.TempDir()}
	judged, err := lock.Run(t.Context(), root, nil)
	require.NoError(t, err)
	reason := judged.Conclude(lock).Reason
	require.Contains(t, reason, "the program has ended")
	require.Contains(t, reason, "no-such-program") // in the shell's own words
}
