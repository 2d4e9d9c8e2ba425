package locktest

import (
	"os"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestExploreInAnotherModule(t *testing.T) {
	testlevel.Long(t)
	if runtime.GOOS == "windows" {
		t.Skip("needs sh")
	}
	run := newModule(t, "tickets")
	output := run("go", "test", "-count=2", "-v")
	for _, text := range []string{
		`"2" is not less than or equal to "1"`,
		"--- PASS: TestParallel ",
		"runs pass: 2 processes, no forced expiry, up to 1 fault (crash)",
		"failover: Redis loses its last write",
		"locktest.Faults(0) excludes",
		"--- FAIL: TestWorkLimit", "raise locktest.MaxSteps",
		"cannot explore this test: the options Expiries, Faults and Preemptions must not be negative",
		"pass run instead of t",
		"--- PASS: TestRecommended/use-plain", "--- FAIL: TestRecommended/lease-plain", "--- FAIL: TestRecommended/faults-plain",
		"--- PASS: TestRecommended/crash-plain", "--- PASS: TestRecommended/crash-guarded",
		"--- FAIL: TestDoubleClick/plain", "--- PASS: TestDoubleClick/guarded",
		"--- PASS: TestSlowWork/together", "--- FAIL: TestSlowWork/late",
		"--- PASS: TestRecommended/use-guarded", "--- PASS: TestRecommended/lease-guarded", "--- PASS: TestRecommended/faults-guarded",
	} {
		require.Contains(t, output, text)
	}

	// Each printed command repeats its run.
	failure := regexp.MustCompile(`(?m)((?:^ +[\d.]+s  .*\n(?:^ {18,}\S.*\n)*)+) *\n +Repeat this run:\n +(.*)`)
	failures := failure.FindAllStringSubmatch(output, 2)
	require.Len(t, failures, 2, output)
	words := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	for _, f := range failures {
		require.Contains(t, words(run("sh", "-c", f[2])), words(f[0]))
	}
	require.Contains(t, run("sh", "-c", "LOCKTEST_SCHEDULE=AAAA go test -v -run LastTicket"), "only the run AAAA was tried")

	for _, page := range []string{"../docs/test-your-code.md", "../docs/test-your-code.zh-CN.md"} {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		require.Contains(t, words(string(text)), words(failures[0][0]), "%s must show the real output", page)
	}
}

func TestPackageCommentHasTheLetterOfEveryFault(t *testing.T) {
	comment, err := os.ReadFile("doc.go")
	require.NoError(t, err)
	for _, f := range faults.InApplications {
		require.Contains(t, string(comment), "\tA"+f.Letter+"  "+f.Kind.Option+" ")
	}
}
