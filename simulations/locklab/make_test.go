//go:build unix

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
)

// copyRepository copies the lab into a folder whose name has a space.
func copyRepository(t *testing.T) string {
	clone := filepath.Join(t.TempDir(), "my lab")
	require.NoError(t, os.Mkdir(clone, 0o755))
	output, err := exec.Command("sh", "-c", `cd ../.. && cp -R .ci Makefile go.* stage* simulations "$0"`, clone).CombinedOutput()
	require.NoError(t, err, "%s", output)
	return clone
}

// The test is long because make compiles everything again, with its own settings.
func TestCodeThatDoesNotCompile(t *testing.T) {
	testlevel.Long(t)
	clone := copyRepository(t)
	runMake := func(line string) (string, error) {
		command := exec.Command("make", append([]string{"-C", clone}, strings.Fields(line)...)...)
		command.Env = append(os.Environ(), "MAKEFLAGS=", "MAKELEVEL=", "GOFLAGS=", "LAB_LANG=", "REDIS_URL=")
		output, err := command.CombinedOutput()
		return string(output), err
	}
	starter, err := os.ReadFile("../../stage2_owner_token/exercise/lock.go.starter")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(clone, "stage2_owner_token/exercise/lock.go"), starter, 0o644))
	require.NoError(t, os.WriteFile(filepath.Join(clone, "stage3_lua/exercise/lock.go"), []byte("}\n"), 0o644))

	// An exercise stops neither a lesson nor another exercise. .ci/run checks the same for make test.
	for _, c := range []struct {
		line, want string
		fails      bool
	}{
		{"stage3", "make exercise3", false},
		{"exercise3", "\nstage3_lua/exercise/lock.go:1:1: ", true},
		{"exercise2", "BROKEN  misdelete", true},
		{"play stag=2 lab_lang=zh", "没有变量 stag", true},
	} {
		output, err := runMake(c.line)
		require.Equal(t, c.fails, err != nil, "%s\n%s", c.line, output)
		require.Contains(t, output, c.want, c.line)
	}

	// A stage stops every command but the help, although an older program is still there.
	require.NoError(t, os.WriteFile(filepath.Join(clone, "stage1_setnx/lock.go"), []byte("}\n"), 0o644))
	output, err := runMake("stage3")
	require.Error(t, err)
	require.Contains(t, output, "stage1_setnx/lock.go:1:1: ")
	_, err = runMake("help")
	require.NoError(t, err)
}
