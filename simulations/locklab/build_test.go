//go:build unix

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// busyboxPath returns a PATH like Alpine's: it has the go command, and busybox for everything else.
func busyboxPath(t *testing.T) string {
	busybox, err := exec.LookPath("busybox")
	if err != nil {
		t.Skip("busybox is not installed")
	}
	names, err := exec.Command(busybox, "--list").Output()
	require.NoError(t, err)
	folder := t.TempDir()
	for name := range strings.FieldsSeq(string(names)) {
		require.NoError(t, os.Symlink(busybox, filepath.Join(folder, name)))
	}
	goCommand, err := exec.LookPath("go")
	require.NoError(t, err)
	require.NoError(t, os.Symlink(goCommand, filepath.Join(folder, "go")))
	return folder
}

func TestLabIsBuiltOnlyAfterAChange(t *testing.T) {
	testlevel.Long(t)
	t.Run("the system's tools", func(t *testing.T) { checkBuilds(t, os.Getenv("PATH")) })
	t.Run("busybox", func(t *testing.T) { checkBuilds(t, busyboxPath(t)) })
}

// checkBuilds runs build.sh in a small module, and compares all that it prints, so that no tool can complain unnoticed.
func checkBuilds(t *testing.T, path string) {
	t.Parallel()
	files := fstest.MapFS{
		"go.mod":                      {Data: []byte("module lab\ngo 1.26.0\n")},
		"go.sum":                      {},
		"stage1/README.md":            {},
		"stage1/lock.lua":             {},
		"stage1/a name with spaces":   {},
		"stage1/exercise/lock.go":     {},
		"simulations/locklab/main.go": {Data: []byte("package main\nfunc main() {}\n")},
	}
	for _, name := range []string{"build.sh", "check-go.sh", "compile.sh"} {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		files["simulations/locklab/"+name] = &fstest.MapFile{Data: text}
	}
	module := t.TempDir()
	require.NoError(t, os.CopyFS(module, files))
	buildAfter := func(change string) (printed string) {
		command := exec.Command("sh", "-ec", change+"; sh simulations/locklab/build.sh .build/lab; .build/lab")
		command.Dir = module
		command.Env = append(os.Environ(), "PATH="+path, "LAB_LANG=", "GOWORK=off")
		output, err := command.CombinedOutput()
		require.NoError(t, err, "%s\n%s", change, output)
		for line := range strings.Lines(string(output)) {
			if !strings.HasPrefix(line, "Compiling package ") { // that depends on Go's cache
				printed += line
			}
		}
		return printed
	}
	const again = "Building the lab, because its source code has changed ...\n"

	time.Sleep(1100 * time.Millisecond) // busybox compares whole seconds
	require.Regexp(t, "^The first time.*\n$", buildAfter("true"))
	require.Empty(t, buildAfter("true"))
	require.Empty(t, buildAfter("echo more >> stage1/README.md; echo more >> stage1/exercise/lock.go"))

	// Each change usually falls into the same second as the time of the program, and must still count.
	for _, change := range []string{
		"echo more >> stage1/lock.lua",
		"echo more >> stage1/lock.lua; touch -t 200101010000 stage1/lock.lua", // as after cp -p or tar
		"rm stage1/lock.lua",
	} {
		require.Empty(t, buildAfter("sleep 1; touch .build/lab"), "before: "+change)
		require.Equal(t, again, buildAfter("sleep 0.05; "+change), change)
	}
}
