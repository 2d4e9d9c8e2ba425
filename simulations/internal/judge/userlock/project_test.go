package userlock

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/gobuild"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

const shopModule = "module example.com/shop\n\ngo 1.22\n\nrequire github.com/redis/go-redis/v9 v9.22.0\n"

// library returns a package whose function Next returns a token.
func library(name, next string) string {
	return "package " + name + "\n\nimport \"crypto/rand\"\n\nvar _, last = rand.Text, 0\n\nfunc Next() any { last++; return " + next + " }\n"
}

// singletonLock is tokenLock with the client in a package variable. keep is the statement that sets it.
func singletonLock(keep string) string {
	lock := lockWithToken(`"crypto/rand"; "sync"`, "rand.Text()")
	lock = strings.NewReplacer("{ return &Lock{", "{ "+keep+"; return &Lock{", "l.client", "shared").Replace(lock)
	return lock + "\nvar shared redis.UniversalClient\n\nvar once sync.Once\n"
}

// The lock is in the folder shop. Those that count their tokens break only if each process has its own counter.
func TestLayoutsOfProjects(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("GOPROXY", "off")
	t.Setenv("GOWORK", "")
	for name, test := range map[string]struct {
		files map[string]string
		want  verdict.Verdict
	}{
		"assembly with a header": {want: verdict.Broken, files: map[string]string{"shop/go.mod": shopModule,
			"shop/lock.go": lockWithToken(`"example.com/shop/id"`, "id.Next()"), "shop/id/id.go": library("id", "last"),
			"shop/id/fast.s": "#include \"size.h\"\n\nTEXT ·fast(SB), 4, $SIZE\n\tRET\n", "shop/id/size.h": "#define SIZE 0\n",
			"shop/id/fast.go": "package id\n\nfunc fast()\n\nfunc init() { fast() }\n"}},
		"a workspace with replacements": {want: verdict.Broken, files: map[string]string{
			"go.work":      "go 1.22\n\nuse (\n\t./shop\n\t./common\n)\n\nreplace example.com/base => ./base\n",
			"shop/go.mod":  shopModule,
			"shop/lock.go": lockWithToken(`"example.com/common/v2"`, "common.Next()"),
			"common/go.mod": "module example.com/common/v2\n\ngo 1.22\n\nrequire example.com/base v1.0.0\nrequire example.com/id v1.0.0\n\n" +
				"replace example.com/id => ./id\nreplace example.com/base => ./missing\n",
			"common/common.go": "package common\n\nimport (\n\t_ \"example.com/base\"\n\t\"example.com/id\"\n)\n\nvar Next = id.Next\n",
			"common/id/go.mod": "module example.com/id\n", "common/id/id.go": library("id", "last"),
			"base/go.mod": "module example.com/base\n", "base/base.go": "package base\n"}},
		"a vendor folder": {want: verdict.Holds, files: map[string]string{
			"shop/go.mod":  shopModule + "require example.com/id v1.2.0\nrequire example.com/id/v2 v2.0.0\nrequire example.com/unused v1.0.0\n",
			"shop/lock.go": lockWithToken(`_ "example.com/id"; "example.com/id/v2"`, "id.Next()"),
			"shop/vendor/modules.txt": "# example.com/id v1.2.0\n## explicit\nexample.com/id\n# example.com/id/v2 v2.0.0\r\n## explicit; go 1.21\r\nexample.com/id/v2\r\n" +
				"# example.com/unused v1.0.0\n## explicit\n# github.com/redis/go-redis/v9 v9.22.0\n## explicit; go 1.24\ngithub.com/redis/go-redis/v9\n",
			"shop/vendor/example.com/id/id.go": "package id\n", "shop/vendor/example.com/id/fast.s": "// empty\n",
			"shop/vendor/example.com/id/v2/id.go": library("id", "rand.Text()")}},
		"the first client in a singleton": {want: verdict.Holds, files: map[string]string{"shop/lock.go": singletonLock("once.Do(func() { shared = client })")}},
		"a singleton, and a key that the judge must probe": {want: verdict.Holds, files: map[string]string{
			"shop/lock.go": labFile(t, "simulations/internal/judge/userlock/testdata/locks/free_value/lock.go",
				"return &Lock{", "if shared == nil { shared = client }; client = shared; return &Lock{") + "\nvar shared redis.UniversalClient\n"}},
		"the last client in a singleton": {want: verdict.Holds, files: map[string]string{"shop/lock.go": singletonLock("shared = client")}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := writeFolder(t, test.files)
			before := listing(t, dir)
			c := conclude(t, Lock{Folder: filepath.Join(dir, "shop")})
			require.Equal(t, test.want, c.Verdict, "%s%s%s %v", c.Compiler, c.Reason, c.Crash, c.Broken)
			require.Empty(t, c.Crash)
			require.Equal(t, before, listing(t, dir), "the judge writes nothing there")
		})
	}
}

// A refusal names an adapter that exists, and the command for it.
func TestRefusalsNameTheNextStep(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("GOPROXY", "off")
	correct := lockWithToken(`"crypto/rand"`, "rand.Text()")
	edited := func(old, new string) string { return strings.Replace(correct, old, new, 1) }
	const asProgram, asPackage = "PROGRAM=DIR/lab_adapter.go`", "LOCK=DIR/testdata/judge`"
	for name, test := range map[string]struct{ lock, reason, adapter, command string }{
		"go-redis v8":      {edited("redis/go-redis/v9", "go-redis/redis/v8"), "instead of go-redis v9", gobuild.ProgramAdapter, asProgram},
		"a package main":   {edited("package lock", "package main"), "is a package main", gobuild.ProgramAdapter, asProgram},
		"other methods":    {edited("Unlock(", "Release("), "has no method Unlock", gobuild.PackageAdapter, asPackage},
		"no client in New": {edited("func New(client redis.UniversalClient,", "var client redis.UniversalClient\nfunc New(address,"), "New is", gobuild.ProgramAdapter, asProgram},
		"its own client": {edited("client: client", `client: redis.NewClient(&redis.Options{Network: "unix", Addr: "none"})`),
			"opens its own connection to none", gobuild.ProgramAdapter, asProgram},
		"a flag": {edited(`"fmt"`, `"fmt"; "flag"`) + "\nvar verbose = flag.Bool(\"verbose\", false, \"\")\n", "registers a name", gobuild.ProgramAdapter, asProgram},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := writeFolder(t, map[string]string{"lock/lock.go": test.lock})
			c := conclude(t, Lock{Folder: "lock", Dir: dir})
			require.Equal(t, verdict.NotJudged, c.Verdict, c.Crash)
			require.Contains(t, c.Reason, test.reason)
			require.Contains(t, c.Reason, test.adapter+" to lock/")
			require.True(t, strings.HasSuffix(c.Reason, strings.Replace(test.command, "DIR", filepath.ToSlash(dir)+"/lock", 1)), c.Reason)
			require.FileExists(t, filepath.Join(root, test.adapter))
		})
	}
}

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
func TestOptionalCallsOfTheProgramAdapter(t *testing.T) {
	testlevel.Long(t)
	const methods = `
func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error { _, err := l.TryLock(ctx, ttl); return err }
func (l *Lock) Context() context.Context { return context.Background() }
func (l *Lock) FencingToken() int64 { return 1 }
`
	dir := shopProject(t, map[string]string{
		"lock/lock.go": lockWithToken(`"crypto/rand"`, "rand.Text()") + methods,
		"lock/lab_adapter.go": labFile(t, gobuild.ProgramAdapter,
			"go-redis/redis/v8", "redis/go-redis/v9", "// Lock:", "Lock:", "// Lost:", "Lost:", "// Token:", "Token:"),
	})
	c := conclude(t, Lock{Program: "lock/lab_adapter.go", Dir: dir, Race: "misdelete"})
	require.Equal(t, []string{"TryLock", "Unlock", "Lock", "Context", "FencingToken"}, c.Methods, "%s%s", c.Compiler, c.Reason)
}

func TestProgramAdapter(t *testing.T) {
	testlevel.Long(t)
	adapter := func(replacements ...string) string {
		return labFile(t, gobuild.ProgramAdapter, append(replacements, "go-redis/redis/v8", "redis/go-redis/v9")...)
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
		"a compiler error": {want: verdict.NotJudged, reason: "lock/lab adapter.go:23", files: map[string]string{"lock/lock.go": correct,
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
		"lock/testdata/judge/adapter.go": labFile(t, gobuild.PackageAdapter)})
	c := conclude(t, Lock{Folder: "lock/testdata/judge", Dir: dir})
	require.Equal(t, verdict.Holds, c.Verdict, c.Compiler+c.Reason)
}

// The answer to exercise 5 reports its loss in time, which the judge sees only through the adapter's last method.
func TestPackageAdapterPassesALossOnOnceItsMethodIsUncommented(t *testing.T) {
	testlevel.Long(t)
	const mutex = `package lock

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

type Mutex struct{ l *Lock }

func NewMutex(client redis.UniversalClient, name string) *Mutex { return &Mutex{New(client, name)} }
func (m *Mutex) Acquire(ctx context.Context, ttl time.Duration) (bool, error) { return m.l.TryLock(ctx, ttl) }
func (m *Mutex) Release(ctx context.Context) error { return m.l.Unlock(ctx) }
func (m *Mutex) WorkContext() context.Context { return m.l.Context() }
`
	ofExercise5 := func(file string) string {
		return labFile(t, "stage5_renewal/exercise/"+file, "package exercise", "package lock")
	}
	for method, want := range map[string]verdict.Verdict{"// func (h": verdict.Broken, "func (h": verdict.Holds} {
		dir := shopProject(t, map[string]string{
			"lock/mutex.go":                  mutex,
			"lock/lock.go":                   ofExercise5("lock.go.answer"),
			"lock/input.go":                  ofExercise5("input.go"),
			"lock/testdata/judge/adapter.go": labFile(t, gobuild.PackageAdapter, "// func (h", method),
		})
		c := conclude(t, Lock{Folder: "lock/testdata/judge", Dir: dir, Race: "partition"})
		require.Equal(t, want, c.Last().Verdict, c.Compiler+c.Reason)
	}
}

// The explorer and a rule both call Unlock without an acquisition.
func TestPackageAdapterWithoutNilCheck(t *testing.T) {
	testlevel.Long(t)
	dir := shopProject(t, map[string]string{"lock/lock.go": lockWithToken(`"crypto/rand"`, "rand.Text()"),
		"lock/testdata/judge/adapter.go": labFile(t, gobuild.PackageAdapter, "lock *lock.Mutex", "lock, handle *lock.Lock",
			"lock.NewMutex(client, name)", "lock.New(client, name), nil", "h.lock.Release", "h.handle.Unlock",
			"return h.lock.Acquire(ctx, ttl)", "ok, err := h.lock.TryLock(ctx, ttl); if ok { h.handle = h.lock }; return ok, err")})
	c := conclude(t, Lock{Folder: "lock/testdata/judge", Dir: dir, Bounds: explorer.Bounds{Actors: 2, Faults: 2}})
	require.Equal(t, verdict.Broken, c.Verdict, c.Compiler+c.Reason)
	require.Equal(t, cause.PanicUnacquired, c.Explorations[0].Cause)
	remark := conclusion.Remark(c.Explorations[0])
	require.Contains(t, remark, "nil")
	require.True(t, slices.ContainsFunc(c.Rules, func(f findings.Finding) bool { return !f.Convention && f.Cause == cause.PanicUnacquired }))
}

func TestProgramMayBeCommand(t *testing.T) {
	for _, command := range []string{"", "python3 adapter.py", "go run adapter.go"} {
		require.Empty(t, Lock{Program: command}.goAdapter(root))
	}
}
