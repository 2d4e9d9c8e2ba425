package examine

import (
	"context"
	"crypto/rand"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

// scriptedLock has a watchdog, and runs its two scripts in the given ways.
type scriptedLock struct {
	client           redis.UniversalClient
	key, token       string
	renewal, release string
	stop             context.CancelFunc
}

func (l *scriptedLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	token := rand.Text()
	if acquired, err := l.client.SetNX(ctx, l.key, token, ttl).Result(); !acquired {
		return false, err
	}
	ctx, l.stop = context.WithCancel(context.Background())
	l.token = token
	go func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(ttl * 3 / 10):
				_ = l.run(ctx, l.renewal, ifOwner+"return redis.call('PEXPIRE', KEYS[1], ARGV[2])", token, ttl.Milliseconds())
			}
		}
	}()
	return true, nil
}

func (l *scriptedLock) Unlock(ctx context.Context) error {
	l.stop()
	return l.run(ctx, l.release, ReleaseScript, l.token)
}

func (l *scriptedLock) run(ctx context.Context, how, text string, args ...any) error {
	script, keys := redis.NewScript(text), []string{l.key}
	switch how {
	case "Eval":
		return script.Eval(ctx, l.client, keys, args...).Err()
	case "wrong token":
		args[0] = "wrong"
	case "EvalSha":
		return script.EvalSha(ctx, l.client, keys, args...).Err()
	case "drops the error":
		script.EvalSha(ctx, l.client, keys, args...)
		return nil
	case "pipeline", "longer pipeline", "transaction":
		pipe := l.client.Pipeline()
		if how == "transaction" {
			pipe = l.client.TxPipeline()
		} else if how == "longer pipeline" {
			pipe.Exists(ctx, l.key)
		}
		script.Run(ctx, pipe, keys, args...)
		_, err := pipe.Exec(ctx)
		return err
	case "loads", "begins without a hash":
		hash := map[string]string{"loads": script.Hash()}[how]
		if err := l.client.EvalSha(ctx, hash, keys, args...).Err(); !errors.Is(err, redis.ErrNoScript) {
			return err
		}
		return l.client.EvalSha(ctx, l.client.ScriptLoad(ctx, text).Val(), keys, args...).Err()
	}
	return script.Run(ctx, l.client, keys, args...).Err()
}

func concludeScripted(t *testing.T, renewal, release, race string) (c conclusion.Conclusion, advice string) {
	s := sessionFor(t, "")
	s.Race = race
	s.subject = locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return &scriptedLock{client: client, key: "lock:{" + name + "}", renewal: renewal, release: release, stop: func() {}}
	}}
	c = concludeWithoutRules(s)
	return c, conclusion.Remark(c.Last()) + strings.Join(c.GuidanceInMarkdown(), " ")
}

func TestAScriptThatIsNeverSentIsNamed(t *testing.T) {
	for _, how := range []string{"EvalSha", "drops the error", "pipeline", "longer pipeline", "transaction"} {
		for _, other := range []string{"Run", "Eval", "loads"} {
			for script, ways := range map[string][2]string{"renewal": {how, other}, "release": {other, how}} {
				t.Run(script+" "+how+" beside "+other, func(t *testing.T) {
					c, advice := concludeScripted(t, ways[0], ways[1], "overrun")
					require.Equal(t, verdict.Broken, c.Verdict, c.Last().Run)
					require.Regexp(t, "NOSCRIPT.*Script.Run.*Script.Eval", advice)
					require.NotRegexp(t, "sent no command|Compare the key|make job|make stage", advice)
				})
			}
		}
	}
}

func TestAScriptThatIsSentIsNotBlamed(t *testing.T) {
	for _, how := range []string{"Run", "Eval", "loads", "begins without a hash"} {
		for _, race := range []string{"stop-the-world", "holder-crash"} {
			_, advice := concludeScripted(t, how, how, race)
			require.NotContains(t, advice, "NOSCRIPT", "%s in %s", how, race)
		}
	}
}

func TestAnUnsentRenewalDoesNotHideAnotherBugInTheRelease(t *testing.T) {
	_, advice := concludeScripted(t, "EvalSha", "wrong token", "overrun")
	require.Regexp(t, "Compare the key.*NOSCRIPT", advice)
}
