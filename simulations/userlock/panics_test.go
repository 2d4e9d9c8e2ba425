package userlock

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/bubble"
	"redislocklab/simulations/contract"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/races"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
)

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
	if testing.Short() {
		t.Skip("slow")
	}
	lock := Lock{Folder: writeFolder(t, map[string]string{"lock.go": panickingLock}), Race: "crash-before-expire", Offline: true}
	built, err := lock.build(t.Context(), root)
	require.NoError(t, err)
	defer built.remove()
	judge := func(how string) Finding {
		t.Setenv("PANIC", how)
		child, err := built.judge(t.Context(), request{Lock: lock}, func(Finding) {})
		require.NoError(t, err)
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

func ruleNamed(subject locks.Subject, name string) contract.Rule {
	rules := contract.Rules(subject)
	return rules[slices.IndexFunc(rules, func(r contract.Rule) bool { return r.Name == name })]
}

func TestRuleThatTheLockEndsHasItsCalls(t *testing.T) {
	for want, end := range map[cause.Cause]func(){cause.Panic: func() { panic("no") }, cause.NeverReturns: func() { select {} }} {
		subject := fragileSubject(func(l *fragileLock, unlock func() error) error {
			if l.state {
				end()
			}
			l.state = true
			return unlock()
		})
		var problem *bubble.Problem
		inBubble := func(t *testing.T, test func(*testing.T, func() redis.UniversalClient)) {
			require.ErrorAs(t, tryWithDelay(t, test), &problem)
		}
		ruleNamed(subject, "acquire, release and acquire again").Check(t, subject, contract.Errors{}, inBubble, nil)
		require.Equal(t, want, problem.Cause)
		calls := regexp.MustCompile(`\w+\(\)( =)?`).FindAllString(problem.Calls, -1)
		require.Equal(t, []string{"TryLock() =", "Unlock() =", "TryLock() =", "Unlock()"}, calls, problem.Calls)
	}
}

func TestJudgeTakesNoStressTest(t *testing.T) {
	s := sessionFor(t, "plain delete")
	skipped := 0
	for _, step := range s.ruleSteps() {
		if ruleNamed(s.subject, step.RuleName).IsStressTest() {
			require.Equal(t, verdict.NotOffered, step.run(step.Finding).Verdict)
			skipped++
		}
	}
	require.Equal(t, 2, skipped)
}

// orderedLock records the order in which its objects acquire the lock.
type orderedLock struct {
	locks.Locker
	number int
	order  *[]int
}

func (l orderedLock) Lock(ctx context.Context, ttl time.Duration) error {
	err := l.Locker.(locks.Waiter).Lock(ctx, ttl)
	*l.order = append(*l.order, l.number)
	return err
}

func TestWaitersOfARuleAcquireInTheSameOrderInEveryRun(t *testing.T) {
	waitersInOrder := func() (order []int) {
		subject := flawedSubject("waits")
		rule, create, created := ruleNamed(subject, "wait: several waiters"), subject.New, 0
		subject.As, subject.New = nil, func(client redis.UniversalClient, name string) locks.Locker {
			created++
			return orderedLock{create(client, name), created, &order}
		}
		inBubble := func(t *testing.T, test func(*testing.T, func() redis.UniversalClient)) {
			require.NoError(t, tryWithDelay(t, test))
		}
		rule.Check(t, subject, contract.Errors{}, inBubble, func(f contract.Failure) { t.Error(f) })
		return order
	}
	first := waitersInOrder()
	require.Len(t, first, 6)
	for range 5 {
		require.Equal(t, first, waitersInOrder())
	}
}
