package examine

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

var usersKeys = []string{"stock", "lock:nightly-job", "lock:order"}

// useServerWithData sets REDIS_URL, as if data had appeared after the judge found the database empty. At the end of the test, no
// command may have read or changed the server's keys.
func useServerWithData(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t, "--maxmemory-policy", "allkeys-lfu")
	t.Setenv("REDIS_URL", "redis://"+server.Addr())
	ctx, client := context.Background(), server.Client()
	uses := map[string]int64{}
	require.NoError(t, client.ConfigSet(ctx, "lfu-log-factor", "0").Err()) // count every use
	require.NoError(t, client.ConfigSet(ctx, "lfu-decay-time", "0").Err())
	for _, key := range usersKeys {
		require.NoError(t, client.Set(ctx, key, "mine", 0).Err())
		uses[key] = client.ObjectFreq(ctx, key).Val()
	}
	t.Cleanup(func() {
		defer client.Close()
		require.ElementsMatch(t, usersKeys, client.Keys(ctx, "*").Val())
		for _, key := range usersKeys {
			require.Equal(t, uses[key], client.ObjectFreq(ctx, key).Val(), key)
			require.Equal(t, "mine", client.Get(ctx, key).Val(), key)
		}
	})
}

func replayOnServer(t *testing.T, subject locks.Subject, race string) conclusion.Conclusion {
	s := sessionFor(t, "")
	s.subject, s.Offline, s.Race = subject, false, race
	c := concludeWithoutRules(s)
	if c.Last().Reason == realredis.ErrSlow.Error() {
		t.Skip(c.Last().Reason)
	}
	return c
}

// onRealServer runs extra before each attempt, but only in the races on the server, so that no trial can warn of it.
func onRealServer(extra func(context.Context, *redis.Client, string)) locks.Subject {
	return toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		if client := l.Client.(*redis.Client); strings.HasSuffix(os.Getenv("REDIS_URL"), client.Options().Addr) {
			extra(context.WithoutCancel(ctx), client, l.Key)
		}
		n, err := l.Attempt(ctx, ttl)
		return n > 0, err
	}}.Subject()
}

func TestNoCommandReachesTheUsersKeys(t *testing.T) {
	type client = *redis.Client
	for name, send := range map[string]func(ctx context.Context, c client, own string){
		"a read":         func(ctx context.Context, c client, _ string) { c.Get(ctx, "stock") },
		"a second key":   func(ctx context.Context, c client, own string) { c.MSet(ctx, own+":a", 1, "stock", 1) },
		"a key as bytes": func(ctx context.Context, c client, _ string) { c.Do(ctx, "del", []byte("stock")) },
		"a long command": func(ctx context.Context, c client, _ string) { c.Set(ctx, "stock", strings.Repeat("x", 1<<18), 0) },
		"a key in KEYS":  func(ctx context.Context, c client, own string) { c.Eval(ctx, "return 1", []string{own, "stock"}) },
		"WithTimeout":    func(ctx context.Context, c client, _ string) { c.WithTimeout(time.Second).Del(ctx, "stock") },
		"a goroutine": func(ctx context.Context, c client, _ string) {
			time.AfterFunc(300*time.Millisecond, func() { c.Del(ctx, "stock") })
		},
		"a pipeline after PING": func(ctx context.Context, c client, _ string) {
			_, _ = c.Pipelined(ctx, func(p redis.Pipeliner) error { p.Ping(ctx); return p.Del(ctx, "stock").Err() })
		},
		"a transaction": func(ctx context.Context, c client, _ string) {
			_, _ = c.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Incr(ctx, "stock").Err() })
		},
	} {
		t.Run(name, func(t *testing.T) {
			useServerWithData(t)
			c := replayOnServer(t, onRealServer(send), "misdelete")
			require.Equal(t, verdict.NotJudged, c.Verdict)
			require.Regexp(t, `the key "stock" .* without REDIS_URL`, c.Reason)
		})
	}
	t.Run("FLUSHDB", func(t *testing.T) {
		useServerWithData(t)
		c := replayOnServer(t, onRealServer(func(ctx context.Context, c client, _ string) { c.FlushDB(ctx) }), "misdelete")
		require.Contains(t, c.Reason, "FLUSHDB")
	})
	t.Run("a forbidden script that the server knows", func(t *testing.T) {
		useServerWithData(t)
		script := redis.NewScript("return redis.call('FLUSHALL')")
		server, err := realredis.FromEnvironment()
		require.NoError(t, err)
		application := server.Connect()
		defer application.Close()
		require.NoError(t, script.Load(t.Context(), application).Err())
		c := replayOnServer(t, onRealServer(func(ctx context.Context, c client, _ string) {
			script.Run(ctx, c, nil)
			script.Run(ctx, c, nil)
		}), "misdelete")
		require.Contains(t, c.Reason, "FLUSHALL")
	})
	t.Run("a long command with its own key", func(t *testing.T) {
		useServerWithData(t)
		c := replayOnServer(t, onRealServer(func(ctx context.Context, c client, own string) {
			if c.Set(ctx, own+":info", strings.Repeat("x", 1<<18), time.Minute).Err() != nil || c.StrLen(ctx, own+":info").Val() != 1<<18 {
				t.Error("the guard has damaged the command")
			}
		}), "misdelete")
		require.Equal(t, verdict.Holds, c.Last().Verdict, c.Last().Reason)
	})
	t.Run("a key that a script computes", func(t *testing.T) {
		useServerWithData(t)
		c := replayOnServer(t, toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
			l.Client.Eval(ctx, "return redis.call('INCR', ARGV[1])", nil, "stock")
			n, err := l.Attempt(ctx, ttl)
			return n > 0, err
		}}.Subject(), "misdelete")
		require.Contains(t, c.Reason, `the key "stock"`)
	})
	t.Run("a key that the release computes", func(t *testing.T) {
		useServerWithData(t)
		c := replayOnServer(t, toy.Locker{Give: func(ctx context.Context, l *toy.Locker) error {
			const release = ifOwner + "redis.call('SET', ARGV[2], ARGV[1]) return redis.call('DEL', KEYS[1])"
			return l.Client.Eval(ctx, release, []string{l.Key}, l.Token, "stock").Err()
		}}.Subject(), "misdelete")
		require.Contains(t, c.Reason, `the key "stock"`)
	})
	t.Run("a program", func(t *testing.T) {
		useServerWithData(t)
		s := programSession(t, CommandFor(t, RenewingPrefix+"only has a heartbeat"))
		s.Race = "overrun"
		s.useKind()
		defer s.kind.(*program).processes.Close()
		found := s.replayStep()
		require.Contains(t, found.run(found.Finding).Reason, `the key "workers:me"`)
	})
}

// withKey returns a lock whose key is made by a function.
func withKey(lock toy.Locker, keyOf func(name string) string) locks.Subject {
	return toy.Only(locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		l := lock
		l.Client, l.Key = client, keyOf(name)
		return &l
	}}, toy.Offers{})
}

func TestKeyWithoutTheNameIsNotJudgedOnTheUsersServer(t *testing.T) {
	for name, keyOf := range map[string]func(string) string{
		"a constant":                  func(string) string { return "lock:nightly-job" },
		"a constant with the word":    func(string) string { return "lock:order" },
		"a hash":                      func(name string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(name))) },
		"the name and its hash":       func(name string) string { return fmt.Sprintf("%s:%.4x", name, sha256.Sum256([]byte(name))) },
		"the name without its dashes": func(name string) string { return strings.ReplaceAll(name, "-", "_") },
	} {
		t.Run(name, func(t *testing.T) {
			useServerWithData(t)
			c := replayOnServer(t, withKey(toy.Locker{}, keyOf), "misdelete")
			require.Equal(t, verdict.NotJudged, c.Verdict, c.Last().Story)
			require.Regexp(t, `the key ".+" (lacks the lock's name.* without REDIS_URL|must consist of)`, c.Reason)
		})
	}
	for _, format := range []string{"orders:lock:%s", "%s:order-lock"} {
		t.Run(format, func(t *testing.T) {
			useServerWithData(t)
			c := replayOnServer(t, withKey(toy.Locker{}, func(name string) string { return fmt.Sprintf(format, name) }), "misdelete")
			require.Equal(t, verdict.Holds, c.Last().Verdict, "%s%s", c.Last().Reason, c.Last().Story)
		})
	}
	t.Run("a violation in the simulation counts", func(t *testing.T) {
		useServerWithData(t)
		deletes := toy.Locker{Give: func(ctx context.Context, l *toy.Locker) error { return l.Client.Del(ctx, l.Key).Err() }}
		c := replayOnServer(t, withKey(deletes, func(string) string { return "lock:nightly-job" }), "")
		require.Equal(t, verdict.Broken, c.Verdict)
		require.Contains(t, c.ServerRaces[0].Reason, `"lock:nightly-job"`)
		for _, f := range c.ServerRaces {
			require.NotContains(t, []string{"handoff", "renewal-pause"}, f.Race, "the key is not why this race doesn't run")
		}
	})
}
