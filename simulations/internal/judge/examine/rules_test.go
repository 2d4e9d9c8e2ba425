package examine

import (
	"context"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

func ruleNamed(subject locks.Subject, name string) contract.Rule {
	rules := contract.Rules(subject)
	return rules[slices.IndexFunc(rules, func(r contract.Rule) bool { return r.Name == name })]
}

// problemOf returns how the lock ends the test of a rule.
func problemOf(t *testing.T, rule contract.Rule, subject locks.Subject) (problem *bubble.Problem) {
	inBubble := func(t *testing.T, test func(*testing.T, func() redis.UniversalClient)) {
		require.ErrorAs(t, tryWithDelay(t, test), &problem, rule.Name)
	}
	rule.Check(t, subject, contract.Errors{}, inBubble, func(f contract.Failure) { t.Error(f) })
	return problem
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
		problem := problemOf(t, ruleNamed(subject, "acquire, release and acquire again"), subject)
		require.Equal(t, want, problem.Cause)
		calls := regexp.MustCompile(`\w+\(\w*\)( =)?`).FindAllString(problem.Calls, -1)
		require.Equal(t, []string{"TryLock(10s) =", "Unlock() =", "TryLock(10s) =", "Unlock()"}, calls, problem.Calls)
	}
}

// panicsAtOnce panics in every call that may send a command.
type panicsAtOnce struct{ locks.LossNotifier }

func (panicsAtOnce) TryLock(context.Context, time.Duration) (bool, error) { panic("TryLock") }
func (panicsAtOnce) Lock(context.Context, time.Duration) error            { panic("Lock") }
func (panicsAtOnce) Unlock(context.Context) error                         { panic("Unlock") }

func TestEveryRuleRecordsItsCalls(t *testing.T) {
	subject := locks.Subject{Name: "panicsAtOnce", New: func(client redis.UniversalClient, name string) locks.Locker {
		return panicsAtOnce{simulations.Stages()[4].New(client, name).(locks.LossNotifier)}
	}}
	for _, rule := range slices.Concat(contract.Rules(subject), contract.ExerciseRules(subject), contract.HandoffRules(), contract.RenewalRules()) {
		require.Regexp(t, `Lock\(\S+\)|Unlock\(\)`, problemOf(t, rule, subject).Calls, rule.Name)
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

func TestEveryRuleHasItsOwnSchedule(t *testing.T) {
	names := map[string]string{}
	for _, stage := range simulations.Stages() {
		for _, rule := range contract.Rules(stage) {
			schedule := findings.RuleSchedule(rule.Name)
			require.Regexp(t, `^rule:[\w-]+$`, schedule, "a shell must not change it")
			if other, found := names[schedule]; found {
				require.Equal(t, other, rule.Name)
			}
			names[schedule] = rule.Name
		}
	}
	require.Contains(t, names, findings.RuleSchedule(ruleEndsAtUnlock))
}

func TestLateReplyChecksExist(t *testing.T) {
	var names []string
	for _, race := range simulations.Scenarios() {
		names = append(names, race.Name)
	}
	for _, rule := range contract.ExerciseRules(simulations.Stages()[3]) {
		names = append(names, rule.Name)
	}
	require.Subset(t, names, lateReplyChecks)
}

// The learner sees what was printed in the last run, so that must be the one that fails.
func TestRepetitionEndsWithTheFirstFailure(t *testing.T) {
	s := new(session)
	s.Checklist = new(Checklist)
	for failsIn := 1; failsIn <= lateReplyRuns; failsIn++ {
		runs := 0
		found := s.repeatIfRandom("wait-budget", func() findings.Finding {
			if runs++; runs == failsIn {
				return findings.Finding{Verdict: verdict.Broken}
			}
			return findings.Finding{Verdict: verdict.Holds}
		})
		require.Equal(t, verdict.Broken, found.Verdict)
		require.Equal(t, failsIn, runs)
	}
}
