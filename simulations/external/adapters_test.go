package external_test

import (
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/external"
	"redislocklab/simulations/internal/maven"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// The test binary is also the judge.
func TestMain(m *testing.M) {
	userlock.Main()
	_ = os.Unsetenv("REDIS_URL") // tests use only servers that they start
	os.Exit(m.Run())
}

// judge does what make judge does, and returns the verdict of each race.
func judge(t *testing.T, lock userlock.Lock) (c userlock.Conclusion, races map[string]verdict.Verdict) {
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	judged, err := lock.Run(t.Context(), root, nil)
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
	return judged.Conclude(lock), races
}

func javaLock(t *testing.T, class string) userlock.Lock {
	return userlock.Lock{Program: commands.Java("adapters."+class, buildAdapters(t))}
}

func buildAdapters(t *testing.T) (classPath string) {
	maven.Adapters.Require(t, "../..")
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
