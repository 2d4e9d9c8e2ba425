package userlock

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/parent"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
)

// A failure of the judge's own test says nothing about the lock, whatever the test is called.
func TestExplainAFailedTest(t *testing.T) {
	for test, output := range map[string]string{"TestJudge": "printed\n", "TestLock": "no newline"} {
		for want, lock := range map[cause.Cause]Lock{cause.JudgeFailed: {}, cause.Irreproducible: {Checklist: &Checklist{}}} {
			printed, e := (&executable{named: lock}).explainExit(parent.Ending{}, output+"--- FAIL: "+test+" (0.00s)\n")
			require.Equal(t, output, printed)
			require.Equal(t, want, e.cause)
			require.NotEmpty(t, e.reason)
			require.False(t, e.crashed())
		}
	}
}

// The lab's commands reject these requests. Here they reach the child, where they cause a t.Fatal.
func TestFatalOfTheLabIsNoExitOfTheLock(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	for _, lock := range []Lock{{Folder: "stage3_lua"}, programWith(t, limitedPrefix)} {
		inRace, inExploration := lock, lock
		inRace.Race, inExploration.Bounds.Actors = "no-such-race", 99
		for message, lock := range map[string]Lock{"no-such-race": inRace, "use 1 to": inExploration} {
			c := concludeLock(t, lock)
			require.Equal(t, verdict.NotJudged, c.Verdict, c.Crash)
			require.Equal(t, cause.JudgeFailed, c.Cause, c.Reason)
			require.Contains(t, c.Reason, message)
		}
	}
}

func TestFirstCrashCountsMoreThanAReason(t *testing.T) {
	killed, refused := exit{cause: cause.Killed, reason: "killed"}, exit{cause: cause.ProgramRefused, reason: "refused"}
	stuck, silent := exit{cause: cause.Stuck}, exit{cause: cause.SilentExit}
	for _, test := range []struct {
		exits   []exit
		decides exit
		reason  string
	}{
		{[]exit{killed, refused}, killed, "killed"},
		{[]exit{stuck, silent}, stuck, ""},
		{[]exit{killed, stuck, silent}, stuck, "killed"},
		{[]exit{stuck, killed, refused}, stuck, "killed"},
	} {
		var j Judged
		for _, e := range test.exits {
			j.processEnded(e)
		}
		require.Equal(t, Judged{Cause: test.decides.cause, Crash: test.decides.crash(), Reason: test.reason, ended: test.decides}, j)
	}
}

func TestReasonOfALaterChildIsKeptUnlessTheLockIsBroken(t *testing.T) {
	killed := exit{cause: cause.Killed, reason: "killed"}
	holds := Finding{Race: "misdelete", Verdict: verdict.Holds}
	broken := Finding{Race: "misdelete", Verdict: verdict.Broken, Invariant: oracle.Sound}
	for _, test := range []struct {
		earlier Finding
		exit    exit
		verdict verdict.Verdict
		reason  string
	}{
		{holds, killed, verdict.NotJudged, "killed"},
		{holds, exit{cause: cause.SilentExit}, verdict.NotJudged, "the judge skipped some steps"},
		{broken, killed, verdict.Broken, ""},
	} {
		j := Judged{Findings: []Finding{test.earlier}}
		j.endedBeforeFirstStep(outcome{exit: test.exit}, Lock{})
		c := j.Conclude(Lock{})
		require.Equal(t, test.verdict, c.Verdict)
		require.Equal(t, test.reason, c.Reason)
		require.True(t, c.Incomplete)
	}
}

func TestCrashOfAHandlerDoesNotBlameTheLock(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	for language, name := range map[string]string{"en": " handler", "zh": "你的代码"} {
		i18n.Use(language)
		for c := range crashes {
			j := Judged{}
			j.processEnded(exit{cause: c, culprit: cause.Handler, at: "a.go:4", detail: "detail"})
			sentence, fatal := j.CrashParts()
			require.Contains(t, sentence, name, c)
			require.NotRegexp(t, `\block\b|锁`, j.Crash)
			require.Equal(t, c == cause.Fatal || c == cause.Exit, fatal != "", c)
		}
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
		child, err := built.judge(t.Context(), request{Lock: lock}, func(Finding) {})
		require.NoError(t, err)
		return child
	}
	require.Contains(t, runChild("exit").exit.calls, "TryLock(), Unlock()")
	judge := func(how string) Finding {
		child := runChild(how)
		require.Zero(t, child.Remaining, "%s has ended the process: %s", how, child.exit.crash())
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

// fragileLock is stage 3, with a function around its Unlock.
type fragileLock struct {
	locks.Locker
	around func(l *fragileLock, call func() error) error
	state  bool
}

func (l *fragileLock) Unlock(ctx context.Context) error {
	return l.around(l, func() error { return l.Locker.Unlock(ctx) })
}

func fragileSubject(around func(l *fragileLock, unlock func() error) error) locks.Subject {
	stage := simulations.Stages()[2]
	return locks.Subject{Name: "fragile", New: func(client redis.UniversalClient, name string) locks.Locker {
		return &fragileLock{Locker: stage.New(client, name), around: around}
	}}
}

var panicsIfUnlockFails = fragileSubject(func(l *fragileLock, unlock func() error) error {
	if unlock() != nil {
		panic("Unlock has failed")
	}
	return nil
})

func TestPanicInARunHasThatRun(t *testing.T) {
	race, err := races.Find("misdelete")
	require.NoError(t, err)
	bounds := explorer.Bounds{Actors: 2, Expiries: 1}
	explored := explorer.Explore(t, panicsIfUnlockFails, bounds)
	require.Positive(t, explored.Schedules)
	replayed := explorer.Replay(t, panicsIfUnlockFails, bounds, explored.Schedule)
	require.Equal(t, explored.String(), replayed.String())
	for _, run := range []verdict.Report{explored, simulations.NewRunner(panicsIfUnlockFails).Play(t, race.Scenario)} {
		require.Equal(t, cause.Panic, run.Cause)
		require.NotEmpty(t, run.Trace)
		require.Contains(t, run.String(), "TryLock() = true, Unlock()")
	}
}

// The lab ends the goroutines of a process that crashes, which runs their deferred calls. A real crash does not.
func TestDeferredCallsOfACrashedProcessDoNotCount(t *testing.T) {
	subject := fragileSubject(func(l *fragileLock, unlock func() error) error {
		defer func() {
			if l.state {
				panic("unlock of unlocked mutex")
			}
		}()
		l.state = true
		err := unlock()
		l.state = false
		return err
	})
	bounds := explorer.Bounds{Actors: 2, Expiries: noExpiry, Faults: 1, OnlyCrashes: true}
	explorer.Explore(t, subject, bounds).Require(t, verdict.Holds, "")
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
		require.Equal(t, "lock/lock.go:12, in renew", new(executable).explainPanic(dump).at)
	}
}
