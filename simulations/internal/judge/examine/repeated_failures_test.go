package examine

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// retryPolicy says when a retryingLock renews its lease, and when it gives up.
type retryPolicy struct {
	pause     time.Duration // after a failed renewal; 0: until the next period
	tries     int           // 0: until the lease expires
	oneScript bool          // the renewal and the release differ only in their last argument
	tellsLate bool          // only the timer reports the loss
}

// retryingLock renews its lease every fifth of the TTL. When it gives up, it reports the loss and then releases the lock.
// A timer also reports the loss if no renewal has succeeded for seven tenths of the TTL.
type retryingLock struct {
	retryPolicy
	client     redis.UniversalClient
	key, token string
	held       context.Context
	stop       context.CancelFunc
}

func (l *retryingLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	token, sent := rand.Text(), time.Now()
	acquired, err := l.client.SetNX(ctx, l.key, token, ttl).Result()
	if acquired {
		l.token = token
		l.held, l.stop = context.WithCancel(context.Background())
		go l.watch(l.held, l.stop, token, ttl, sent)
	}
	return acquired, err
}

func (l *retryingLock) watch(held context.Context, tell func(), token string, ttl time.Duration, renewed time.Time) {
	timer := time.AfterFunc(ttl*7/10, tell)
	defer timer.Stop()
	for failures := 0; (l.tries == 0 || failures < l.tries) && time.Since(renewed) < ttl; {
		pause := ttl / 5
		if failures > 0 && l.pause > 0 {
			pause = l.pause
		}
		select {
		case <-held.Done():
			return
		case <-time.After(pause):
		}
		if sent := time.Now(); l.setTTL(token, ttl) == nil {
			failures, renewed = 0, sent
			timer.Reset(ttl*7/10 - time.Since(sent))
		} else {
			failures++
		}
	}
	if !l.tellsLate {
		tell()
	}
	_ = l.setTTL(token, 0)
	<-held.Done()
}

// setTTL renews the lease, or releases the lock if ttl is 0.
func (l *retryingLock) setTTL(token string, ttl time.Duration) error {
	script := renewScript
	if ttl == 0 && !l.oneScript {
		script = ReleaseScript
	}
	return l.client.Eval(context.Background(), script, []string{l.key}, token, ttl.Milliseconds()).Err()
}

func (l *retryingLock) Context() context.Context { return l.held }

func (l *retryingLock) Unlock(context.Context) error {
	l.stop()
	return l.setTTL(l.token, 0)
}

// Without Context, the lock's report reaches no holder, so its release is silent.
func TestWatchdogMustNotReleaseSilentlyAfterSeveralFailures(t *testing.T) {
	for name, policy := range map[string]retryPolicy{
		"tries in quick succession":     {pause: time.Millisecond, tries: 3},
		"many tries":                    {pause: 100 * time.Millisecond, tries: 20},
		"one try per period":            {tries: 3},
		"one script":                    {pause: time.Millisecond, tries: 3, oneScript: true},
		"one script and try per period": {tries: 2, oneScript: true},
		"a timer that tells soon after": {tries: 3, tellsLate: true},
		"retries all through the race":  {pause: time.Millisecond},
		"one retry in every period":     {},
	} {
		for _, tells := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, tells: %t", name, tells), func(t *testing.T) {
				s := sessionFor(t, "")
				s.Race = races.RenewalGivesUp.Name
				s.subject = toy.Only(locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
					l := &retryingLock{retryPolicy: policy, client: client, key: "lock:{" + name + "}"}
					l.held, l.stop = context.WithCancel(context.Background())
					return l
				}}, toy.Offers{Tells: tells})
				want := verdict.Holds
				if policy.tries > 0 && (!tells || policy.tellsLate) {
					want = verdict.Broken
				}
				c := concludeWithoutRules(s)
				require.Equal(t, want, c.Verdict, c.Last().Run)
				advises := strings.Contains(strings.Join(c.Guidance, " "), "report the loss first through Context")
				require.Equal(t, want == verdict.Broken, advises)
			})
		}
	}
}
