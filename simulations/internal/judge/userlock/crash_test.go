package userlock

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// A failure of the judge's own test says nothing about the lock, whatever the test is called.
func TestExplainAFailedTest(t *testing.T) {
	for test, output := range map[string]string{"TestJudge": "printed\n", "TestLock": "no newline"} {
		for want, lock := range map[cause.Cause]Lock{cause.JudgeFailed: {}, cause.Irreproducible: {Checklist: &examine.Checklist{}}} {
			printed, e := (&executable{named: lock}).explainExit(childreport.Ending{}, output+"--- FAIL: "+test+" (0.00s)\n")
			require.Equal(t, output, printed)
			require.Equal(t, want, e.Cause)
			require.NotEmpty(t, e.Reason)
			require.False(t, e.Crashed())
		}
	}
}

func TestReasonOfALaterChildIsKeptUnlessTheLockIsBroken(t *testing.T) {
	killed := findings.Exit{Cause: cause.Killed, Reason: "killed"}
	holds := findings.Finding{Race: "misdelete", Verdict: verdict.Holds}
	broken := findings.Finding{Race: "misdelete", Verdict: verdict.Broken, Invariant: oracle.Sound}
	for _, test := range []struct {
		earlier findings.Finding
		exit    findings.Exit
		verdict verdict.Verdict
		reason  string
	}{
		{holds, killed, verdict.NotJudged, "killed"},
		{holds, findings.Exit{Cause: cause.SilentExit}, verdict.NotJudged, "the judge skipped some steps"},
		{broken, killed, verdict.Broken, ""},
	} {
		j := findings.Judged{Findings: []findings.Finding{test.earlier}}
		Lock{}.endedBeforeFirstStep(&j, outcome{exit: test.exit})
		c := Lock{}.Conclude(j)
		require.Equal(t, test.verdict, c.Verdict)
		require.Equal(t, test.reason, c.Reason)
		require.True(t, c.Incomplete)
	}
}

// panickingLock panics after its acquisition, in the way that the variable PANIC names. A comment marks each line.
const panickingLock = `package lock

import (
	"context"
	"crypto/rand"
	"os"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client redis.UniversalClient
	key    string
	mu     sync.Mutex
	cancel context.CancelFunc
}

func New(client redis.UniversalClient, name string) *Lock { return &Lock{client: client, key: name} }

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.client.SetNX(ctx, l.key, rand.Text(), ttl).Result()
}

func (l *Lock) Unlock(ctx context.Context) error {
	l.misbehave(os.Getenv("PANIC"))
	return l.client.Del(ctx, l.key).Err()
}

func (l *Lock) misbehave(how string) {
	defer time.Sleep(time.Second)
	var group sync.WaitGroup
	ended, cancel := context.WithCancel(context.Background())
	cancel()
	done := make(chan int)
	switch how {
	case "literal":
		go func() { panic(how) }() // literal
	case "method":
		go l.fail(1, 2, 3)
	case "timer":
		time.AfterFunc(time.Millisecond, func() { panic(how) }) // timer
	case "context":
		context.AfterFunc(ended, func() { panic(how) }) // context
	case "group":
		group.Go(func() { panic(how) }) // group
	case "close":
		defer close(done) // close
		close(done)
		done = make(chan int)
	case "mutex":
		defer l.mu.Unlock() // mutex
	case "cancel":
		defer l.cancel() // cancel
	case "exit":
		os.Exit(1)
	case "none":
		go generic(1)
		go generic[int](1)
		go close(done)
		go func() {
			defer rescue()
			panic(how)
		}()
	}
}

func (l *Lock) fail(_ time.Duration, rest ...int) { _ = rest[len(rest)] } // method
func generic[T any](T)                            {}
func rescue()                                     { recover() }
`

func TestPanicNamesItsLineAndItsCalls(t *testing.T) {
	testlevel.Long(t)
	lock := Lock{Folder: writeFolder(t, map[string]string{"lock.go": panickingLock}), Race: "crash-before-expire", Offline: true}
	built, err := lock.build(t.Context(), root)
	require.NoError(t, err)
	defer built.remove()
	runChild := func(how string) outcome {
		t.Setenv("PANIC", how)
		child, err := built.judge(t.Context(), lock.request(), func(findings.Finding) {})
		require.NoError(t, err)
		return child
	}
	require.Contains(t, runChild("exit").exit.Calls, "TryLock(), Unlock()")
	judge := func(how string) findings.Finding {
		child := runChild(how)
		require.Zero(t, child.Remaining, "%s has ended the process: %s", how, child.exit.Crash())
		return child.Last()
	}
	require.Equal(t, verdict.Holds, judge("none").Verdict)
	for i, line := range strings.Split(panickingLock, "\n") {
		_, how, marked := strings.Cut(line, " // ")
		if !marked {
			continue
		}
		found := judge(how)
		require.Equal(t, cause.Panic, found.Cause, how)
		require.Equal(t, []string{fmt.Sprint("lock.go:", i+1)}, regexp.MustCompile(`lock\.go:\d+`).FindAllString(found.Run.String(), -1), how)
		require.Regexp(t, `TryLock\(\) = true, Unlock\(\)`, found.Run.Calls, how)
		require.NotEmpty(t, found.Run.Trace, how)
		require.NotContains(t, found.Run.String(), "not its own", how)
	}
}

// endsTwice exits if first is true, and again in its next call, which is in the next child.
const endsTwice = `
func (l *Lock) endIf(first bool) {
	if os.Remove(MARKER) == nil {
		os.Exit(4)
	}
	if first {
		_ = os.WriteFile(MARKER, nil, 0o600)
		os.Exit(3)
	}
}
`

// A child that ends before its first step has no finding, and must not change those of the child before it.
func TestLaterChildThatEndsEarlyKeepsTheResults(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	marker := filepath.Join(t.TempDir(), "ended")
	source := strings.ReplaceAll(endsTwice, "MARKER", strconv.Quote(marker))
	source = lockWithToken("\"crypto/rand\"\n\t\"os\"", "rand.Text()") + source
	source = strings.Replace(source, "	return l.client.Eval(", "	l.endIf(l.token == \"\")\n	return l.client.Eval(", 1)
	lock := Lock{Folder: writeFolder(t, map[string]string{"lock.go": source}), Bounds: explorer.Bounds{Expiries: noExpiry}}
	together, err := BuildTogether(t.Context(), root, []Lock{lock})
	require.NoError(t, err)
	defer together.Remove()
	lock.Together = together

	for step, length := range map[string]int{"a rule": 0, "a sequence": 2} { // the first one that calls Unlock before TryLock
		lock.Length = length
		c := conclude(t, lock)
		require.Equal(t, only(oracle.Sound), c.Broken, "%s: %s", step, c.Reason)
		require.True(t, c.Incomplete, step)
		require.Empty(t, c.Reason, step)
		require.Equal(t, length > 0, c.Last().Sequences, step)
		require.Equal(t, cause.Exit, c.Last().Cause, step)
		require.Contains(t, c.Methods, "TryLock", step)
	}
}

func TestPanicInAGroupNamesTheLocksLine(t *testing.T) {
	for group, file := range map[string]string{
		"sync.(*WaitGroup).Go":                   "sync/waitgroup.go",
		"golang.org/x/sync/errgroup.(*Group).Go": "golang.org/x/sync@v0.22.0/errgroup/errgroup.go",
	} {
		dump := "panic: no\n\ngoroutine 7 [running]:\n" +
			"lock.renew()\n\tlock/lock.go:12 +0x1\n" +
			group + ".func1()\n\t" + file + ":90 +0x1\n" +
			"created by " + group + " in goroutine 1\n\t" + file + ":80 +0x1\n"
		require.Equal(t, "lock/lock.go:12, in renew", new(executable).explainPanic(dump).At)
	}
}

// Only a sequence calls Unlock before TryLock, among the steps before the rules.
func TestLockThatEndsTheProcessInASequence(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	source := strings.Replace(lockWithToken("\"crypto/rand\"\n\t\"log\"", "rand.Text()"),
		"	return l.client.Eval(", "	if l.token == \"\" {\n		log.Fatal()\n	}\n	return l.client.Eval(", 1)
	lock := Lock{Folder: writeFolder(t, map[string]string{"lock.go": source}), Length: 2, Bounds: explorer.Bounds{Expiries: noExpiry}}
	together, err := BuildTogether(t.Context(), root, []Lock{lock})
	require.NoError(t, err)
	defer together.Remove()
	lock.Together = together

	c := conclude(t, lock)
	require.Equal(t, only(oracle.Sound), c.Broken)
	found := c.Violations[0]
	require.True(t, found.Sequences, found.Story)
	require.Contains(t, found.Story, "lock.go:31")
	require.Contains(t, found.Story, sequences.Calls(found.Replay()))
	require.NotEmpty(t, c.Rules, "the judge continues after that")

	lock.Schedule = found.Replay()
	require.Equal(t, found.Story, conclude(t, lock).Last().Story)
}
