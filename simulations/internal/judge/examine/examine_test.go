package examine

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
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

func constant(lease time.Duration) func(time.Duration) time.Duration {
	return func(time.Duration) time.Duration { return lease }
}

// ownLeases are words for flawedLock.
var ownLeases = map[string]func(ttl time.Duration) time.Duration{
	"3s":             constant(3 * time.Second),
	"5m":             constant(5 * time.Minute),
	"margin":         func(ttl time.Duration) time.Duration { return ttl + 5*time.Second },
	"a short margin": func(ttl time.Duration) time.Duration { return ttl + time.Second/2 },
	"down, and more": func(ttl time.Duration) time.Duration { return ttl.Truncate(time.Second) + time.Second/2 },
	"up":             roundUp,
	"twice":          func(ttl time.Duration) time.Duration { return 2 * ttl },

	"at most 15s":         func(ttl time.Duration) time.Duration { return min(ttl, 15*time.Second) },
	"times 1000":          func(ttl time.Duration) time.Duration { return 1000 * ttl },
	"times 60":            func(ttl time.Duration) time.Duration { return 60 * ttl },
	"constant times 1000": constant(10_000 * time.Second),
	"by 1000":             func(ttl time.Duration) time.Duration { return max(ttl/1000, time.Millisecond) },
	"half":                func(ttl time.Duration) time.Duration { return ttl / 2 },
}

// concludeWithFaults explores with an expiry, and with a crash.
func concludeWithFaults(t *testing.T, lock string) conclusion.Conclusion {
	s := sessionFor(t, lock)
	s.Bounds.Expiries, s.Bounds.Faults, s.Bounds.OnlyFaults = 1, 1, "ck"
	return concludeWithoutRules(s)
}

func TestLockIsJudgedWithItsOwnLease(t *testing.T) {
	testlevel.Long(t)
	for lease, sentence := range map[string]string{
		"3s":             "The lease is always 3s, whatever the TTL.",
		"5m":             "The lease is always 300s, whatever the TTL.",
		"margin":         "The lease is the TTL plus 5s.",
		"down, and more": "The lease is the TTL in whole seconds (rounded down) plus 0.5s.",
		"up":             "The lease is the TTL in whole seconds (rounded up).",
		"twice":          "The lease is 2 times the TTL.",
	} {
		t.Run(lease, func(t *testing.T) {
			c := concludeWithFaults(t, lease)
			require.Equal(t, verdict.Holds, c.Verdict, "%s %v", c.Reason, c.Violations)
			require.Contains(t, c.Assumptions, sentence)
			requireModest(t, c)
			overrun, _ := c.Race("overrun")
			require.Equal(t, verdict.Broken, overrun.Verdict, "the work must outlast this lease")

			c = concludeWithFaults(t, lease+"; looks, then deletes")
			require.Equal(t, "AAAtBA", c.Violations[0].Replay(), "a tick must end this lease")
			require.Equal(t, "3", c.Solution(c.Violations[0]))

			triesWatchdog := lease == "5m" || lease == "margin"
			if !triesWatchdog {
				return
			}
			c = concludeWithFaults(t, lease+"; watchdog")
			require.Equal(t, verdict.Holds, c.Verdict, "%s %v", c.Reason, c.Violations)
			require.Contains(t, concludeWithFaults(t, lease+"; watchdog; plain expire").Broken, oracle.OwnerOnly)
			require.Contains(t, concludeWithFaults(t, lease+"; watchdog; wrong unit").Broken, oracle.NoOrphan)
		})
	}
}

// A lost reply delays a lock that polls by one lease, however long that is.
func TestDelayIsMeasuredInLeases(t *testing.T) {
	testlevel.Long(t)
	for _, lease := range []string{"3s", "5m", "margin", "twice"} {
		c := concludeWithoutRules(sessionFor(t, lease+"; waits"))
		lost, _ := c.Race("lost-reply")
		require.Equal(t, conclusion.Delay, conclusion.ConsequenceOf(lost), "%s\n%s", lease, lost.Run)
		require.True(t, c.ExcusesLostReply(lost), lease)
	}
}

// A wait with very many attempts is no endless call, whether the pause is short or the lease is long.
func TestWaiterThatPollsOftenIsSound(t *testing.T) {
	testlevel.Long(t)
	for lock, want := range map[string]verdict.Verdict{"waits; polls fast": verdict.NotJudged, "waits; 5m": verdict.Holds} {
		s := sessionFor(t, lock, oracle.OwnerOnly)
		s.Bounds.Expiries, s.Bounds.Faults, s.Bounds.OnlyFaults = 1, 1, "k"
		s.examine()
		found := s.exploreOnce(s.Bounds)
		require.Equal(t, want, found.Verdict, "%s: %s", lock, found.Sentence())
	}
}

func TestWrongLeaseRemainsABug(t *testing.T) {
	for lease, promise := range map[string]oracle.Invariant{
		"times 1000": oracle.NoOrphan, "times 60": oracle.NoOrphan, "constant times 1000": oracle.NoOrphan,
		"by 1000": oracle.OwnerOnly, "half": oracle.OwnerOnly,
	} {
		c := concludeWithoutRules(sessionFor(t, lease))
		require.Contains(t, c.Broken, promise, lease)
		require.Empty(t, c.Lease, lease)
	}
}

// A program that sends the end of its lease, by its own clock, loses a few milliseconds.
func TestLeaseIsMeasuredWithATolerance(t *testing.T) {
	const late = 30 * time.Millisecond
	require.Nil(t, leaseRuleOf(firstTTL-late, findings.SecondTTL-2*late, 200*time.Millisecond).leaseOf)
	require.Equal(t, 8*time.Second, leaseRuleOf(8*time.Second-late, 8*time.Second, 200*time.Millisecond).leaseOf(time.Second))
}
