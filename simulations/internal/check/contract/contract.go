// Package contract tests rules for locks, on any Redis. General rules are what every lock should do; the others
// are conventions of this project's locks, which their doc comments state. The package does not depend on worlds
// or races. Start with Test in this file. common.go, input.go, token.go and concurrent.go have the rules for all
// locks, waiting.go and network.go those for a lock that waits, and context.go those for a lock with a Context.
// Only the exercises check those in exercises.go, giving_up.go, handoff.go, recovery.go and renewal.go. process.go has
// the processes of a rule, check.go says how it fails, and transcript.go records the commands before that. refusal.go
// tells a second holder from a TryLock that waits. wire.go and delay.go inject network faults into a client.
// other_holder.go plays a holder whose key the lock must leave alone.
package contract

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// Helpers that can fail a rule belong in one of the helperFiles: a Failure has the innermost line outside them,
// because that is the line of the rule.

// Environment runs a test with an empty Redis. The clients from connect must not retry by themselves
// (MaxRetries: -1), because that would hide what a lock does. embedded.InBubble is an Environment.
type Environment func(t *testing.T, test func(t *testing.T, connect func() redis.UniversalClient))

const (
	lease      = 800 * time.Millisecond       // does not expire during a rule
	shortLease = 200 * time.Millisecond       // expires during a rule
	settleTime = 100*time.Millisecond + apart // until background calls have sent their commands, or wait
	promptly   = 150 * time.Millisecond       // limit for "at once", on a busy machine

	// apart is added to time limits, so that they do not end together with a pause of a lock that polls: of two timers
	// that end together, select takes any.
	apart = time.Microsecond
)

// General rules use whole seconds, because some locks round their leases, and generous limits, because some
// locks poll. Package oracle checks how long a waiter may take.
const (
	longLease  = 10 * time.Second
	briefLease = time.Second
)

// Rule is something that a lock should do.
type Rule struct {
	Name    string
	Promise string // in one sentence, in English; the catalogue has its translation
	Kind    Kind
	run     func(*ruleTest)
}

// PassesInvalidArguments reports whether the rule passes arguments such as a nil client, for which a panic is usual in Go.
func (r Rule) PassesInvalidArguments() bool {
	return r.Name == invalidArguments || r.Name == invalidArgumentsToLock
}

const (
	invalidArguments       = "invalid arguments"
	invalidArgumentsToLock = "wait: invalid arguments"
)

// Kind says which locks should keep a rule.
type Kind int

const (
	General    Kind = iota // every lock
	Shared                 // every lock in Go: goroutines can share it, and one of them must not acquire what another holds
	Convention             // the locks of this project: their errors, their keys, and what they do after a network fault
)

// Rules returns the rules that apply to a lock, the general ones first. Some apply only to locks with
// Lock(ctx, ttl) or Context(), and one only to locks without them.
func Rules(s locks.Subject) []Rule {
	var rules []Rule
	for _, group := range ruleGroups(s) {
		if group.applies {
			rules = append(rules, group.rules...)
		}
	}
	slices.SortStableFunc(rules, func(a, b Rule) int { return cmp.Compare(a.Kind, b.Kind) })
	return rules
}

// ruleGroup has the rules that need the same methods of a lock.
type ruleGroup struct {
	rules   []Rule
	applies bool
	whyNot  string
}

// ruleGroups returns all rules, and says which of them fit the methods of a lock.
func ruleGroups(s locks.Subject) []ruleGroup {
	lock := s.Sample()
	_, waits := lock.(locks.Waiter)
	_, notifies := lock.(locks.LossNotifier)
	return []ruleGroup{
		{commonContract, true, ""},
		{plainContract, !waits && !notifies, "the rule is for locks without Lock(ctx, ttl) and Context()"},
		{waitingContract, waits, "the lock has no method Lock(ctx, ttl)"},
		{contextContract, notifies, "the lock has no method Context()"},
	}
}

// Test runs a subtest for every rule. A rule that does not apply to the lock is skipped, with the reason.
func Test(t *testing.T, s locks.Subject, errs Errors, in Environment) {
	t.Helper()
	for _, group := range ruleGroups(s) {
		for _, r := range group.rules {
			t.Run(r.Name, func(t *testing.T) {
				if !group.applies {
					t.Skip(group.whyNot)
				}
				applies := r.Check(t, s, errs, in, func(f Failure) { t.Errorf("%s (%s)", f, f.Source) })
				if !applies && !t.Failed() {
					t.Skip("the lock has no token in its key")
				}
			})
		}
	}
}

// Check tests one rule, and returns false if it does not apply because the lock has no token in its key. If the
// lock breaks the rule, report receives the failure, which is not printed; t fails and its goroutine ends.
func (r Rule) Check(t *testing.T, s locks.Subject, errs Errors, in Environment, report func(Failure)) (applies bool) {
	t.Helper()
	in(t, func(t *testing.T, connect func() redis.UniversalClient) {
		rt := &ruleTest{t: t, ctx: t.Context(), subject: s, errs: errs, connect: connect, report: report,
			observer: connect(), name: s.Name + ": " + r.Name}
		rt.transcript = &transcript{name: rt.name, start: time.Now()}
		rt.transcript.recordCommands("test", rt.observer, "set", "del", "rpush")
		bubble.DescribeCalls(rt.transcript.withCalls)
		if s.As != nil {
			rt.subject.New = s.As(0).New
		}
		r.run(rt)
		if r.Kind == Convention {
			rt.eventually(3*lease, func() bool { return len(rt.keys()) == 0 }, i18n.Mark("keys in Redis at the end"), i18n.Text("none"), i18n.Text("some"))
		}
		applies = !rt.hasNoToken
	})
	return applies
}

// ruleTest is the test of one rule.
type ruleTest struct {
	t         *testing.T
	ctx       context.Context
	subject   locks.Subject
	errs      Errors
	connect   func() redis.UniversalClient
	observer  redis.UniversalClient // inspects and changes the keys of the lock
	name      string                // of the lock
	processes int                   // started so far
	report    func(Failure)

	transcript *transcript
	admitted   bool        // see Failure
	heldUntil  time.Time   // the process of the last mustLock certainly holds the lock until then; zero after mustUnlock
	observed   cause.Cause // see Failure.Cause
	hasRefused bool        // TryLock has returned false without an error, so an error is not how it refuses
	hasNoToken bool        // the lock stores no token in its key, and the rule is about one

	otherHolder atomic.Pointer[otherHolder] // is the latest one, or nil if the rule has none
}

// lockAsync calls Lock in the background, and returns when it waits.
func (rt *ruleTest) lockAsync(ctx context.Context, p *process) <-chan error {
	done := async(func() error { return p.Lock(ctx, briefLease) })
	time.Sleep(settleTime)
	return done
}

// joinQueue is lockAsync while another process holds the lock, and no process waits for it yet.
func (rt *ruleTest) joinQueue(ctx context.Context, p *process) <-chan error {
	done := async(func() error { return p.Lock(ctx, briefLease) })
	rt.settleQueue(1)
	return done
}

// lockCalls returns the calls that acquire the lock: TryLock, and Lock if the lock has it.
func (rt *ruleTest) lockCalls(p *process, ttl time.Duration) []func(context.Context) error {
	calls := []func(context.Context) error{
		func(ctx context.Context) error { _, err := p.TryLock(ctx, ttl); return err },
	}
	if _, waits := p.Locker.(locks.Waiter); waits {
		calls = append(calls, func(ctx context.Context) error { return p.Lock(ctx, ttl) })
	}
	return calls
}

// async makes a call in the background. The result arrives in the channel.
func async(call func() error) <-chan error {
	done := make(chan error, 1)
	go func() {
		defer bubble.Catch()
		done <- call()
	}()
	return done
}

// await returns the result of a background call. The rule fails if there is none within the limit.
func (rt *ruleTest) await(limit time.Duration, done <-chan error, what string) error {
	select {
	case err := <-done:
		return err
	case <-time.After(limit):
		time.Sleep(time.Nanosecond) // a call that ends at this instant must look the same in every run
		rt.fail(what, i18n.Sprintf("it to return within %s", limit), rt.transcript.stillWaiting())
		return nil
	}
}

// succeeds checks that a background call returns no error within the limit.
func (rt *ruleTest) succeeds(limit time.Duration, done <-chan error, what string) {
	rt.noError(rt.await(limit, done, what), what)
}

// hasSucceeded checks that a background call has already returned, without an error. expected says by when it had to.
func (rt *ruleTest) hasSucceeded(done <-chan error, what, expected string) {
	rt.check(len(done) > 0, what, expected, rt.transcript.stillWaiting())
	rt.noError(<-done, what)
}

// stillWaits checks that a background call of Lock has not returned, because another process holds the lock.
func (rt *ruleTest) stillWaits(done <-chan error) {
	rt.check(len(done) == 0, i18n.Mark("Lock while another process holds the lock"), i18n.Text("it to wait"), i18n.Text("an early return"))
}

// failsWith checks that a background call returns the wanted error within the limit.
func (rt *ruleTest) failsWith(wanted error, limit time.Duration, done <-chan error, what string) {
	rt.isError(rt.await(limit, done, what), wanted, what)
}

// inParallel starts nine goroutines, which call a function a number of times, or until it fails. nth is the
// number of the goroutine.
func (rt *ruleTest) inParallel(times int, do func(nth int) error) {
	var all []<-chan error
	for nth := range 9 {
		all = append(all, async(func() (err error) {
			for n := 0; n < times && err == nil; n++ {
				err = do(nth)
			}
			return err
		}))
	}
	var failed error
	for _, done := range all {
		failed = cmp.Or(failed, <-done)
	}
	rt.noError(failed, i18n.Mark("nine goroutines that share a *Lock"))
}

// eventually checks the condition until it is true.
func (rt *ruleTest) eventually(within time.Duration, condition func() bool, what, expected, got string) {
	for end := time.Now().Add(within); !condition(); time.Sleep(time.Millisecond) {
		rt.check(time.Now().Before(end), what, expected, got)
	}
}

func (rt *ruleTest) key() string { return rt.subject.KeyOf(rt.name) }

// remaining returns the TTL of the lock's key; -2ns: the key does not exist.
func (rt *ruleTest) remaining() time.Duration {
	return rt.observer.PTTL(context.Background(), rt.key()).Val()
}

// keys returns the keys of this rule. It omits those that may stay after a release: counters, and keys other
// than the lock's that expire, such as a receipt, or a list that wakes a waiter.
func (rt *ruleTest) keys() []string {
	keys, err := KeysOf(rt.observer, "*"+rt.name+"*")
	rt.noError(err, "KEYS")
	return slices.DeleteFunc(keys, func(key string) bool {
		if keeps := rt.subject.Keeps; keeps != "" && strings.HasSuffix(key, keeps) {
			return true
		}
		ttl, kind := rt.observer.PTTL(rt.ctx, key).Val(), rt.observer.Type(rt.ctx, key).Val()
		otherKeyThatExpires := ttl > 0 && key != rt.key()
		return kind == "none" || otherKeyThatExpires
	})
}
