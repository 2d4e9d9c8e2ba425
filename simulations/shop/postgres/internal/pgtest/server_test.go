//go:build unix

package pgtest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// inChild runs the calling test in another process, with more environment variables, and returns its output.
func inChild(t *testing.T, variables ...string) string {
	cmd := exec.Command(os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$")
	cmd.Env = append(append(os.Environ(), "PGTEST_CHILD=1"), variables...)
	output, _ := cmd.CombinedOutput()
	return string(output)
}

func isChild() bool { return os.Getenv("PGTEST_CHILD") == "1" }

func TestKilledTestLeavesNothing(t *testing.T) {
	testlevel.Long(t)
	programs(t)
	if isChild() {
		s := Start(t)
		pidFile, err := os.ReadFile(filepath.Join(s.dir, "data", "postmaster.pid"))
		require.NoError(t, err)
		fmt.Printf("server: %q %s", s.dir, pidFile)
		require.NoError(t, syscall.Kill(os.Getpid(), syscall.SIGKILL))
		return
	}
	output := inChild(t, "TMPDIR="+t.TempDir()) // which other users cannot enter
	_, server, _ := strings.Cut(output, "server: ")
	var dir, pid string
	_, err := fmt.Sscanf(server, "%q %s", &dir, &pid)
	require.NoError(t, err, output)
	require.Eventually(t, func() bool {
		_, err := os.Stat(dir)
		state, _ := exec.Command("ps", "-o", "stat=", "-p", pid).Output()
		return os.IsNotExist(err) && (len(state) == 0 || state[0] == 'Z')
	}, time.Minute, 50*time.Millisecond)
}

func TestWithoutPostgres(t *testing.T) {
	testlevel.Long(t) // below that level, Start skips the test before it looks for PostgreSQL
	if isChild() {
		debianPrograms = ""
		Start(t)
		return
	}
	for required, verdict := range map[string]string{"": "--- SKIP", "1": "--- FAIL"} {
		output := inChild(t, "PATH="+t.TempDir(), "REQUIRE_POSTGRES="+required)
		require.Contains(t, output, verdict)
		require.Contains(t, output, "PostgreSQL is not installed")
	}
}
