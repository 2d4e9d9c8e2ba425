package contract

import (
	"context"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"math/big"
	"math/rand/v2"
	"strconv"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/support/toy"
)

const (
	comparesAll    = `redis.call('GET', KEYS[1]) == ARGV[1]`
	comparesPrefix = `string.sub(redis.call('GET', KEYS[1]), 1, 6) == string.sub(ARGV[1], 1, 6)`
)

// checkTokens runs a rule on a lock that stores token(n) in the nth acquisition and deletes its key if the condition is true.
func checkTokens(t *testing.T, rule func(*ruleTest), condition string, token func(n int) string) (f Failure, applies bool) {
	acquisitions := 0
	subject := toy.Locker{
		Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
			acquisitions++
			l.Token = token(acquisitions)
			return l.Client.SetNX(ctx, l.Key, l.Token, ttl).Result()
		},
		Give: func(ctx context.Context, l *toy.Locker) error {
			script := "return " + condition + " and redis.call('DEL', KEYS[1]) or 0"
			if l.Client.Eval(ctx, script, []string{l.Key}, l.Token).Val() != int64(1) {
				return errNotHeld
			}
			return nil
		},
	}.Subject()
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		f = failureOf(func(rt *ruleTest) {
			rt.t, rt.ctx, rt.name, rt.subject = t, t.Context(), shownName, subject
			rt.connect, rt.observer, rt.transcript.name = connect, connect(), shownName
			rule(rt)
			applies = !rt.hasNoToken
		})
	})
	return f, applies
}

var encodings = map[string]func(n uint64) string{
	"hex":     func(n uint64) string { return strconv.FormatUint(n, 16) },
	"decimal": func(n uint64) string { return strconv.FormatUint(n, 10) },
	"base 36": func(n uint64) string { return strconv.FormatUint(n, 36) },
	"base 62": func(n uint64) string { return new(big.Int).SetUint64(n).Text(62) },
	"base 64": func(n uint64) string { return base64.StdEncoding.EncodeToString(binary.BigEndian.AppendUint64(nil, n)) },
	"base 64 without padding or leading zeros": func(n uint64) string {
		return base64.RawURLEncoding.EncodeToString(new(big.Int).SetUint64(n).Bytes())
	},
}

// requireTokenRules checks that both rules apply to these tokens, and that only a partial comparison breaks one.
func requireTokenRules(t *testing.T, token func(n int) string) {
	for _, rule := range []func(*ruleTest){(*ruleTest).newToken, (*ruleTest).wholeToken} {
		failure, applies := checkTokens(t, rule, comparesAll, token)
		require.Empty(t, failure.What, failure.String())
		require.True(t, applies)
	}
	failure, _ := checkTokens(t, (*ruleTest).wholeToken, comparesPrefix, token)
	require.NotEmpty(t, failure.What)
}

func TestTokensOf63RandomBitsPass(t *testing.T) {
	for name, encode := range encodings {
		for _, unlucky := range []int{0, 1, 2, 10} { // so many tokens are short by chance
			t.Run(fmt.Sprint(name, "/", unlucky), func(t *testing.T) {
				random := rand.New(rand.NewPCG(1, 2))
				requireTokenRules(t, func(n int) string {
					if n <= unlucky {
						return encode(1<<47 + random.Uint64N(1<<47))
					}
					return encode(random.Uint64N(1 << 63))
				})
			})
		}
	}
}

func TestARandomTokenMayLookLikeAWord(t *testing.T) {
	requireTokenRules(t, func(n int) string { return "abcdefghijklmnopqrstuvwxyz"[n%13:][:13] })
}

func TestAConstantWordIsNoToken(t *testing.T) {
	for _, word := range []string{"1", "locked", "acquired", "placeholder", "held-by-app-1"} {
		for _, rule := range []func(*ruleTest){(*ruleTest).newToken, (*ruleTest).wholeToken} {
			failure, applies := checkTokens(t, rule, "true", func(int) string { return word })
			require.Empty(t, failure.What, word)
			require.False(t, applies, word)
		}
	}
}

func TestAProcessIDWithACounterIsTooShort(t *testing.T) {
	for _, pid := range []int{1, 1001, 4194304} {
		for _, format := range []string{"%d%d", "%d-%d", "%x:%x", "%d-%06d", "pid-%d-%d", "%[2]d-pid-%[1]d"} {
			token := func(n int) string { return fmt.Sprintf(format, pid, n) }
			failure, _ := checkTokens(t, (*ruleTest).newToken, comparesAll, token)
			require.Contains(t, failure.Expected, "at least 11 random characters", token(1))
			require.Contains(t, failure.Got, "too short", token(1))
		}
	}
}
