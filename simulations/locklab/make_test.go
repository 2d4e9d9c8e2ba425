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

	"redislocklab/simulations/internal/support/testlevel"
)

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

// After the first lesson, no package and no test needs the network to compile.
func TestFirstBuildDownloadsAllModules(t *testing.T) {
	testlevel.Long(t)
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
