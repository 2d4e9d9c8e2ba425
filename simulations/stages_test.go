package simulations

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/support/sourcecode"
)

var packageClause = regexp.MustCompile(`(?m)^package \w+$`)

// source reads a file of a stage, with the same package name for all stages.
func source(t *testing.T, stage, file string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", stage, file))
	require.NoError(t, err)
	return packageClause.ReplaceAllString(string(text), "package stage")
}

// Each lesson is the difference between two neighbouring stages, so files that
// play no part in that difference must be identical.
func TestSharedFilesAreIdentical(t *testing.T) {
	stages := Stages()
	for _, s := range stages[1:] {
		require.Equal(t, source(t, stages[0].Name, "input.go"), source(t, s.Name, "input.go"), s.Name)
	}
	waiting := []string{"attempt.go", "cluster.go", "retry.go", "state.go", "subscription.go", "unlock.lua"}
	for _, file := range append(waiting, "lock.lua") {
		require.Equal(t, source(t, "stage4_blocking", file), source(t, "stage5_renewal", file), file)
	}
	for _, file := range append(waiting, "input.go", "extend.lua") { // fenced adds a token to stage 5
		require.Equal(t, source(t, "stage5_renewal", file), source(t, "simulations/beyond/fenced", file), file)
	}
	require.Equal(t, source(t, "stage3_lua", "input.go"), source(t, "simulations/beyond/native", "input.go"))
}

// The same applies to the functions in lock.go that implement stage 4's idea.
func TestSharedFunctionsAreIdentical(t *testing.T) {
	for _, function := range []string{"wait", "release"} {
		want, err := sourcecode.Function("../stage4_blocking", function)
		require.NoError(t, err)
		for _, folder := range []string{"../stage5_renewal", "beyond/fenced"} {
			got, err := sourcecode.Function(folder, function)
			require.NoError(t, err)
			require.Equal(t, want, got, folder)
		}
	}
}

// The quorum checks each of its clients as the stages check theirs.
func TestQuorumRejectsTheSameClients(t *testing.T) {
	for _, function := range []string{"checkClientType", "choosesItsServer"} {
		want, err := sourcecode.Function("../stage1_setnx", function)
		require.NoError(t, err)
		got, err := sourcecode.Function("beyond/quorum", function)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
}

// With a controlled clock, the lease can be compared to the millisecond.
func TestLeaseIsTTL(t *testing.T) {
	for _, stage := range Stages() {
		embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
			lock := stage.New(connect(), "order")
			require.True(t, contract.Takes(t, lock, 1234*time.Millisecond))
			require.Equal(t, 1234*time.Millisecond, connect().PTTL(t.Context(), "lock:{order}").Val(), stage.Name)
			require.NoError(t, lock.Unlock(t.Context()))
		})
	}
}

func TestReadmeShowsTheResultsOfThePlainTests(t *testing.T) {
	const tests = "TestMisdelete|TestGCPause"
	program, err := os.Executable()
	require.NoError(t, err)
	command := exec.Command(program, "-test.v", "-test.run", tests)
	command.Env = append(os.Environ(), "EXPECT=safe")
	output, err := command.Output()
	require.Error(t, err, "the early stages fail")

	results := regexp.MustCompile(`(?m)^ *--- \w+: \S+`).FindAllString(string(output), -1)
	listing := regexp.MustCompile(`(?s)\$ EXPECT=safe go test -v -run '` + regexp.QuoteMeta(tests) + "' ./simulations\n(.+?)\n```")
	for _, page := range []string{"../README.md", "../README.zh-CN.md"} {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		shown := listing.FindStringSubmatch(string(text))
		require.NotNil(t, shown, page)
		require.Subset(t, results, strings.Split(shown[1], "\n"), page)
	}
}
