package userlock

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/explorer"
	"redislocklab/simulations/foreign"
	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/verdict"
)

// labFile returns a file of the lab with some replacements.
func labFile(t *testing.T, path string, replacements ...string) string {
	text, err := os.ReadFile(filepath.Join(root, path))
	require.NoError(t, err)
	return strings.NewReplacer(replacements...).Replace(string(text))
}

// shopProject creates a complete module with these files.
func shopProject(t *testing.T, files map[string]string) string {
	t.Setenv("GOPROXY", "off")
	files["go.mod"], files["go.sum"] = labFile(t, "go.mod", "module redislocklab", "module example.com/shop"), labFile(t, "go.sum")
	return writeFolder(t, files)
}

// The locks use go-redis v9, the only client that is available offline. The runner knows no client.
func TestProgramAdapter(t *testing.T) {
	testlevel.Long(t)
	adapter := func(replacements ...string) string {
		return labFile(t, foreign.ProgramAdapter, append(replacements, "go-redis/redis/v8", "redis/go-redis/v9")...)
	}
	correct := lockWithToken(`"crypto/rand"`, "rand.Text()")
	const failing = "package lock\n\nimport \"strings\"\n\nfunc Fail() { _ = strings.Repeat(\"ab\", -1) }\n"
	for name, test := range map[string]struct {
		files  map[string]string
		want   verdict.Verdict
		reason string
		calls  string
	}{
		"a client for each lock, which is never closed": {want: verdict.Holds, files: map[string]string{"lock/internal/lock/lock.go": correct,
			"lock/lab adapter.go": adapter("shop/lock", "shop/lock/internal/lock", "New(labClient,", "New(redis.NewClient(&redis.Options{Addr: labAddress}),")}},
		"one token for all, in a package main": {want: verdict.Broken, files: map[string]string{
			"lock/lock.go":        strings.Replace(lockWithToken("", "1"), "package lock", "package main", 1) + "\nfunc main() { panic(\"the application\") }\n",
			"lock/lab adapter.go": adapter(`"example.com/shop/lock"`, "", "lock.New", "New")}},
		"a panic": {want: verdict.NotJudged, reason: "panic: no driver", files: map[string]string{"lock/lock.go": correct,
			"lock/lab adapter.go": adapter("return l.Unlock(ctx)", `panic("no driver")`)}},
		"a panic of the lock": {want: verdict.Broken, reason: "lock.go:5, in Fail:\npanic: strings: negative", calls: "TryLock()", files: map[string]string{"lock/lock.go": correct,
			"lock/more_lock.go": failing, "lock/lab adapter.go": adapter("return l.Unlock(ctx)", "if l.Unlock(ctx) != nil { lock.Fail() }; return nil")}},
		"a panic in a goroutine": {want: verdict.Broken, reason: "lock.go:5, in Fail", files: map[string]string{"lock/lock.go": correct,
			"lock/more_lock.go": failing, "lock/lab adapter.go": adapter("return l.Unlock(ctx)", "go lock.Fail(); select {}")}},
		"a panic in newLabLock": {want: verdict.NotJudged, reason: "the adapter fails at", files: map[string]string{"lock/lock.go": correct,
			"lock/more_lock.go": failing, "lock/lab adapter.go": adapter("l := ", "lock.Fail(); l := ")}},
		"a compiler error": {want: verdict.NotJudged, reason: "lock/lab adapter.go:22", files: map[string]string{"lock/lock.go": correct,
			"lock/lab adapter.go": adapter("l.Unlock", "l.Release")}},
		"a complete program": {want: verdict.NotJudged, reason: "its last output: complete", files: map[string]string{
			"lock/lab adapter.go": "package main\n\nfunc main() { println(\"complete\") }\n"}},
	} {
		t.Run(name, func(t *testing.T) {
			dir := shopProject(t, test.files)
			before := listing(t, dir)
			c := conclude(t, Lock{Program: "lock/lab adapter.go", Dir: dir, Bounds: explorer.Bounds{Faults: 1}})
			require.Equal(t, test.want, c.Verdict, "%s%s %v", c.Compiler, c.Reason, c.Broken)
			require.Contains(t, c.Compiler+c.Reason+c.Crash, test.reason)
			if test.calls != "" {
				require.Contains(t, c.Violations[0].Story, test.calls)
			}
			require.Equal(t, before, listing(t, dir), "the judge writes nothing there")
		})
	}
	require.Equal(t, "there is no file none.go", conclude(t, Lock{Program: "none.go", Dir: t.TempDir()}).Reason)
}

func TestPackageAdapter(t *testing.T) {
	testlevel.Long(t)
	mutex := strings.NewReplacer("TryLock", "Acquire", "Unlock", "Release", "Lock", "Mutex", "func New", "func NewMutex")
	dir := shopProject(t, map[string]string{"lock/lock.go": mutex.Replace(lockWithToken(`"crypto/rand"`, "rand.Text()")),
		"lock/testdata/judge/adapter.go": labFile(t, foreign.PackageAdapter)})
	c := conclude(t, Lock{Folder: "lock/testdata/judge", Dir: dir})
	require.Equal(t, verdict.Holds, c.Verdict, c.Compiler+c.Reason)
}

// The explorer and a rule both call Unlock without an acquisition.
func TestPackageAdapterWithoutNilCheck(t *testing.T) {
	testlevel.Long(t)
	dir := shopProject(t, map[string]string{"lock/lock.go": lockWithToken(`"crypto/rand"`, "rand.Text()"),
		"lock/testdata/judge/adapter.go": labFile(t, foreign.PackageAdapter, "lock *lock.Mutex", "lock, handle *lock.Lock",
			"lock.NewMutex(client, name)", "lock.New(client, name), nil", "h.lock.Release", "h.handle.Unlock",
			"return h.lock.Acquire(ctx, ttl)", "ok, err := h.lock.TryLock(ctx, ttl); if ok { h.handle = h.lock }; return ok, err")})
	c := conclude(t, Lock{Folder: "lock/testdata/judge", Dir: dir, Bounds: explorer.Bounds{Actors: 2, Faults: 2}})
	require.Equal(t, verdict.Broken, c.Verdict, c.Compiler+c.Reason)
	require.Equal(t, cause.PanicUnacquired, c.Explorations[0].Cause)
	remark := c.Explorations[0].Remark()
	require.Contains(t, remark, "nil")
	require.True(t, slices.ContainsFunc(c.Rules, func(f Finding) bool { return !f.Convention && f.asViolation().Remark() == remark }))
}

func TestProgramMayBeCommand(t *testing.T) {
	for _, command := range []string{"", "python3 adapter.py", "go run adapter.go"} {
		require.Empty(t, Lock{Program: command}.goAdapter(root))
	}
}
