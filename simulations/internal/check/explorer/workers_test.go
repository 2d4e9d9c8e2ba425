package explorer

import (
	"os"
	"os/exec"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// searches are the functions that start workers.
var searches = map[string]func(*testing.T, locks.Subject) verdict.Report{
	"Explore": func(t *testing.T, s locks.Subject) verdict.Report { return Explore(t, s, Bounds{}) },
	"Sample": func(t *testing.T, s locks.Subject) verdict.Report {
		return Sample(t, s, Bounds{}, func(runs int) bool { return runs < 1000 }).Report
	},
}

// searchVariable names the search that a child process runs.
const searchVariable = "EXPLORER_TEST_SEARCH"

// inChild runs the tests that match a filter in another process.
func inChild(t *testing.T, filter, search string) (output string, err error) {
	child := exec.CommandContext(t.Context(), os.Args[0], "-test.v", "-test.timeout=1m", "-test.run="+filter)
	child.Env = append(os.Environ(), searchVariable+"="+search)
	printed, err := child.CombinedOutput()
	return string(printed), err
}

// withCallInWorker returns stage 2, with a call of f in one of the first runs after the preflight checks.
func withCallInWorker(t *testing.T, f func()) locks.Subject {
	stage := simulations.Stages()[1]
	var created atomic.Int64
	var first int64
	hooked := stage
	hooked.New = func(client redis.UniversalClient, name string) locks.Locker {
		if created.Add(1) == first {
			f()
		}
		return stage.New(client, name)
	}
	preflight.Check(t, hooked)
	first = created.Swap(0) + 5 // a search also creates a few locks to see which methods they have
	return hooked
}

func TestWorkersRunUnderASubtestFilter(t *testing.T) {
	if search := searches[os.Getenv(searchVariable)]; search != nil {
		report := search(t, simulations.Stages()[1])
		t.Run("selected", func(t *testing.T) { require.Equal(t, verdict.Broken, report.Verdict) })
		return
	}
	for name := range searches {
		output, err := inChild(t, t.Name()+"/selected", name)
		require.NoError(t, err, "%s: %s", name, output)
		require.Contains(t, output, "--- PASS: "+t.Name()+"/selected")
	}
}

func TestWorkerThatFailsEndsTheTest(t *testing.T) {
	if search := searches[os.Getenv(searchVariable)]; search != nil {
		search(t, withCallInWorker(t, func() { t.Fatal("a run has failed") }))
		t.Log("the search has returned")
		return
	}
	for name := range searches {
		output, err := inChild(t, t.Name(), name)
		require.Error(t, err, "%s: %s", name, output)
		require.Contains(t, output, "a run has failed")
		require.NotRegexp(t, "the search has returned|panic:|DATA RACE", output)
	}
}

// The second exploration begins during the first, and ends after it.
func TestOverlappingExplorationsRestoreTheMemoryLimit(t *testing.T) {
	before := debug.SetMemoryLimit(-1)
	firstBegan, secondBegan, firstEnded := make(chan struct{}), make(chan struct{}), make(chan struct{})
	first := withCallInWorker(t, func() { close(firstBegan); <-secondBegan })
	second := withCallInWorker(t, func() { close(secondBegan); <-firstEnded })
	var group sync.WaitGroup
	group.Go(func() {
		defer close(firstEnded)
		t.Run("first", func(t *testing.T) { Explore(t, first, Bounds{}) })
	})
	<-firstBegan
	Explore(t, second, Bounds{})
	group.Wait()
	require.Equal(t, before, debug.SetMemoryLimit(-1))
}
