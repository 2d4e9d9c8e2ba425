//go:build unix

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// pathWithGo returns a PATH with a go command that reports this version and fails at everything else, as an old one does.
// If version is empty, the PATH has no go command.
func pathWithGo(t *testing.T, version string) string {
	folder := t.TempDir()
	for _, name := range []string{"sh", "cat", "grep", "sed", "find"} {
		program, err := exec.LookPath(name)
		require.NoError(t, err)
		require.NoError(t, os.Symlink(program, filepath.Join(folder, name)))
	}
	if version != "" {
		const script = "#!/bin/sh\n[ \"$1\" = version ] || { echo 'go: cannot do that' >&2; exit 1; }\necho 'go version %s linux/amd64'\n"
		require.NoError(t, os.WriteFile(filepath.Join(folder, "go"), fmt.Appendf(nil, script, version), 0o755))
	}
	return folder
}

func TestMissingOrOldGoGetsOneMessage(t *testing.T) {
	program, err := exec.LookPath("make")
	if err != nil {
		t.Skip("make is not installed")
	}
	const needs = "The lab needs Go 1.26 or later. Get it from https://go.dev/dl/\n"
	for version, want := range map[string]string{"": needs, "go1.19.8": needs + "You have go1.19.8 linux/amd64\n"} {
		path := pathWithGo(t, version)
		for _, goal := range []string{"next", "stage3", "test", "test-stages", "test-redis", "room", "check", "mistyped"} {
			command := exec.Command(program, goal, "LAB="+filepath.Join(t.TempDir(), "lab"))
			command.Dir, command.Env = "../..", []string{"PATH=" + path}
			output, err := command.CombinedOutput()
			require.Error(t, err, goal)
			rest, found := strings.CutPrefix(string(output), want)
			require.True(t, found, "make %s:\n%s", goal, output)
			require.Equal(t, 1, strings.Count(rest, "\n"), "only make's own line follows:\n%s", output)
		}
	}
}

func TestVersionsOfGo(t *testing.T) {
	for version, accepted := range map[string]bool{
		"go1.9.7": false, "go1.20": false, "go1.25.3": false,
		"go1.26.0": true, "go1.27rc1": true, "go1.30": true, "devel go1.28-0123abc": true,
	} {
		command := exec.Command("sh", "check-go.sh")
		command.Env = []string{"PATH=" + pathWithGo(t, version)}
		output, err := command.CombinedOutput()
		require.Equal(t, accepted, err == nil, "%s: %s", version, output)
	}
}
