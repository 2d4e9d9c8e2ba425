package locktest

import (
	"math"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/markdown"
)

// The module in testdata uses this package as the README describes.
func TestInAnotherModule(t *testing.T) {
	testlevel.Long(t)
	command := newModule(t, "shop")
	run := func(args ...string) string { return command("go", args...) }
	output := run("test", "-count=1", "-v", "./...")
	for _, line := range []string{
		"--- PASS: TestLock/misdelete",
		"--- PASS: TestLock/gc-pause",
		"--- PASS: TestLock/no-orphan",
		"ok  	example.com/shop/mutex",
		"--- FAIL: TestLock/gc-pause",
		"lock_test.go:10: BROKEN: owner-only", // the line that calls TestLock
		"owner-only: A deleted the lock that B holds.",
		"Again: go test -run '^TestLock$/^owner-only$' example.com/shop/plain",
		"every interleaving of 2 processes, up to 1 expiry, up to 1 fault: holds",
		"--- SKIP: TestLock/overrun",
		"FAIL	example.com/shop/plain",
		"Again: go test -run '^TestLiteral$/^a_lock$/^owner-only$' example.com/shop/adapter",
		"--- FAIL: TestLiteral/sound",
		"this test has already called TestLock",
		"FAIL	example.com/shop/adapter",
	} {
		require.Contains(t, output, line)
	}
	again := run("test", "-v", "-run", "^TestLiteral$/^a_lock$/^gc-pause$", "./adapter")
	require.Contains(t, again, "8s : paused before DEL")
	require.Equal(t, 1, strings.Count(again, "Again: "), again)
	plain := run("test", "./plain")
	require.Equal(t, 1, strings.Count(plain, "Again: "), "only the worst violation has a run:\n%s", plain)
	example := regexp.MustCompile(`For example:\s+go test -run '(.+)' (.+)`).FindStringSubmatch(plain)
	require.NotNil(t, example, plain)
	race := run("test", "-run", example[1], example[2])
	require.Contains(t, race, "Again: go test -run '^TestLock$/^misdelete$'", "the example shows the first failing race")
	require.NotContains(t, race, "For example:")
	mutex := run("test", "-v", "./mutex")
	require.NotContains(t, mutex, "BROKEN")
	for _, output := range []string{plain, mutex} {
		lists := regexp.MustCompile(`(?m)^ {8}(Tested|Advice):(\n {8}.*)+`).FindString(output)
		require.Contains(t, lists, "make stage", output)
		requireFits(t, markdown.Width, lists)
	}
}

func TestDataRaceIsShown(t *testing.T) {
	testlevel.Long(t)
	command := newModule(t, "data_race")
	if strings.TrimSpace(command("go", "env", "CGO_ENABLED")) != "1" {
		t.Skip("the race detector needs a C compiler")
	}
	require.Empty(t, command("go", "test", "-race", "-vet=off", "-c", "-o", "test.exe"))
	for _, settings := range []string{"", "halt_on_error=1", "log_path=report"} {
		t.Setenv("GORACE", settings)
		output := command("./test.exe")
		require.Regexp(t, `(?s)^--- FAIL: TestLock.*not judged: Go's race detector.*Fix the data race and run the test again`, output)
		require.Equal(t, 1, strings.Count(output, "WARNING: DATA RACE"), output)
		require.Regexp(t, `\(\*Lock\)\.watch.*\n.*lock\.go:\d+`, output)
		require.NotContains(t, output, "bug in the lab")
	}
}

// A vendor folder also contains the lab's source code, so no module is
// downloaded.
func TestInVendorFolder(t *testing.T) {
	testlevel.Long(t)
	command := newModule(t, "shop")
	require.Empty(t, command("go", "mod", "vendor"))
	t.Setenv("GOPROXY", "off")
	t.Setenv("GOMODCACHE", t.TempDir())
	require.Contains(t, command("go", "test", "-vet=off", "./mutex"), "ok  	example.com/shop/mutex")
}

// newModule turns a folder in testdata into a module and returns a function
// that runs a command there.
func newModule(t *testing.T, folder string) func(program string, args ...string) string {
	shop, root := t.TempDir(), filepath.Join("..", "..")
	require.NoError(t, os.CopyFS(shop, os.DirFS(filepath.Join("testdata", folder))))
	sums, err := os.ReadFile(filepath.Join(root, "go.sum")) // avoids downloading checksums
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(shop, "go.sum"), sums, 0o600))
	root, err = filepath.Abs(root)
	require.NoError(t, err)
	server, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { server.Close() })
	go func() {
		if connection, err := server.Accept(); err == nil {
			connection.Close()
			t.Error("TestLock uses the server of REDIS_URL, which other tests may need")
		}
	}()
	run := func(program string, args ...string) string {
		command := exec.Command(program, args...)
		command.Dir = shop
		command.Env = append(os.Environ(), "LAB_LANG=", "REDIS_URL=redis://"+server.Addr().String())
		output, _ := command.CombinedOutput()
		return string(output)
	}
	run("go", "mod", "init", "example.com/shop")
	run("go", "mod", "edit", "-require=redislocklab@v0.0.0", "-replace=redislocklab="+root)
	run("go", "mod", "edit", "-require=github.com/redis/go-redis/v9@v"+redis.Version()) // make check-new-client uses another version
	run("go", "mod", "tidy")
	return run
}

func TestSplitName(t *testing.T) {
	for function, want := range map[string][2]string{
		"example.com/shop/lock.New":                 {"example.com/shop/lock", "New"},
		"example.com/shop/lock.TestLock.func1":      {"example.com/shop/lock", "TestLock.func1"},
		"example.com/shop/lock.New[...]":            {"example.com/shop/lock", "New[...]"},
		"example.com/shop/lock%2ev2.(*Factory).New": {"example.com/shop/lock.v2", "(*Factory).New"},
		"lock.New": {"lock", "New"},
	} {
		path, name := splitName(function)
		require.Equal(t, want, [2]string{path, name})
	}
}

func TestDescribe(t *testing.T) {
	const bounds = "every interleaving of 2 processes, up to 1 expiry, no fault: "
	for _, test := range []struct {
		verdict   verdict.Verdict
		schedules int
		want      string
	}{
		{verdict.Holds, 44, "holds, 44 schedules"},
		{verdict.Holds, math.MaxInt, "holds"},
		{verdict.Stopped, math.MaxInt, "stopped"},
		{verdict.NotJudged, 0, "not judged"},
	} {
		text := describe(findings.Finding{Verdict: test.verdict, Schedules: test.schedules, Bounds: &explorer.Bounds{}})
		require.Equal(t, bounds+test.want, text)
	}
}
