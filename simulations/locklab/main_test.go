package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// program builds the lab's program into a folder, with source as the recorded path of its source code. run runs it in a
// folder, and returns its output and its exit status.
func program(t *testing.T, folder, source string, flags ...string) (run func(folder string, args ...string) (output string, status int)) {
	path := filepath.Join(folder, "locklab.exe")
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	// For one package, because changing the go command's -trimpath would compile all of them again.
	flag := "-gcflags=redislocklab/simulations/internal/support/sourcecode='-trimpath=" + root + "=>" + source + "'"
	output, err := exec.Command("go", slices.Concat([]string{"build", flag}, flags, []string{"-o", path, "."})...).CombinedOutput()
	require.NoError(t, err, string(output))
	return func(folder string, args ...string) (string, int) {
		command := exec.Command(path, args...)
		command.Dir = folder
		command.Env = append(os.Environ(), "LAB_PROGRAM=locklab", "LAB_LANG=", "REDIS_URL=")
		output, err := command.CombinedOutput()
		if exit := new(exec.ExitError); !errors.As(err, &exit) {
			require.NoError(t, err)
		}
		return string(output), command.ProcessState.ExitCode()
	}
}

// copyRepository copies the lab into a folder whose name has a space.
func copyRepository(t *testing.T) string {
	clone := filepath.Join(t.TempDir(), "my lab")
	folders, err := filepath.Glob("../../stage?_*")
	require.NoError(t, err)
	for _, folder := range append(folders, "../../.ci", "../../simulations") {
		require.NoError(t, os.CopyFS(filepath.Join(clone, filepath.Base(folder)), os.DirFS(folder)))
	}
	for _, name := range []string{"Makefile", "go.mod", "go.sum"} {
		text, err := os.ReadFile("../../" + name)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(clone, name), text, 0o644))
	}
	return clone
}

// copyLock copies the lock of a stage into a folder.
func copyLock(t *testing.T, stage, folder string) {
	files, err := filepath.Glob(filepath.Join("../..", stage, "*"))
	require.NoError(t, err)
	require.NoError(t, os.MkdirAll(folder, 0o755))
	for _, file := range files {
		if ext := filepath.Ext(file); (ext == ".go" || ext == ".lua") && !strings.HasSuffix(file, "_test.go") {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			require.NoError(t, os.WriteFile(filepath.Join(folder, filepath.Base(file)), text, 0o644))
		}
	}
}

func TestProgramRunsInEveryFolder(t *testing.T) {
	testlevel.Long(t)
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	run := program(t, t.TempDir(), root) // as after go install
	empty, shop := t.TempDir(), t.TempDir()
	clone := copyRepository(t) // for the lesson that writes a bookmark
	require.NoError(t, os.WriteFile(filepath.Join(shop, "go.mod"), []byte("module example.com/shop\n\ngo 1.26.0\n"), 0o644))
	copyLock(t, "stage2_owner_token", filepath.Join(shop, "lock"))
	copyLock(t, "stage3_lua", filepath.Join(shop, "internal", "atomic"))
	for _, test := range []struct {
		folder, command string
		status          int
		output          string
	}{
		{empty, "", 0, "usage: locklab COMMAND"},
		{empty, "--help", 0, "usage: locklab COMMAND"},
		{empty, "judge --help", 0, "usage: locklab COMMAND"},
		{empty, "race gc-pause -h", 0, "usage: locklab COMMAND"},
		{empty, "dance", 1, `there is no command "dance"`},
		{empty, "race gc-pause 2", 1, "gc-pause on stage2_owner_token: BROKEN"},
		{shop, "race RACE=gc-pause STAGE=3", 0, "gc-pause on stage3_lua: holds"},
		{shop, "race races=gc-pause --stage=3 LAB_LANG=ZH", 0, "通过"},
		{shop, "race gc-pause 3 REDIS_URL=nonsense", 1, "REDIS_URL must have the form"},
		{shop, "explore 3", 0, "holds   owner-only"},
		{shop, "replay 2 AAAtBA", 0, "A deleted the lock that B holds"},
		{shop, "play 2 aaa", 6, ""},
		{clone, "stage1", 0, "Your turn: locklab exercise1."},
		{empty, "stage1 more", 0, "stage1_setnx/lock.go"},
		{filepath.Join(root, "simulations"), "stage1 more", 0, "../stage1_setnx/lock.go"},
		{filepath.Join(root, "simulations"), "judge internal/ui/drawing", 2, "(docs/judge-your-lock.md)"},
		{empty, "judge", 1, "judge needs more arguments: LOCK"},
		{empty, "judge ./lock", 2, "not judged: there is no folder lock"},
		{filepath.Join(shop, "internal"), "judge atomic 2 0 0", 0, "\nholds\n"},
		{shop, "judge ./lock 2 1 0", 1, "Again: locklab replay LOCK=./lock SCHEDULE=AAAtBA"},
		{shop, "replay ./lock AAAtBA", 0, "A deleted the lock that B holds"},
		{shop, "play LOCK=./lock MOVES=AAAtBA", 0, "locklab replay LOCK=./lock SCHEDULE=AAAtBA"},
	} {
		output, status := run(test.folder, strings.Fields(test.command)...)
		require.Equal(t, test.status, status, "%s\n%s", test.command, output)
		require.Contains(t, output, test.output, test.command)
		require.NotContains(t, output, "make ", test.command)
	}
	require.FileExists(t, filepath.Join(clone, ".bookmark"))
}

// make builds the program without its source folder, but into the clone.
func TestProgramFindsTheCloneThatContainsIt(t *testing.T) {
	testlevel.Long(t)
	clone := t.TempDir()
	run := program(t, filepath.Join(clone, ".build"), "redislocklab")
	output, status := run(t.TempDir(), "diff2")
	require.Equal(t, 1, status)
	require.Contains(t, output, "needs the source code")

	require.NoError(t, os.WriteFile(filepath.Join(clone, "go.mod"), []byte("module redislocklab\n"), 0o644))
	for _, stage := range []string{"stage1_setnx", "stage2_owner_token"} {
		copyLock(t, stage, filepath.Join(clone, stage))
	}
	output, status = run(t.TempDir(), "diff2")
	require.Zero(t, status, output)
	require.Contains(t, output, "rand.Text()")
}
