package userlock

import (
	"context"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// Processes share no package variables, and each has its own process ID.
func TestProcessesShareNoState(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("GOPROXY", "off")
	const module = "module example.com/shop\n\ngo 1.21\n\nrequire github.com/redis/go-redis/v9 v9.22.0\n"
	for name, test := range map[string]struct {
		files  map[string]string
		folder string // of the lock
		breaks bool
	}{
		"a counter in each process": {breaks: true, files: map[string]string{"lock.go": lockWithToken("", "count()"),
			"count.go": "package lock\n\nvar last = 1\n\nfunc count() int { last++; return last }\n"}},
		"a counter in another package": {breaks: true, folder: "internal/lock", files: map[string]string{"go.mod": module,
			"internal/lock/lock.go": lockWithToken(`"example.com/shop/count"`, "count.Next()"),
			"count/count.go":        "package count\n\nvar last int\n\nfunc Next() int { last++; return last }\n"}},
		"a token for each process": {folder: "lock", files: map[string]string{"go.mod": module,
			"lock/lock.go": lockWithToken("", "own"), "lock/own.go": "package lock\n\nimport \"crypto/rand\"\n\nvar own string\n\nfunc init() { own = rand.Text() }\n"}},
		"the process ID, testing.Testing, and a byte-order mark": {files: map[string]string{"lock.go": lockWithToken(`"os"`, "os.Getpid()"),
			"mode.go":  "package lock\n\nimport \"testing\"\n\nfunc init() { if !testing.Testing() { panic(\"production\") } }\n",
			"write.go": "\ufeffpackage lock\n\nimport \"os\"\n\nfunc init() { _ = os.WriteFile(\"lock.pid\", nil, 0o600) }\n"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := writeFolder(t, test.files)
			before := listing(t, dir)
			lock := Lock{Folder: filepath.Join(dir, test.folder)}
			judged, err := lock.Run(t.Context(), root, func(findings.Finding) {})
			require.NoError(t, err)
			require.True(t, judged.Ran(), "%+v", judged)
			require.Equal(t, "mine:order", judged.Key)
			require.Equal(t, []string{"TryLock", "Unlock"}, judged.Methods)
			for _, f := range judged.Findings {
				if slices.Contains(f.Checked, oracle.OwnerOnly) {
					require.Equal(t, test.breaks, f.Verdict == verdict.Broken, f.Story)
				}
			}
			require.Equal(t, before, listing(t, dir), "the judge writes nothing there")
		})
	}
}

// The result names the line of the lock that ended the process.
func TestForbiddenCalls(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("GOPROXY", "off")
	server, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { server.Close() })
	var connected atomic.Bool
	go func() {
		if _, err := server.Accept(); err == nil {
			connected.Store(true)
		}
	}()
	address := server.Addr().String()
	for name, test := range map[string]struct{ call, reason, crash string }{
		"a client": {call: `redis.NewClient(&redis.Options{Addr: "` + address + `"}).Ping(context.Background())`,
			reason: "the lock opens its own connection to " + address + " (more.go:13)"},
		"a cluster client": {call: `redis.NewUniversalClient(&redis.UniversalOptions{Addrs: []string{"` + address + `", "` + address + `"}}).Ping(context.Background())`,
			reason: "the lock opens its own connection to " + address + " " + address + " (more.go:13)"},
		"log.Fatal": {call: `log.Fatal("no")`, crash: "more.go:13, in token:\nfatal error: the lock calls log.Fatal"},
		"a panic":   {call: `go panic("no")`, crash: "more.go:13, in token:\npanic: no"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := writeFolder(t, map[string]string{"lock.go": lockWithToken("", "token()"), "more.go": `package lock

import (
	"context"
	"log"

	"github.com/redis/go-redis/v9"
)

var _, _, _ = context.Background, log.Fatal, redis.Nil

func token() int {
	` + test.call + `
	return 1
}
`})
			judged, err := Lock{Folder: dir}.Run(t.Context(), root, nil)
			require.NoError(t, err)
			reason, _, _ := strings.Cut(judged.Reason, "; copy ")
			require.Equal(t, test.reason, reason)
			require.Contains(t, judged.Crash, test.crash)
			require.Equal(t, test.crash == "", judged.Crash == "")
			require.False(t, connected.Load())
		})
	}
}

func TestFencingCounterIsNoLeftover(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	judged, err := Lock{Folder: "simulations/beyond/fenced", Bounds: explorer.Bounds{Expiries: -1}}.Run(t.Context(), root, nil)
	require.NoError(t, err)
	for _, f := range judged.Findings {
		if f.Rules > 0 {
			require.Equal(t, verdict.Holds, f.Verdict, "%+v", f)
		}
	}
}

// The lock deletes the key of others, and a goroutine that it starts panics if Unlock fails twice. The explorer finds
// the second problem only when it no longer looks for the first.
func TestCrashAfterAViolation(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	dir := writeFolder(t, map[string]string{"lock.go": `package lock

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client redis.UniversalClient
	key    string
	failed bool
}

func New(client redis.UniversalClient, name string) *Lock { return &Lock{client: client, key: "lock:{" + name + "}"} }

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.client.SetNX(ctx, l.key, "held", ttl).Result()
}

func (l *Lock) Unlock(ctx context.Context) error {
	err := l.client.Del(context.WithoutCancel(ctx), l.key).Err()
	if err != nil && l.failed {
		go panic("no")
		time.Sleep(time.Second)
	}
	l.failed = err != nil
	return err
}
`})
	lock := Lock{Folder: dir, Bounds: explorer.Bounds{Faults: 2, Check: []oracle.Invariant{oracle.OwnerOnly, oracle.BoundedWait}}}
	judged, err := lock.Run(t.Context(), root, nil)
	require.NoError(t, err)
	require.Contains(t, judged.Crash, "panic: no")
	c := lock.Conclude(judged)
	require.Equal(t, verdict.Broken, c.Verdict)
	require.Equal(t, []oracle.Invariant{oracle.OwnerOnly, oracle.Sound}, c.Broken)
	require.Len(t, c.Explorations, 2)
	require.Equal(t, verdict.Broken, c.Explorations[0].Verdict)
	require.Empty(t, c.Explorations[1].Verdict, "it has ended the process")
	require.NotEmpty(t, c.Rules, "the judge continues after that")
	for _, f := range c.Rules {
		require.NotEmpty(t, f.Verdict)
	}
}

// New starts a goroutine that never ends, but only in the rule "two names".
func TestRuleThatABubbleCannotRun(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	dir := writeFolder(t, map[string]string{"lock.go": strings.Replace(lockWithToken("\"crypto/rand\"\n\t\"strings\"", "rand.Text()"), "return &Lock{",
		"if strings.HasSuffix(name, \", another\") {\n\t\tgo func() { select {} }()\n\t}\n\treturn &Lock{", 1)})
	lock := Lock{Folder: dir}
	judged, err := lock.Run(t.Context(), root, nil)
	require.NoError(t, err)
	c := lock.Conclude(judged)
	require.Equal(t, verdict.NotJudged, c.Verdict)
	for _, f := range c.Rules {
		if f.RuleName == "two names" {
			require.Equal(t, verdict.NotJudged, f.Verdict, "%+v", f)
			require.Contains(t, f.Reason, "New")
		}
	}
}

// make raises GOGC for the compiler. That must not raise the memory that a lock can leak.
func TestChildCollectsGarbageAsUsual(t *testing.T) {
	t.Setenv("GOGC", "off")
	child, err := new(executable).command(t.Context(), examine.Request{})
	require.NoError(t, err)
	require.Contains(t, child.Environ(), "GOGC=100")
	require.NotContains(t, child.Environ(), "GOGC=off")
}

func TestBuildStepIsReportedOnlyForABuild(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel() // the first step is enough
	for lock, want := range map[*Lock]bool{{Folder: "stage3_lua"}: true, {Program: "./adapter"}: false, {Test: "TestLock"}: false} {
		var steps []string
		_, err := lock.Run(ctx, root, func(f findings.Finding) { steps = append(steps, f.Step) })
		require.ErrorIs(t, err, context.Canceled)
		require.Len(t, steps, 1)
		require.Equal(t, want, steps[0] == BuildStep, "%+v", lock)
	}
}

// New loads a script, and fails if it cannot: in races, explorations, the contract and each sample, a simulated Redis
// answers.
func TestNewLoadsAScript(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	dir := writeFolder(t, map[string]string{"lock.go": strings.Replace(lockWithToken("\"crypto/rand\"", "rand.Text()"), "return &Lock{",
		"if err := client.ScriptLoad(context.Background(), \"return 1\").Err(); err != nil {\n\t\tpanic(err)\n\t}\n\treturn &Lock{", 1)})
	lock := Lock{Folder: dir, Bounds: explorer.Bounds{Expiries: noExpiry}}
	judged, err := lock.Run(t.Context(), root, nil)
	require.NoError(t, err)
	c := lock.Conclude(judged)
	require.Empty(t, c.Crash)
	require.Equal(t, verdict.Holds, c.Verdict, c.Reason)
	for _, f := range c.Rules {
		require.NotContains(t, f.Message, "panic", f.RuleName)
	}
}
