package explorer

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
)

// With the transition cache, an exploration must find the same graph, state by state, as when it
// executes every transition.
func TestTransitionCachePredictsTheSameGraph(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2)) // with concurrent workers, wherever it runs
	subjects := simulations.Stages()[2:testlevel.Choose(3, 4)]
	if testlevel.IsLong() {
		for n := range 5 {
			subjects = append(subjects, toy.Random(n))
		}
	}
	runs, cachedRuns := 0, 0
	for _, subject := range subjects {
		for _, bounds := range []Bounds{{}, {Actors: 3, Expiries: -1}, {Expiries: -1, Faults: 1}} {
			explore := func(cacheTransitions bool) *explorer {
				o := reduced
				o.cacheTransitions, o.findAll = cacheTransitions, true
				bounds.Check = []oracle.Invariant{noPromise}
				e := newExplorer(t, subject, bounds, o)
				e.explore(t, func(soFar verdict.Report) bool { return soFar.States < 1000 })
				return e
			}
			executed := explore(false)
			if !executed.graph.Complete() {
				continue // too many states
			}
			cached := explore(true)
			require.True(t, cached.cacheTransitions, "a prediction was wrong, and the cache was switched off")
			require.Equal(t, executed.graph.CountSchedules(), cached.graph.CountSchedules())
			require.ElementsMatch(t, slices.Collect(executed.graph.Keys()), slices.Collect(cached.graph.Keys()))
			runs, cachedRuns = runs+executed.runs, cachedRuns+cached.runs
		}
	}
	require.Less(t, cachedRuns, runs)
}

// The message of a release wakes another process, so that transition must not be reused.
func TestOnlyTransitionsWithoutMessagesAreLocal(t *testing.T) {
	stage := simulations.Stages()[3]
	lock := preflight.Check(t, stage)
	for schedule, local := range map[string]bool{"A": true, "AB": true, "AAA": true, "ABBAA": false} {
		require.Nil(t, embedded.Run(t, stage, 2, nil, func(w *world.World) {
			x := newExecution(w, lock, Bounds{}.withDefaultCounts())
			require.True(t, x.follow(schedule))
			require.Equal(t, local, x.local, schedule)
		}))
	}
}

// A process can react to a message long after it has arrived, so the message is part of its history.
func TestHistoryIncludesMessages(t *testing.T) {
	stage := simulations.Stages()[3]
	lock := preflight.Check(t, stage)
	require.Nil(t, embedded.Run(t, stage, 3, nil, func(w *world.World) {
		x := newExecution(w, lock, Bounds{Actors: 3}.withDefaultCounts())
		require.True(t, x.follow("ABBCCAA")) // A releases the lock and wakes B, the first waiter
		history := x.State(true).Known
		require.Contains(t, history[1], "message")
		require.NotContains(t, history[2], "message")
	}))
}

// If one of these parts is missing, TestTransitionCachePredictsTheSameGraph must fail.
func TestTransitionCacheNeedsEachPart(t *testing.T) {
	testlevel.Long(t)
	for name, m := range map[string]struct{ old, new string }{
		"no prediction where time passes": {"x.any(blocked) &&", "false &&"},
		"shared state":                    {"text := s.appendShared(append(make([]byte, 0, maxKeyText), step...))", "text := []byte(step)"},
		"history of the process":          {"append(p.appendTo(text), s.history[i][:]...)", "p.appendTo(text)"},
		"state of the owner":              {"i == int(s.owner)", "false"},
	} {
		t.Run(name, func(t *testing.T) {
			output, err := testWithEdit(t, "transition_cache.go", m.old, m.new, "TestTransitionCachePredictsTheSameGraph")
			require.Error(t, err, "the test passes without it:\n%s", output)
			require.Contains(t, output, "--- FAIL: TestTransitionCachePredictsTheSameGraph", "it does not compile")
		})
	}
}

// testWithEdit runs a test of this package at the long level, after an edit to one of its files.
func testWithEdit(t *testing.T, file, old, new, test string) (output string, err error) {
	t.Helper()
	path, err := filepath.Abs(file)
	require.NoError(t, err)
	source, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, 1, strings.Count(string(source), old), "the edit does not apply")
	edited, overlay := filepath.Join(t.TempDir(), file), filepath.Join(t.TempDir(), "overlay.json")
	require.NoError(t, os.WriteFile(edited, []byte(strings.Replace(string(source), old, new, 1)), 0o644))
	replace, err := json.Marshal(map[string]any{"Replace": map[string]string{path: edited}})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(overlay, replace, 0o644))

	goTest := exec.CommandContext(t.Context(), "go", "test", "-tags=long", "-vet=off", "-overlay", overlay, "-run", "^"+test+"$", ".")
	printed, err := goTest.CombinedOutput()
	return string(printed), err
}
