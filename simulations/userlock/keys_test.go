package userlock

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/toy"
)

func findKey(s *session) string {
	s.useKind()
	s.examine()
	return s.results.Key
}

// Other keys with the name of the lock, which remain after Unlock, are not taken for the lock.
func TestFindKeysAmongOthers(t *testing.T) {
	for what, ttl := range map[string]time.Duration{"a remark or a counter that expires": time.Hour, "a counter that stays": 0} {
		t.Run(what, func(t *testing.T) {
			s := session{t: t, subject: toy.Locker{Take: func(ctx context.Context, l *toy.Locker, lease time.Duration) (bool, error) {
				l.Key = "mutex:order"
				if err := l.Client.Set(ctx, "a:order", 1, ttl).Err(); err != nil {
					return false, err
				}
				n, err := l.Attempt(ctx, lease)
				return n > 0, err
			}}.Subject()}
			findKey(&s)
			require.Equal(t, "mutex:order", s.subject.KeyOf("order"))
		})
	}
}

// The name of the lock need not be a part of its key. Without a key, none is reported.
func TestFindKeyWithoutName(t *testing.T) {
	for _, key := range []string{"the only lock", ""} {
		s := session{t: t, subject: toy.Locker{Take: func(ctx context.Context, l *toy.Locker, lease time.Duration) (bool, error) {
			if l.Key = key; key == "" {
				return true, nil
			}
			n, err := l.Attempt(ctx, lease)
			return n > 0, err
		}}.Subject()}
		require.Equal(t, key, findKey(&s))
	}
}

// A key that belongs to a process, such as its heartbeat, is not taken for the lock, even if only that key expires.
func TestFindKeyBesideHeartbeat(t *testing.T) {
	s := session{t: t, subject: toy.Locker{Take: func(ctx context.Context, l *toy.Locker, lease time.Duration) (bool, error) {
		l.Key = "mutex:order"
		if err := l.Client.Set(ctx, "alive:host-1", 1, lease).Err(); err != nil {
			return false, err
		}
		return l.Client.SetNX(ctx, l.Key, l.Token, 0).Result()
	}}.Subject()}
	require.Equal(t, "mutex:order", findKey(&s))
}
