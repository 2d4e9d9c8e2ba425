package examine

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// reactingLock renews its lease, and takes some steps after a failed renewal: "retry", "tell", "release" or "shorten".
// With "heartbeat", it sends another command before each renewal.
type reactingLock struct {
	client     redis.UniversalClient
	key, token string
	percent    time.Duration // of the TTL, between two renewals
	reaction   []string
	held       context.Context
	stop       context.CancelFunc
}

func (l *reactingLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	token := rand.Text()
	acquired, err := l.client.SetNX(ctx, l.key, token, ttl).Result()
	if acquired {
		l.token = token
		l.held, l.stop = context.WithCancel(context.Background())
		go l.watch(l.held, l.stop, token, ttl)
	}
	return acquired, err
}

func (l *reactingLock) watch(held context.Context, tell func(), token string, ttl time.Duration) {
	ctx, keys := context.Background(), []string{l.key}
	for {
		select {
		case <-held.Done():
			return
		case <-time.After(ttl * l.percent / 100):
		}
		if slices.Contains(l.reaction, "heartbeat") {
			l.client.Set(ctx, "alive", 1, time.Minute)
		}
		if l.client.Eval(ctx, renewScript, keys, token, ttl.Milliseconds()).Err() == nil {
			continue
		}
		for _, step := range l.reaction {
			switch step {
			case "retry":
				l.client.Eval(ctx, renewScript, keys, token, ttl.Milliseconds())
			case "tell":
				tell()
			case "shorten":
				l.client.Eval(ctx, renewScript, keys, token, 1)
			case "release":
				l.client.Eval(ctx, ReleaseScript, keys, token)
			}
		}
		return
	}
}

func (l *reactingLock) Context() context.Context { return l.held }

func (l *reactingLock) Unlock(ctx context.Context) error {
	l.stop()
	return l.client.Eval(ctx, ReleaseScript, []string{l.key}, l.token).Err()
}

func judgeReaction(t *testing.T, reaction string, tells bool, percent time.Duration) conclusion.Conclusion {
	s := sessionFor(t, "")
	s.Race = races.RenewalGivesUp.Name
	s.subject = toy.Only(locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		l := &reactingLock{client: client, key: "lock:{" + name + "}", percent: percent, reaction: strings.Fields(reaction)}
		l.held, l.stop = context.WithCancel(context.Background())
		return l
	}}, toy.Offers{Tells: tells})
	return concludeWithoutRules(s)
}

func TestWatchdogMustNotFreeTheLockSilently(t *testing.T) {
	for _, test := range []struct {
		reaction string
		tells    bool
		want     verdict.Verdict
	}{
		{"", false, verdict.Holds},
		{"retry", false, verdict.Holds},
		{"tell release", true, verdict.Holds},
		{"release", false, verdict.Broken},
		{"release", true, verdict.Broken},
		{"release tell", true, verdict.Broken},
		{"retry retry tell release", true, verdict.Holds},
		{"retry retry release tell", true, verdict.Broken},
		{"heartbeat", false, verdict.Holds},
		{"heartbeat release", false, verdict.Broken},
		{"shorten", false, verdict.Broken},
		{"retry release", false, verdict.Broken},
	} {
		for _, percent := range []time.Duration{5, 33, 50, 75} {
			t.Run(fmt.Sprintf("%+v every %d%%", test, percent), func(t *testing.T) {
				c := judgeReaction(t, test.reaction, test.tells, percent)
				require.Equal(t, test.want, c.Last().Verdict, c.Last().Run)
				require.Equal(t, test.want, c.Verdict)
				advises := strings.Contains(strings.Join(c.Guidance, " "), "report the loss first through Context")
				require.Equal(t, test.want == verdict.Broken, advises)
			})
		}
	}
}

// The race ends before this watchdog's first renewal.
func TestLateWatchdogStillGetsAVerdict(t *testing.T) {
	c := judgeReaction(t, "", false, 90)
	require.Equal(t, verdict.Holds, c.Verdict, c.Reason)
}

// The slow acquisition makes the lease expire during the race, as it can in a run that is late.
func TestExpiryIsNotBlamedOnAFailedRenewal(t *testing.T) {
	s := sessionFor(t, "")
	s.subject, s.traits.Renews = toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		defer time.Sleep(ttl / 3)
		return l.Client.SetNX(ctx, l.Key, l.Token, ttl).Result()
	}}.Subject(), []string{"TryLock"}
	step := s.raceStep(races.RenewalGivesUp.Name)
	found := step.run(step.Finding)
	require.True(t, found.HasEvent(trace.LeaseEnded), found.Run)
	require.Equal(t, verdict.Holds, found.Verdict, found.Run)
}

// While the race loses the heartbeat, the renewal gets through and cuts the lease short.
func TestWrongUnitIsNotBlamedOnAFailedRenewal(t *testing.T) {
	testlevel.Long(t)
	s := sessionFor(t, "")
	s.subject = busyHolder(func(ctx context.Context, l *toy.Locker) {
		l.Client.Set(ctx, "alive", 1, time.Minute)
		l.Client.Eval(ctx, renewScript, []string{l.Key}, l.Token, 10) // seconds, which PEXPIRE takes for milliseconds
	})
	c := concludeWithoutRules(s)
	found, _ := c.Race(races.RenewalGivesUp.Name)
	require.Equal(t, trace.ShortLease, found.Conflict().Conflict.Kind, found.Run)
	require.NotContains(t, strings.Join(c.Guidance, " "), "After a failed renewal")
}
