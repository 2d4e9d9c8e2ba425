package simulations_test

// Readers copy misdelete_test.go and gc_pause_test.go, so this file checks that both are right about locks other than the stages.

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/internal/simulator/verdict"
)

// plainTests has each plain test under the name of its race.
var plainTests = map[string]func(*testing.T, func(*redis.Client) locker) bool{
	"misdelete": lateUnlockDeletes,
	"gc-pause": func(t *testing.T, newLock func(*redis.Client) locker) bool {
		return pausedUnlockDeletes(t, func(c *redis.Client) redisLock { return newLock(c) })
	},
}

func TestPlainTestsAgreeWithTheSimulator(t *testing.T) {
	for _, subject := range articles.Subjects() {
		runner := simulations.NewRunner(subject)
		for race, findsBug := range plainTests {
			t.Run(subject.Name+"/"+race, func(t *testing.T) {
				scenario, err := simulations.FindScenario(race, simulations.Scenarios())
				require.NoError(t, err)
				got := verdict.Holds
				if findsBug(t, func(c *redis.Client) locker { return subject.New(c, "order") }) {
					got = verdict.Broken
				}
				require.Equal(t, runner.Play(t, scenario).Verdict, got)
			})
		}
	}
}

func TestPlainTestsAcceptAnyKindOfRelease(t *testing.T) {
	both, onlyPause := map[string]bool{"misdelete": true, "gc-pause": true}, map[string]bool{"gc-pause": true}
	for name, kind := range map[string]struct {
		release releaseFunc
		bugs    map[string]bool
	}{
		"DEL":                         {del, both},
		"script without a check":      {script(`return redis.call('DEL', KEYS[1])`), both},
		"GETDEL, then compare":        {getDel, both},
		"GET, DEL":                    {inOrder(get, del), onlyPause},
		"GET, DEL without an error":   {ignoringErrors(inOrder(get, del)), onlyPause},
		"GET, DEL on a goroutine":     {onGoroutine(inOrder(get, del)), onlyPause},
		"GET, UNLINK":                 {inOrder(get, unlink), onlyPause},
		"EXISTS, GET, DEL":            {inOrder(exists, get, del), onlyPause},
		"GET, MULTI":                  {inOrder(get, multi), onlyPause},
		"script compares, DEL":        {inOrder(script(compare), del), onlyPause},
		"GET, script without a check": {inOrder(get, script(`return redis.call('DEL', KEYS[1])`)), onlyPause},
		"script":                      {script(compareAndDelete), nil},
		"script without an error":     {ignoringErrors(script(compareAndDelete)), nil},
		"script on a goroutine":       {onGoroutine(script(compareAndDelete)), nil},
		"script without a return":     {script(`if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end`), nil},
		"EVAL":                        {eval, nil},
		"WATCH":                       {watch, nil},
	} {
		for race, findsBug := range plainTests {
			t.Run(name+"/"+race, func(t *testing.T) {
				found := findsBug(t, func(c *redis.Client) locker { return newOwnLock(c, setNX, kind.release) })
				require.Equal(t, kind.bugs[race], found)
			})
		}
	}
}

// These locks fail the test that runs them, so each runs in a child process.
func TestPlainTestsNameOtherMistakes(t *testing.T) {
	const inChild = "LAB_PLAIN_TEST_CHILD"
	program, err := os.Executable()
	require.NoError(t, err)
	for name, lock := range map[string]struct {
		acquire acquireFunc
		release releaseFunc
		message string
	}{
		"sends no release":      {setNX, inOrder(), "Unlock doesn't release"},
		"only compares":         {setNX, get, "Unlock doesn't release"},
		"has an invalid script": {setNX, script("return ("), "Unlock doesn't release"},
		"never expires":         {setWithoutTTL, onGoroutine(del), "doesn't expire"},
		"never refuses":         {setWithoutNX, eval, "doesn't keep B out"},
		"busy is an error":      {setNXOrFail, eval, "it must return false, nil"},
	} {
		for race, findsBug := range plainTests {
			t.Run(name+"/"+race, func(t *testing.T) {
				if os.Getenv(inChild) != "" {
					findsBug(t, func(c *redis.Client) locker { return newOwnLock(c, lock.acquire, lock.release) })
					return
				}
				child := exec.Command(program, "-test.run", t.Name())
				child.Env = append(os.Environ(), inChild+"=1")
				output, err := child.CombinedOutput()
				require.Error(t, err)
				require.Equal(t, 1, strings.Count(string(output), lock.message), "%s", output)
				require.NotContains(t, string(output), "BUG")
			})
		}
	}
}

// ownLock is a lock as a reader might write it, with its own key and error.
type ownLock struct {
	client     *redis.Client
	key, token string
	acquire    acquireFunc
	release    releaseFunc
}

type (
	acquireFunc func(context.Context, ownLock, time.Duration) (bool, error)
	releaseFunc func(context.Context, ownLock) error
)

func newOwnLock(client *redis.Client, acquire acquireFunc, release releaseFunc) ownLock {
	return ownLock{client, "billing/order", rand.Text(), acquire, release}
}

func (l ownLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.acquire(ctx, l, ttl)
}

func (l ownLock) Unlock(ctx context.Context) error { return l.release(ctx, l) }

func setNX(ctx context.Context, l ownLock, ttl time.Duration) (bool, error) {
	return l.client.SetNX(ctx, l.key, l.token, ttl).Result()
}

func setNXOrFail(ctx context.Context, l ownLock, ttl time.Duration) (bool, error) {
	err := l.client.Do(ctx, "SET", l.key, l.token, "NX", "PX", ttl.Milliseconds()).Err()
	return err == nil, err
}

func setWithoutTTL(ctx context.Context, l ownLock, _ time.Duration) (bool, error) {
	return setNX(ctx, l, 0)
}

func setWithoutNX(ctx context.Context, l ownLock, ttl time.Duration) (bool, error) {
	return true, l.client.Set(ctx, l.key, l.token, ttl).Err()
}

const (
	compare          = `return redis.call('GET', KEYS[1]) == ARGV[1] and 1 or 0`
	compareAndDelete = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`
)

func expiredUnless(ours bool) error {
	if !ours {
		return errors.New("lease expired")
	}
	return nil
}

func del(ctx context.Context, l ownLock) error    { return l.client.Del(ctx, l.key).Err() }
func unlink(ctx context.Context, l ownLock) error { return l.client.Unlink(ctx, l.key).Err() }

func exists(ctx context.Context, l ownLock) error {
	return expiredUnless(l.client.Exists(ctx, l.key).Val() == 1)
}

func get(ctx context.Context, l ownLock) error {
	return expiredUnless(l.client.Get(ctx, l.key).Val() == l.token)
}

func getDel(ctx context.Context, l ownLock) error {
	return expiredUnless(l.client.GetDel(ctx, l.key).Val() == l.token)
}

func multi(ctx context.Context, l ownLock) error {
	_, err := l.client.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Del(ctx, l.key).Err() })
	return err
}

func eval(ctx context.Context, l ownLock) error {
	return l.client.Eval(ctx, compareAndDelete, []string{l.key}, l.token).Err()
}

func watch(ctx context.Context, l ownLock) error {
	return l.client.Watch(ctx, func(tx *redis.Tx) error {
		if err := expiredUnless(tx.Get(ctx, l.key).Val() == l.token); err != nil {
			return err
		}
		_, err := tx.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Del(ctx, l.key).Err() })
		return err
	}, l.key)
}

func script(source string) releaseFunc {
	return func(ctx context.Context, l ownLock) error {
		ours, err := redis.NewScript(source).Run(ctx, l.client, []string{l.key}, l.token).Bool()
		if err != nil {
			return err
		}
		return expiredUnless(ours)
	}
}

// inOrder runs the steps until one fails.
func inOrder(steps ...releaseFunc) releaseFunc {
	return func(ctx context.Context, l ownLock) error {
		for _, step := range steps {
			if err := step(ctx, l); err != nil {
				return err
			}
		}
		return nil
	}
}

func ignoringErrors(release releaseFunc) releaseFunc {
	return func(ctx context.Context, l ownLock) error {
		_ = release(ctx, l)
		return nil
	}
}

// onGoroutine releases on another goroutine and waits for it, as redsync does.
func onGoroutine(release releaseFunc) releaseFunc {
	return func(ctx context.Context, l ownLock) error {
		result := make(chan error)
		go func() { result <- release(ctx, l) }()
		return <-result
	}
}
