package external

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/support/testlevel"
)

// requireTool skips the test if a program with a library is not installed. With REQUIRE_LANGUAGES the test fails.
func requireTool(t *testing.T, install string, check ...string) {
	testlevel.Long(t)
	if output, err := exec.Command(check[0], check[1:]...).CombinedOutput(); err != nil {
		if os.Getenv("REQUIRE_LANGUAGES") != "" {
			t.Fatalf("REQUIRE_LANGUAGES is set, but: %v\n%s", err, output)
		}
		t.Skip("not tested, because this is missing: " + install)
	}
}

// requireLikeGo requires that locks like those of stages 1 to 3 have the same schedules and states as in Go. UNLOCK
// tells the program which of them it is.
func requireLikeGo(t *testing.T, command, folder string, all ...explorer.Bounds) {
	for i, unlock := range []string{"delete", "compare", "script"} {
		t.Run(unlock, func(t *testing.T) {
			p := New("UNLOCK="+unlock+" "+command, folder)
			defer p.Close()
			requireLikeStage(t, p, i, all...)
		})
	}
}

func requireLikeStage(t *testing.T, p *Program, index int, all ...explorer.Bounds) {
	for _, bounds := range all {
		got, want := explorer.Explore(t, p.Subject(), bounds), explorer.Explore(t, simulations.Stages()[index], bounds)
		require.Equal(t, want.Verdict, got.Verdict, "%s\n%s", bounds, got)
		require.Equal(t, want.Schedule, got.Schedule)
		require.Equal(t, want.Schedules, got.Schedules)
		require.Equal(t, want.States, got.States)
	}
}

const (
	pythonAdapter = "../../../adapters/adapter.py"
	nodeAdapter   = "../../../adapters/adapter.mjs"
)

// copyTo copies files into one folder, as a user has them.
func copyTo(t *testing.T, folder string, files ...string) string {
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(folder, filepath.Base(file)), text, 0o600))
	}
	return folder
}

func TestPython(t *testing.T) {
	requireLikeGo(t, "python3 adapter.py", pythonFolder(t, "testdata/lock.py"),
		explorer.Bounds{}, explorer.Bounds{Actors: 3}, explorer.Bounds{Faults: 1})
}

// The exceptions of redis-py do not show their message in repr.
func TestPythonErrorHasItsMessage(t *testing.T) {
	requireTool(t, "Python with redis-py (pip install redis)", "python3", "-c", "import redis")
	folder := copyTo(t, t.TempDir(), pythonAdapter)
	const lock = "import redis\ndef Lock(client, name):\n    raise redis.ConnectionError('no server\\nis there')\n"
	require.NoError(t, os.WriteFile(filepath.Join(folder, "lock.py"), []byte(lock), 0o600))
	program := New("python3 adapter.py", folder)
	defer program.Close()
	h := &holder{execute: (&simulation{process: program.acquire(0)}).execute}
	_, err := h.call(t.Context(), "new order")
	require.EqualError(t, err, "ConnectionError: no server is there")
}

// pythonFolder returns a folder with the adapter for Python and a lock.
func pythonFolder(t *testing.T, lock string) string {
	requireTool(t, "Python with redis-py (pip install redis)", "python3", "-c", "import redis")
	return copyTo(t, t.TempDir(), pythonAdapter, lock)
}

// nodeFolder is like pythonFolder. Node.js looks for packages in the folders above a program. NODE_MODULES is one that has
// them.
func nodeFolder(t *testing.T, lock string) string {
	folder := t.TempDir()
	if packages := os.Getenv("NODE_MODULES"); packages != "" {
		require.NoError(t, os.Symlink(packages, filepath.Join(folder, "node_modules")))
	}
	requireTool(t, "Node.js with node-redis (npm install redis)", "sh", "-c", "cd "+folder+" && node -e 'import(\"redis\")'")
	return copyTo(t, folder, nodeAdapter, lock)
}

func TestNode(t *testing.T) {
	requireLikeGo(t, "node adapter.mjs", nodeFolder(t, "testdata/lock.mjs"), explorer.Bounds{})
}

// A program has its own time limits, which are longer than that of a bubble, also if a lock in Go calls it.
func TestSlowProgramInsideOfAnotherLock(t *testing.T) {
	requireTool(t, "Python with redis-py (pip install redis)", "python3", "-c", "import redis")
	t.Parallel()
	p := New("sleep 7; UNLOCK=script python3 adapter.py", copyTo(t, t.TempDir(), pythonAdapter, "testdata/lock.py"))
	defer p.Close()
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		acquired, err := p.Subject().New(connect(), "order").TryLock(t.Context(), time.Second)
		require.NoError(t, err)
		require.True(t, acquired)
	})
}
