//go:build unix && long

package realredis_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/toy"
)

// setWithSeconds has the ways in which a lock can send SET with EX.
var setWithSeconds = map[string]func(ctx context.Context, l *toy.Locker, seconds any) error{
	"a command": func(ctx context.Context, l *toy.Locker, seconds any) error {
		return l.Client.Do(ctx, "set", l.Key, l.Token, "nx", "ex", seconds).Err()
	},
	"a script": func(ctx context.Context, l *toy.Locker, seconds any) error {
		return l.Client.Eval(ctx, "return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'EX', ARGV[2])", []string{l.Key}, l.Token, seconds).Err()
	},
	"a transaction": func(ctx context.Context, l *toy.Locker, seconds any) error {
		_, err := l.Client.TxPipelined(ctx, func(p redis.Pipeliner) error {
			return p.Do(ctx, "set", l.Key, l.Token, "nx", "ex", seconds).Err()
		})
		return err
	},
}

// verdictOf plays a race in real time with a lock that has this TryLock. The server must not get the blame.
func verdictOf(t *testing.T, name string, take func(context.Context, *toy.Locker, time.Duration) (bool, error)) verdict.Verdict {
	race, err := races.Find(name)
	require.NoError(t, err)
	subject, server := toy.Locker{Take: take}.Subject(), asRedis(realredis.Start(t))
	report, err := realredis.Play(t, race.For(races.Traits{RealTime: true}), subject, race.Lease(), server)
	if errors.Is(err, realredis.ErrSlow) {
		t.Skip(err)
	}
	require.NoError(t, err)
	return report.Verdict
}

// A lock may refuse a short TTL, but it must not pass if it refuses every TTL.
func TestBadNumberIsTheLocksError(t *testing.T) {
	for name, set := range setWithSeconds {
		t.Run(name, func(t *testing.T) {
			for _, seconds := range []any{0, 0.8} {
				take := func(ctx context.Context, l *toy.Locker, _ time.Duration) (bool, error) {
					err := set(ctx, l, seconds)
					return err == nil, err
				}
				require.Equal(t, verdict.NotOffered, verdictOf(t, "short-ttl", take), seconds)
				require.Contains(t, []verdict.Verdict{verdict.Broken, verdict.NotJudged}, verdictOf(t, "misdelete", take), seconds)
			}
		})
	}
}

func TestLockThatIgnoresABadNumberIsBroken(t *testing.T) {
	require.Equal(t, verdict.Broken, verdictOf(t, "short-ttl", func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		return !errors.Is(setWithSeconds["a command"](ctx, l, ttl.Seconds()), redis.Nil), nil
	}))
}

func TestRefusalMayLeaveAKeyThatExpires(t *testing.T) {
	require.Equal(t, verdict.NotOffered, verdictOf(t, "short-ttl", func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		l.Client.SetNX(ctx, l.Key, l.Token, time.Second)
		return false, l.Client.Do(ctx, "expire", l.Key, ttl.Seconds()).Err()
	}))
}
