package external_test

import (
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/external"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/maven"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/commands"
)

// The test binary is also the judge.
func TestMain(m *testing.M) {
	examine.Main()
	_ = os.Unsetenv("REDIS_URL") // tests use only servers that they start
	os.Exit(m.Run())
}

// judge does what make judge does, and returns the verdict of each race. Our own adapters must not get a warning.
func judge(t *testing.T, lock userlock.Lock) (c conclusion.Conclusion, races map[string]verdict.Verdict) {
	root, err := filepath.Abs("../../../..")
	require.NoError(t, err)
	judged, err := lock.Run(t.Context(), root, func(f findings.Finding) {
		assert.NotEqual(t, cause.SlowProgram, f.Cause, f.Step)
	})
	require.NoError(t, err)
	require.Empty(t, judged.Reason+judged.Crash)
	races = map[string]verdict.Verdict{}
	for _, f := range judged.Findings {
		if f.Reason == realredis.ErrSlow.Error() {
			t.Skip(f.Reason)
		}
		require.NotEqual(t, verdict.NotJudged, f.Verdict, "%s: %s", f.Step, f.Reason)
		races[f.Race] = f.Verdict
	}
	return lock.Conclude(judged), races
}

func javaLock(t *testing.T, class string) userlock.Lock {
	return userlock.Lock{Program: commands.Java("adapters."+class, buildAdapters(t))}
}

func buildAdapters(t *testing.T) (classPath string) {
	maven.Adapters.Require(t, "../../../..")
	return maven.Adapters.ClassPath(".") // the judge starts the program in the root
}

func TestAdaptersThroughTheJudge(t *testing.T) {
	for language, lock := range map[string]func(*testing.T) userlock.Lock{
		"Python": func(t *testing.T) userlock.Lock {
			return userlock.Lock{Program: "UNLOCK=script python3 adapter.py", Dir: external.PythonFolder(t, "testdata/lock.py")}
		},
		"JavaScript": func(t *testing.T) userlock.Lock {
			return userlock.Lock{Program: "UNLOCK=script node adapter.mjs", Dir: external.NodeFolder(t, "testdata/lock.mjs")}
		},
		"Java": func(t *testing.T) userlock.Lock { return javaLock(t, "JedisLock") },
	} {
		t.Run(language, func(t *testing.T) {
			c, races := judge(t, lock(t))
			require.Equal(t, verdict.Holds, c.Verdict, "%s %s", c.Reason, c.Broken)
			require.Contains(t, races, "resent", "the program must survive a broken connection")
		})
	}
}

// The lock compares GET's reply with its token, so it releases only if the client's replies have the type that it expects.
func TestPythonLockGetsTheProjectsOptions(t *testing.T) {
	const withDefaults = `client = redis.Redis.from_url(os.environ["REDIS_URL"])`
	const decoding = `client = redis.Redis.from_url(os.environ["REDIS_URL"], decode_responses=True)`
	for name, adapter := range map[string]struct{ old, new, replies string }{
		"defaults":               {withDefaults, withDefaults, "bytes"},
		"decode_responses":       {withDefaults, decoding, "str"},
		"older, with one client": {"Lock(client,", "Lock(lab,", "str"},
	} {
		for expects, token := range map[string]string{"bytes": "str(self.token).encode()", "str": "self.token"} {
			t.Run(name+"/lock expects "+expects, func(t *testing.T) {
				folder := external.PythonFolder(t, "testdata/lock.py")
				replaceIn(t, filepath.Join(folder, "adapter.py"), adapter.old, adapter.new)
				replaceIn(t, filepath.Join(folder, "lock.py"), "str(self.token).encode()", token)
				program := external.New("UNLOCK=compare python3 adapter.py", folder)
				defer program.Close()
				embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
					lock := program.Subject().New(connect(), "order")
					require.True(t, contract.Takes(t, lock, time.Second))
					require.NoError(t, lock.Unlock(t.Context()))
					released := connect().Exists(t.Context(), "lock:{order}").Val() == 0
					require.Equal(t, expects == adapter.replies, released)
				})
			})
		}
	}
}

func replaceIn(t *testing.T, file, old, new string) {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Contains(t, string(text), old)
	require.NoError(t, os.WriteFile(file, []byte(strings.Replace(string(text), old, new, 1)), 0o600))
}

// choosing-a-lock.md describes this failure.
func TestRedissonWithItsWatchdogFailsLateUnlock(t *testing.T) {
	testlevel.Long(t)
	realredis.Start(t) // skips the test if it is not installed
	lock := javaLock(t, "RedissonWatchdogLock")
	lock.Race = "late-unlock"
	c, races := judge(t, lock)
	require.Equal(t, verdict.Broken, races[lock.Race])
	require.Equal(t, conclusion.TwoHolders, conclusion.ConsequenceOf(c.Last()))
}

// These judgements mostly wait, so they run at once, whatever the flag -parallel allows. Java gets only one race: the
// tests of package peers play the others.
func TestAdaptersWithWatchdogThroughTheJudge(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	realredis.Start(t) // skips the test if it is not installed
	var all sync.WaitGroup
	for language, lock := range map[string]func(*testing.T) userlock.Lock{
		"Python": func(t *testing.T) userlock.Lock {
			return userlock.Lock{Program: "python3 adapter.py", Dir: external.PythonFolder(t, "testdata/watchdog/lock.py")}
		},
		"JavaScript": func(t *testing.T) userlock.Lock {
			return userlock.Lock{Program: "node adapter.mjs", Dir: external.NodeFolder(t, "testdata/watchdog/lock.mjs")}
		},
		"Java": func(t *testing.T) userlock.Lock {
			lock := javaLock(t, "RedissonWatchdogLock")
			lock.Race = "renewal-crash"
			return lock
		},
	} {
		all.Go(func() {
			if language == "Java" { // more JVMs would make the machine too slow for real time
				return
			}
			t.Run(language+" after a failed Unlock", func(t *testing.T) {
				lock := lock(t)
				lock.Race = "failed-unlock"
				_, races := judge(t, lock)
				require.Equal(t, verdict.Holds, races[lock.Race])
			})
		})
		all.Go(func() {
			t.Run(language, func(t *testing.T) {
				lock := lock(t)
				c, races := judge(t, lock)
				require.Equal(t, verdict.Holds, races["renewal-crash"])
				if lock.Race == "" {
					require.Equal(t, verdict.Holds, c.Verdict, "%s %s", c.Reason, c.Broken)
					require.Equal(t, verdict.Holds, races["long-work"])
				}
			})
		})
	}
	all.Wait()
}
