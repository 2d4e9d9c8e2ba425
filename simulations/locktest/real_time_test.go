package locktest

import (
	"context"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/support/testlevel"
)

// childVariable is set in a second copy of the test binary, which runs
// TestChild with a timeout of its own.
const childVariable = "LOCKTEST_TEST_CHILD"

// takeSteps returns a test with three processes that take n steps each.
func takeSteps(n int) func(*Run) {
	return func(run *Run) {
		for range 3 {
			run.Process(func(ctx context.Context, _ *redis.Client) {
				for range n {
					Step(ctx, "query")
				}
			})
		}
		run.Wait()
	}
}

func TestChild(t *testing.T) {
	if os.Getenv(childVariable) == "" {
		t.Skip("other tests run this one")
	}
	endless := func(t *testing.T) { Explore(t, takeSteps(300), MaxSteps(1<<30)) }
	t.Run("parallel", func(t *testing.T) {
		for _, name := range []string{"first", "second"} {
			t.Run(name, func(t *testing.T) { t.Parallel(); endless(t) })
		}
	})
	t.Run("late", endless)
	t.Run("small", func(t *testing.T) { Explore(t, takeSteps(1)) })
	t.Run("sampled", func(t *testing.T) { Explore(t, takeSteps(5), Sample(time.Nanosecond)) })
	t.Run("invalid", func(t *testing.T) { Explore(t, takeSteps(1), Sample(0)) })
}

// runChild runs the given subtests of TestChild and returns their output as one
// line.
func runChild(t *testing.T, subtests, timeout string) string {
	child := exec.Command(os.Args[0], "-test.v", "-test.parallel=2", "-test.run=^TestChild$/("+subtests+")", "-test.timeout="+timeout)
	child.Env = append(os.Environ(), childVariable+"=1", "LAB_LANG=")
	output, _ := child.CombinedOutput()
	return strings.Join(strings.Fields(string(output)), " ")
}

func TestExploreStopsBeforeTheTimeout(t *testing.T) {
	testlevel.Long(t) // a very busy machine may need more time to stop than a short timeout leaves
	output := runChild(t, "parallel|late", "8s")
	require.NotContains(t, output, "panic")
	require.Equal(t, 2, strings.Count(output, "the search is incomplete. To search longer, raise -timeout. "+fasterAnswer), output)
	require.Equal(t, 1, strings.Count(output, "earlier tests used up the time"), output)
	require.Contains(t, output, "--- FAIL: TestChild/late")
}

func TestExploreWithoutATimeout(t *testing.T) {
	output := runChild(t, "small|sampled|invalid", "0")
	for _, text := range []string{
		"all 6 runs pass", "--- PASS: TestChild/small",
		"100 random runs pass", sampleProvesLittle, "--- PASS: TestChild/sampled",
		"Sample must be positive", "--- FAIL: TestChild/invalid",
	} {
		require.Contains(t, output, text)
	}
}

// adviceDuring returns the result of an exploration that is treated as slow from
// the start, and each piece of advice with the number of runs before it.
func adviceDuring(t *testing.T, options ...Option) (appcheck.Result, map[string]int) {
	p, runsBefore := newProgress(nil, t.Name(), boundsOf(options...)), map[string]int{}
	p.began = p.began.Add(-adviceAfter)
	program := func(run *appcheck.Run) { takeSteps(3)(&Run{run}) }
	result, err := appcheck.ExploreObserved(t, program, p.bounds, func(soFar appcheck.Result) {
		if advice := p.nextAdvice(soFar); advice != "" {
			runsBefore[advice] = soFar.Runs
		}
	})
	require.NoError(t, err)
	return result, runsBefore
}

func TestTwoPreemptionsAreAdvisedWhenTheOptionalRunsBegin(t *testing.T) {
	advice := wrap(twoPreemptions)
	all, runsBefore := adviceDuring(t)
	require.Contains(t, advice, "locktest.Preemptions(2)")
	required, _ := adviceDuring(t, Preemptions(2))
	require.Equal(t, required.Runs, runsBefore[advice])
	require.Less(t, required.Runs, all.Runs)

	for _, limit := range []int{1, 2, 3} { // with a limit, every run is required
		_, runsBefore := adviceDuring(t, Preemptions(limit))
		require.NotContains(t, runsBefore, advice)
	}
}
