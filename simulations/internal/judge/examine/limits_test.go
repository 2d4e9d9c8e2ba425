package examine_test

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

const (
	root     = "../../../.."
	noExpiry = -1
)

func concludeLock(t *testing.T, lock userlock.Lock) conclusion.Conclusion {
	t.Helper()
	judged, err := lock.Run(t.Context(), root, nil)
	require.NoError(t, err)
	c := lock.Conclude(judged)
	for _, f := range c.ServerRaces {
		if f.Reason == realredis.ErrSlow.Error() {
			t.Skip(f.Reason)
		}
	}
	return c
}

func TestProgressSaysWhyAProgramIsRestarted(t *testing.T) {
	testlevel.Long(t)
	for words, want := range map[string]int{
		"": 0, "plain delete": 0, "chooses a command at random": 0, "refuses with an error": 1, "remembers the holder": 1,
	} {
		t.Run(words, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			warnings := 0
			_, err := programWith(t, examine.LimitedPrefix+words).Run(ctx, root, func(f findings.Finding) {
				if f.Cause == cause.SlowProgram {
					warnings++
					assert.Regexp(t, `restarts it.*"try" returns false.*"new" clears`, f.Title())
					time.AfterFunc(time.Second, cancel) // the rest takes minutes
				}
			})
			require.Equal(t, want, warnings)
			require.True(t, err == nil || want > 0, err)
		})
	}
}

func TestStateOfEarlierRunsDecidesNothing(t *testing.T) {
	testlevel.Long(t)
	withFault := explorer.Bounds{Faults: 1, Expiries: noExpiry}
	for _, test := range []struct {
		states []string
		bug    string
		bounds explorer.Bounds
	}{
		{[]string{"breaker", "plain delete after failures"}, "", withFault},
		{[]string{"breaker"}, "plain delete", withFault},
		{[]string{"destructor", "remembers the holder", "wears out"}, "", explorer.Bounds{}},
		{[]string{"destructor", "wears out"}, "plain delete", explorer.Bounds{}},
		{[]string{"gives up after a command"}, "", explorer.Bounds{Expiries: noExpiry}},
	} {
		conclude := func(t *testing.T, words string) conclusion.Conclusion {
			lock := programWith(t, examine.LimitedPrefix+"new tokens; "+words)
			lock.Bounds = test.bounds
			return concludeLock(t, lock)
		}
		stateless := conclude(t, test.bug)
		for _, state := range test.states {
			t.Run(state+"; "+test.bug, func(t *testing.T) {
				t.Parallel()
				c := conclude(t, state+"; "+test.bug)
				require.Empty(t, c.Reason)
				require.Equal(t, test.bug == "", c.Verdict == verdict.Holds)
				require.Equal(t, stateless.Broken, c.Broken)
				for i, race := range c.Races {
					require.Equal(t, stateless.Races[i].Verdict == verdict.NotJudged, race.Verdict == verdict.NotJudged, race.Race)
				}
				require.Equal(t, lastExploration(stateless).Schedules, lastExploration(c).Schedules)
			})
		}
	}
}

// One race stands for all, because they take a while in real time.
func TestProgramBeyondTheSimulation(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	for _, test := range []struct{ words, bug, race, because string }{
		{"header", "plain delete", "misdelete", "the script header"},
		{"absolute expiry", "plain delete", "misdelete", "its own clock"},
		{"checks the drift", "plain delete", "misdelete", "its own clock"},
		{"blpop", "ignores the lease", "holder-crash", ""},
	} {
		for words, want := range map[string]verdict.Verdict{test.words: verdict.Holds, test.words + "; " + test.bug: verdict.Broken} {
			t.Run(words, func(t *testing.T) {
				t.Parallel()
				lock := programWith(t, examine.LimitedPrefix+words)
				lock.Race = test.race
				c := concludeLock(t, lock)
				require.Equal(t, want, c.Last().Verdict, "%s\n%s", c.Reason, c.Last().Story)
				require.True(t, c.Last().OnServer)
				require.Contains(t, c.RealTime, test.because)
			})
		}
	}
}

func TestTimestampsThatDecideNothingAreSimulated(t *testing.T) {
	testlevel.Long(t)
	conclude := func(words string) conclusion.Conclusion {
		lock := programWith(t, examine.LimitedPrefix+"new tokens; "+words)
		lock.Bounds = explorer.Bounds{}
		return concludeLock(t, lock)
	}
	for _, words := range []string{"nanoseconds as token", "times in token", "time in another key"} {
		c := conclude(words)
		require.Empty(t, c.RealTime, words)
		require.Equal(t, verdict.Holds, c.Verdict, "%s: %s", words, c.Reason)
		require.Equal(t, verdict.Holds, lastExploration(c).Verdict, words)
	}
}

func TestTimestampThatAffectsTheLockIsNamed(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("PATH", t.TempDir()) // without a redis-server, the races take no time
	for _, words := range []string{"seconds as token", "removes an old lock", "times in token; absolute expiry"} {
		c := concludeLock(t, programWith(t, examine.LimitedPrefix+words))
		require.Regexp(t, `"\d{10,13}" in SET`, c.RealTime, words)
	}
}

func TestProgramWithLeaseInValueIsNotJudged(t *testing.T) {
	testlevel.Long(t)
	c := concludeLock(t, programWith(t, examine.LimitedPrefix+"lease in the value"))
	require.Equal(t, verdict.NotJudged, c.Verdict)
	require.Contains(t, c.Reason, "its own clock")
}

func TestTryThatNeverReturns(t *testing.T) {
	testlevel.Long(t)
	require.Contains(t, concludeLock(t, programWith(t, examine.LimitedPrefix+"never returns")).Reason, `has not returned from "try"`)
	c := concludeLock(t, lockInGo(t, `for { l.c.Get(ctx, l.key); time.Sleep(time.Second) }`, "return nil"))
	require.NotEqual(t, verdict.Holds, c.Verdict)
	require.Contains(t, c.Crash+c.Reason+c.Last().Story, "TryLock")
}

// lockInGo returns a lock with these bodies of TryLock and Unlock.
func lockInGo(t *testing.T, try, unlock string) userlock.Lock {
	source := `package lock
import ("context"; "crypto/rand"; "errors"; "log"; "strings"; "time"; "github.com/redis/go-redis/v9")
var _, _, _ = log.Fatal, errors.New, strings.Repeat
type Lock struct { c redis.UniversalClient; key, token string }
func New(c redis.UniversalClient, name string) *Lock { return &Lock{c, "lock:{" + name + "}", rand.Text()} }
func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) { ` + try + ` }
func (l *Lock) Unlock(ctx context.Context) error { ` + unlock + ` }`
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "lock.go"), []byte(source), 0o600))
	return userlock.Lock{Folder: folder}
}

const setNX = "return l.c.SetNX(ctx, l.key, l.token, ttl).Result()"

func TestMissingFeatureIsNotTheFaultOfALockInGo(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	release := `err := l.c.Eval(ctx, "cmsgpack.pack(1) ` + examine.ReleaseScript + `", []string{l.key}, l.token).Err(); `
	for _, reaction := range []string{"return err", "if err != nil { panic(err) }; return nil", "if err != nil { log.Fatal(err) }; return nil"} {
		c := concludeLock(t, lockInGo(t, setNX, release+reaction))
		require.Equal(t, verdict.NotJudged, c.Verdict, reaction)
		require.Equal(t, verdict.OfMissingFeature("cmsgpack").Reason, c.Reason)
	}
	misspelled := strings.Replace(release, "cmsgpack", "msgpack", 1)
	require.Equal(t, verdict.Broken, concludeLock(t, lockInGo(t, setNX, misspelled+"return err")).Verdict)
}

// A real server usually replaces a simulation that can't run the lock, but its races need the hooks too.
func TestLockThatBypassesTheHooksIsNotJudged(t *testing.T) {
	testlevel.Long(t)
	const release = `return l.c.(*redis.Client).WithTimeout(time.Second).Del(ctx, l.key).Err()`
	lock := lockInGo(t, setNX, release)
	requireRefusal := func(t *testing.T) {
		c := concludeLock(t, lock)
		require.Equal(t, verdict.NotJudged, c.Verdict)
		require.Regexp(t, `lock\.go:7, .*WithTimeout.*lab_adapter\.go`, c.Reason)
		require.Empty(t, c.ServerRaces)
	}
	t.Run("simulated", requireRefusal)
	t.Run("with a server", func(t *testing.T) {
		t.Setenv("REDIS_URL", "redis://"+realredis.Start(t).Addr())
		requireRefusal(t)
	})
}

func TestTextOfALockIsPrintable(t *testing.T) {
	testlevel.Long(t)
	const text = `"\x1b[2J\aholds" + strings.Repeat(" noise\x1b[0m", 5000)`
	for name, lock := range map[string]userlock.Lock{
		"program":       programWith(t, examine.LimitedPrefix+"shouts"),
		"error and key": lockInGo(t, "l.key += "+text+"; "+setNX, "return errors.New("+text+")"),
		"panic":         lockInGo(t, "panic("+text+")", "return nil"),
		"compiler":      lockInGo(t, "var n int = `\x1b[2J"+strings.Repeat("noise", 5000)+"`", "return nil"),
	} {
		c := concludeLock(t, lock)
		encoded, err := json.Marshal(c)
		require.NoError(t, err)
		all := string(encoded)
		for _, f := range c.Findings {
			all += f.Story
		}
		require.Contains(t, all, `x1b[2J`, name)
		for _, escape := range []string{"\x1b", "\a", `\u001b`, `\u0007`} {
			require.False(t, strings.Contains(all, escape), "%s: %q", name, escape)
		}
		for line := range strings.SplitSeq(strings.NewReplacer(`"`, "\n", `\n`, "\n").Replace(all), "\n") {
			require.Less(t, len(line), 2000, name)
		}
	}
}

// The lab's commands reject these requests. Here they reach the child, where they cause a t.Fatal.
func TestFatalOfTheLabIsNoExitOfTheLock(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	for _, lock := range []userlock.Lock{{Folder: "stage3_lua"}, programWith(t, examine.LimitedPrefix+"new tokens")} {
		inRace, inExploration := lock, lock
		inRace.Race, inExploration.Bounds.Actors = "no-such-race", 99
		for message, lock := range map[string]userlock.Lock{"no-such-race": inRace, "use 1 to": inExploration} {
			c := concludeLock(t, lock)
			require.Equal(t, verdict.NotJudged, c.Verdict, c.Crash)
			require.Equal(t, cause.JudgeFailed, c.Cause, c.Reason)
			require.Contains(t, c.Reason, message)
		}
	}
}

func adviceOf(c conclusion.Conclusion) string { return strings.Join(c.Guidance, "\n") }

func lastExploration(c conclusion.Conclusion) findings.Finding {
	return c.Explorations[len(c.Explorations)-1]
}
