package examine

import (
	"context"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// These locks hide a reactingLock's Context, and report its loss in other ways.
type (
	withChannel      struct{ locks.Locker }
	withOtherContext struct{ locks.Locker }
	withFlag         struct{ locks.Locker }
	withCallback     struct{ locks.Locker }
)

func heldBy(l locks.Locker) context.Context { return l.(*reactingLock).held }

func (l withChannel) Done() <-chan struct{}      { return heldBy(l.Locker).Done() }
func (l withOtherContext) Work() context.Context { return heldBy(l.Locker) }
func (l withFlag) IsLost() bool                  { return heldBy(l.Locker).Err() != nil }
func (l withCallback) OnLost(f func())           { context.AfterFunc(heldBy(l.Locker), f) }

type withChannelAndContext struct{ *reactingLock }

func (l withChannelAndContext) Done() <-chan struct{} { return l.held.Done() }

type wrapper func(*reactingLock) locks.Locker

func hasChannel(l *reactingLock) locks.Locker { return withChannel{l} }

// judgeSignal runs one race, or all checks if race is "".
func judgeSignal(t *testing.T, wrap wrapper, reaction, race string, promises ...oracle.Invariant) conclusion.Conclusion {
	s := sessionFor(t, "", promises...)
	s.Race = race
	s.subject = locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		l := &reactingLock{client: client, key: "lock:{" + name + "}", percent: 33, reaction: strings.Fields(reaction)}
		l.held, l.stop = context.WithCancel(context.Background())
		return wrap(l)
	}}
	return concludeWithoutRules(s)
}

func TestReleaseAfterAReportThatTheJudgeCannotSee(t *testing.T) {
	const passItOn = "pass that on in the adapter"
	for name, test := range map[string]struct {
		wrap           wrapper
		reaction       string
		want           verdict.Verdict
		reason, advice string
	}{
		"a channel": {hasChannel, "tell release", verdict.NotJudged, "whether Done tells", "a method Context()"},
		"a context": {func(l *reactingLock) locks.Locker { return withOtherContext{l} }, "tell shorten",
			verdict.NotJudged, "whether Work tells", "a method Context()"},
		"no release": {hasChannel, "tell", verdict.Holds, "", ""},
		"a flag":     {func(l *reactingLock) locks.Locker { return withFlag{l} }, "tell release", verdict.Broken, "", passItOn},
		"a callback": {func(l *reactingLock) locks.Locker { return withCallback{l} }, "tell release",
			verdict.Broken, "", passItOn},
		"a channel next to Context": {func(l *reactingLock) locks.Locker { return withChannelAndContext{l} }, "release",
			verdict.Broken, "", "report the loss first"},
	} {
		t.Run(name, func(t *testing.T) {
			c := judgeSignal(t, test.wrap, test.reaction, races.RenewalGivesUp.Name)
			require.Equal(t, test.want, c.Verdict, c.Last().Run)
			require.Equal(t, test.want, c.Races[0].Verdict, "the race's own result says the same")
			require.Contains(t, c.Reason, test.reason)
			advice := strings.Join(c.Guidance, " ")
			require.Contains(t, advice, test.advice)
			require.Equal(t, test.advice == passItOn, strings.Contains(advice, passItOn))
		})
	}
}

func TestUnseenReportDoesNotMatterToOtherPromises(t *testing.T) {
	c := judgeSignal(t, hasChannel, "tell release", races.RenewalGivesUp.Name, oracle.OwnerOnly)
	require.Equal(t, verdict.Holds, c.Verdict, c.Reason)
}

// deletesAnyKey has a bug that no report excuses.
type deletesAnyKey struct{ withChannel }

func (l deletesAnyKey) Unlock(ctx context.Context) error {
	inner := l.Locker.(*reactingLock)
	inner.stop()
	return inner.client.Del(ctx, inner.key).Err()
}

func TestUnseenReportExcusesNoOtherViolation(t *testing.T) {
	c := judgeSignal(t, func(l *reactingLock) locks.Locker { return deletesAnyKey{withChannel{l}} }, "tell release", "")
	require.Equal(t, verdict.Broken, c.Verdict, c.Reason)
	require.Contains(t, c.Broken, oracle.OwnerOnly)
}
