//go:build unix

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// After the first lesson, no package and no test needs the network to compile.
func TestFirstBuildDownloadsAllModules(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	downloaded, err := exec.Command("go", "env", "GOMODCACHE").Output()
	require.NoError(t, err)
	empty := t.TempDir()
	run := func(proxy, flags string, args ...string) {
		command := exec.Command(args[0], args[1:]...)
		command.Dir = "../.."
		command.Env = append(os.Environ(), "GOMODCACHE="+empty, "GOPROXY="+proxy, "GOFLAGS=-modcacherw -buildvcs=false "+flags)
		var stderr strings.Builder
		command.Stderr = &stderr
		require.NoError(t, command.Run(), "%s", &stderr)
	}
	const dryRun = "-n"
	run("file://"+strings.TrimSpace(string(downloaded))+"/cache/download", dryRun,
		"sh", "simulations/locklab/build.sh", filepath.Join(t.TempDir(), "lab"))
	run("off", "", "sh", "-c", "go list -deps -test $(go list -e ./... | grep -v /exercise)")
}
