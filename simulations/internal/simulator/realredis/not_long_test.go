//go:build unix && !long

package realredis

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
)

// Without the tag long, no test of this package starts a server, so a pass would mislead someone who requires one.
// With -short, they have asked to leave those tests out.
func TestMain(m *testing.M) {
	flag.Parse()
	if os.Getenv("REQUIRE_REDIS") == "1" && !testing.Short() {
		fmt.Fprintln(os.Stderr, "REQUIRE_REDIS=1 is set, but the tests on real servers only run with -tags long.")
		os.Exit(1)
	}
	m.Run()
}

// The test starts this program again. A pattern that selects only a long test must not pass either.
func TestRequiredServerIsNeverLeftOut(t *testing.T) {
	self, err := os.Executable()
	require.NoError(t, err)
	for _, pattern := range []string{"^TestRedisServerIsNotInstalled$", "^TestSoak$"} {
		run := func(required string, flags ...string) (string, error) {
			command := exec.Command(self, append(flags, "-test.run="+pattern)...)
			command.Env = append(os.Environ(), "REQUIRE_REDIS="+required)
			output, err := command.CombinedOutput()
			return string(output), err
		}
		output, err := run("1")
		require.Error(t, err, output)
		require.Contains(t, output, "-tags long")

		output, err = run("1", "-test.short")
		require.NoError(t, err, output)
		output, err = run("")
		require.NoError(t, err, output)
	}
}
