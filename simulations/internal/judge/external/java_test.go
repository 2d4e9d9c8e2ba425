package external

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/judge/intercept"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/maven"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/locks"
)

// buildAdapters builds the adapters in the folder java, and returns where Java finds them.
func buildAdapters(t *testing.T) (classPath string) { return maven.Adapters.Require(t, "../../../..") }

// A lock in Java has the same schedules and states as in Go, with each client.
func TestJavaIsExploredLikeGo(t *testing.T) {
	classPath := buildAdapters(t)
	for adapter, stage := range map[string]int{"JedisDelete": 1, "JedisCompare": 2, "JedisLock": 3, "SpringLock": 3} {
		t.Run(adapter, func(t *testing.T) {
			p := New(commands.Java("adapters."+adapter, classPath), ".")
			defer p.Close()
			requireLikeStage(t, p, stage-1, explorer.Bounds{})
		})
	}
}

func TestJavaAdapterWithAllMethods(t *testing.T) {
	requireTool(t, "a JDK", "javac", "-version")
	classes := t.TempDir()
	output, err := exec.Command("javac", "-d", classes, "testdata/CompleteLock.java").CombinedOutput()
	require.NoError(t, err, "%s", output)
	p := New(commands.Java("CompleteLock", classes), ".")
	defer p.Close()
	lock := p.RealTime().New(nil, "order").(interface {
		locks.Locker
		locks.Waiter
		locks.Fencer
		locks.LossNotifier
	})
	acquired, err := lock.TryLock(t.Context(), time.Second)
	require.NoError(t, err)
	require.True(t, acquired)
	require.EqualValues(t, 1000, lock.FencingToken())
	<-lock.Context().Done()
	limited, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	require.NoError(t, lock.Lock(limited, time.Second))
	require.Greater(t, lock.FencingToken(), int64(50_000))
	require.ErrorIs(t, lock.Lock(limited, time.Hour), context.DeadlineExceeded)
	require.ErrorContains(t, lock.Unlock(t.Context()), "not held")
}

// Java only says which class is missing.
func TestMissingClassPathIsNamed(t *testing.T) {
	requireTool(t, "a JDK", "javac", "-version")
	classes := t.TempDir()
	source := filepath.Join(classes, "Adapter.java")
	require.NoError(t, os.WriteFile(source, []byte(`class Adapter {
		Adapter(String host, int port, String name) { new Client(); }
		public boolean tryLock(long ttl) { return true; }
		public void unlock() {}
	}
	class Client {}`), 0o600))
	output, err := exec.Command("javac", "-d", classes, source).CombinedOutput()
	require.NoError(t, err, "%s", output)
	require.NoError(t, os.Remove(filepath.Join(classes, "Client.class")))
	i18n.Use("zh") // the text must reach Java and come back in any locale
	defer i18n.Use("")
	t.Setenv("LC_ALL", "C")
	missing := i18n.Sprintf("%s; these paths in JAVA_CP do not exist: %s", "", "nowhere/*, no.jar")
	path := strings.Join([]string{classes, "nowhere/*", "no.jar", classes + "/*"}, string(filepath.ListSeparator))

	noClass := New(commands.Java("shop.Adapter", path), ".")
	defer noClass.Close()
	p := noClass.acquire(0)
	require.Contains(t, (<-p.failed).Reason, "exit status 1")
	require.Equal(t, "java.lang.ClassNotFoundException: shop.Adapter"+missing, p.lastOutput())

	noClient := New(commands.Java("Adapter", path), ".")
	defer noClient.Close()
	p = noClient.acquire(0)
	p.begin("new order")
	require.Equal(t, "error java.lang.NoClassDefFoundError: Client"+missing, <-p.results)
}

func TestRedissonLock(t *testing.T) {
	p := New(commands.Java("adapters.RedissonLock", buildAdapters(t)), ".")
	defer p.Close()
	report := explorer.Explore(t, p.Subject(), explorer.Bounds{})
	require.Equal(t, verdict.Holds, report.Verdict, "%s", report)
}

// Redisson's owner is the thread, and not the acquisition. choosing-a-lock.md says what follows from that.
func TestLateUnlockOfRedissonReleasesTheNextAcquisition(t *testing.T) {
	p := New(commands.Java("adapters.RedissonLock", buildAdapters(t)), ".")
	defer p.Close()
	bounds := sequences.Bounds{Length: 4, Faults: 1, OwnClock: true}
	for sequence, want := range map[string]verdict.Verdict{
		"Seq:a1.try,wait,a1.unlock-late,a1.try": verdict.Broken,
		"Seq:a1.try,a1.unlock-late,a1.try":      verdict.Holds, // the old key still exists, so the release only lowers its count
	} {
		report, err := sequences.Replay(t, p.Subject(), bounds, sequence)
		require.NoError(t, err)
		require.Equal(t, want, report.Verdict, "%s", report)
	}
}

// useCompiler replaces javac by a shell script.
func useCompiler(t *testing.T, script string) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell")
	}
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "javac"), []byte("#!/bin/sh\n"+script), 0o700))
	t.Setenv("PATH", folder+string(filepath.ListSeparator)+os.Getenv("PATH"))
}

// The judge ends if it makes no progress for some seconds. A slow compiler must not cause that.
func TestSlowCompilerIsProgress(t *testing.T) {
	testlevel.Long(t)
	useCompiler(t, "sleep 1; echo no; exit 1")
	before := intercept.Heart.Load()
	program := New(commands.Java("Lock", "."), ".")
	defer program.Close()
	p := program.startProcess()
	defer p.kill()
	require.Equal(t, failure("javac: exit status 1: no"), <-p.failed)
	require.GreaterOrEqual(t, intercept.Heart.Load()-before, int64(2))
}

func TestCompilerThatHangs(t *testing.T) {
	useCompiler(t, "sleep 60")
	_, err := compileRunner(100 * time.Millisecond)
	require.EqualError(t, err, "javac has not finished within 100ms")
}

func TestRunnerIsCompiledOnce(t *testing.T) {
	useCompiler(t, `while [ "$1" != -d ]; do shift; done; echo $$ > "$2/LabRunner.class"`)
	class := func() []byte {
		folder, err := compileRunner(time.Minute)
		require.NoError(t, err)
		defer os.RemoveAll(folder)
		processID, err := os.ReadFile(filepath.Join(folder, "LabRunner.class"))
		require.NoError(t, err)
		return processID
	}
	require.Equal(t, class(), class())
}
