//go:build unix

package main

import (
	"crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
)

// After the first lesson, no package and no test needs the network to compile.
func TestFirstBuildDownloadsAllModules(t *testing.T) {
	testlevel.Normal(t)
	downloaded, err := exec.Command("go", "env", "GOMODCACHE").Output()
	require.NoError(t, err)
	empty := t.TempDir()
	run := func(proxy, flags string, args ...string) string {
		command := exec.Command(args[0], args[1:]...)
		command.Dir = "../.."
		command.Env = append(os.Environ(), "LAB_LANG=", "GOMODCACHE="+empty, "GOPROXY="+proxy, "GOFLAGS=-modcacherw -buildvcs=false "+flags)
		var stderr strings.Builder
		command.Stderr = &stderr
		require.NoError(t, command.Run(), "%s", &stderr)
		return stderr.String()
	}
	const dryRun = "-n"
	require.Contains(t, run("off", dryRun, "sh", "simulations/locklab/compile.sh", "./simulations/locklab"), "A download has failed.")
	printed := run("file://"+strings.TrimSpace(string(downloaded))+"/cache/download", dryRun,
		"sh", "simulations/locklab/compile.sh", "./simulations/locklab")
	modules := strings.Count(printed, "Downloading")
	require.Contains(t, printed, fmt.Sprintf("Downloading module %d of %[1]d\n", modules))
	require.NotContains(t, printed, "failed")
	run("off", "", "sh", "-c", "go list -deps -test $(go list -e ./... | grep -v /exercise)")
}

func TestCompileCountsWhatIsMissing(t *testing.T) {
	script, err := filepath.Abs("compile.sh")
	require.NoError(t, err)
	module := t.TempDir()
	file := func(text string) *fstest.MapFile {
		return &fstest.MapFile{Data: []byte(text + " // not cached: " + rand.Text())}
	}
	require.NoError(t, os.CopyFS(module, fstest.MapFS{
		"go.mod":           file("module shop\ngo 1.26.0"),
		"shop.go":          file(`package shop; import _ "shop/cart"`),
		"shop_test.go":     file(`package shop; import _ "shop/fake"`),
		"cart/cart.go":     file("package cart"),
		"fake/fake.go":     file("package fake"),
		"broken/broken.go": file("package broken; var _ = missing"),
	}))
	for _, step := range []struct{ args, want string }{
		{".", "Compiling package 1 of 2\nCompiling package 2 of 2\n"},
		{".", ""},
		{"-test .", "Compiling package 1 of 1\n"},
		{"./broken", "Compiling package 1 of 1\n"},
		{"./missing", ""},
	} {
		command := exec.Command("sh", append([]string{script}, strings.Fields(step.args)...)...)
		command.Dir, command.Env = module, append(os.Environ(), "LAB_LANG=", "GOWORK=off")
		output, err := command.CombinedOutput()
		require.NoError(t, err, step.args)
		require.Equal(t, step.want, string(output), step.args)
	}
}
