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

// make room packs a clone, and its archive needs no other modules, whatever the folders are called.
func TestRoomInAnyFolder(t *testing.T) {
	testlevel.Long(t)
	for _, program := range []string{"make", "git"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip(program + " is not installed")
		}
	}
	downloaded, err := exec.Command("go", "env", "GOMODCACHE").Output()
	require.NoError(t, err)
	clone := filepath.Join(t.TempDir(), "Ann's lab, 100% #1")
	require.NoError(t, os.CopyFS(filepath.Join(clone, ".ci"), os.DirFS("../../.ci")))
	require.NoError(t, os.CopyFS(filepath.Join(clone, "simulations", "locklab"), os.DirFS(".")))
	for _, name := range []string{"Makefile", "go.mod", "go.sum"} {
		text, err := os.ReadFile("../../" + name)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(clone, name), text, 0o644))
	}
	run := func(script string, environment ...string) {
		command := exec.Command("sh", "-ec", script)
		command.Dir = clone
		command.Env = append(os.Environ(), append(environment, "MAKEFLAGS=", "GOWORK=off")...)
		output, err := command.CombinedOutput()
		require.NoError(t, err, "%s\n%s", script, output)
	}
	proxies, err := exec.Command("go", "env", "GOPROXY").Output()
	require.NoError(t, err)
	cache := strings.ReplaceAll(strings.TrimSpace(string(downloaded)), " ", "%20")
	run(`git init -q; git add .; git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qm test
		make room`, "GOPROXY=file://"+cache+"/cache/download,"+strings.TrimSpace(string(proxies)))
	run(`tar -xzf .build/lab.tar.gz; cd lab
		printf 'download:\n\tgo mod download -modcacherw\n' > download.mk
		make -f Makefile -f download.mk download`, "GOPROXY=off", "GOMODCACHE="+t.TempDir())
}
