package preflight_test

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
	lua "redislocklab/stage3_lua"
)

// withExtra is stage 3 with one extra use of a client, in the given place.
type withExtra struct {
	locks.Locker
	place string
	use   func()
}

func (l withExtra) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	acquired, err := l.Locker.TryLock(ctx, ttl)
	switch {
	case l.place == "acquisition" && acquired, l.place == "refusal" && !acquired:
		l.use()
	case l.place == "watchdog" && acquired:
		time.AfterFunc(ttl/3, l.use)
	}
	return acquired, err
}

func (l withExtra) Unlock(ctx context.Context) error {
	if l.place == "release" {
		l.use()
	}
	return l.Locker.Unlock(ctx)
}

func subjectWithExtra(place string, use func(*redis.Client)) locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return withExtra{lua.New(client, name), place, func() { use(client.(*redis.Client)) }}
	}}
}

func requireBypass(t *testing.T, subject locks.Subject, file string) {
	t.Helper()
	said := preflight.Check(t, subject).Said
	require.NotNil(t, said)
	require.Equal(t, verdict.NotJudged, said.Verdict, "%s", said)
	require.Regexp(t, " at "+file+`:\d+, .*WithTimeout`, said.Reason)
}

// copyKeepsHooks reports whether a client from WithTimeout has the original's hooks, as it does since go-redis 9.24.
func copyKeepsHooks(t *testing.T) (keeps bool) {
	locks.WithRedis(func(connect func() redis.UniversalClient) {
		client := connect().(*redis.Client)
		client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
			keeps = keeps || cmds[0].Name() == "echo"
			return send(ctx, cmds)
		}))
		require.NoError(t, client.WithTimeout(time.Minute).Echo(t.Context(), "copy").Err())
	})
	return keeps
}

// commandsSeen counts the commands that the oracle sees in a run that reaches every place of withExtra.
func commandsSeen(t *testing.T, subject locks.Subject) int {
	everyPlace := world.Scenario{About: oracle.OwnerOnly, Story: func(w *world.World) {
		w.A.TryLock(world.TTL)
		w.B.TryLock(world.TTL)
		w.Advance(world.TTL / 2)
		w.A.Unlock()
	}}
	return simulations.Play(t, everyPlace, subject).Trace.Commands()
}

// The oracle must either see a copied client's command or refuse the lock. make check-new-client tests the first case.
func TestCommandThatBypassesTheHookIsRefused(t *testing.T) {
	keepsHooks, withoutExtra := copyKeepsHooks(t), commandsSeen(t, subjectWithExtra("", nil))
	ctx := context.Background()
	get := func(pipe redis.Pipeliner) error { return pipe.Get(ctx, "other").Err() }
	for name, send := range map[string]func(*redis.Client){
		"command":     func(c *redis.Client) { c.Get(ctx, "other") },
		"goroutine":   func(c *redis.Client) { go c.Get(ctx, "other") },
		"pipeline":    func(c *redis.Client) { _, _ = c.Pipelined(ctx, get) },
		"transaction": func(c *redis.Client) { _, _ = c.TxPipelined(ctx, get) },
		"watch":       func(c *redis.Client) { _ = c.Watch(ctx, func(*redis.Tx) error { return nil }, "other") },
	} {
		for _, place := range []string{"acquisition", "refusal", "watchdog", "release"} {
			t.Run(name+" in "+place, func(t *testing.T) {
				require.Nil(t, preflight.Check(t, subjectWithExtra(place, send)).Said)
				sendOnCopy := func(c *redis.Client) { send(c.WithTimeout(time.Second)) }
				withCopy := subjectWithExtra(place, sendOnCopy)
				if !keepsHooks {
					requireBypass(t, withCopy, "hook_guard_test.go")
					return
				}
				require.Nil(t, preflight.Check(t, withCopy).Said)
				require.Greater(t, commandsSeen(t, withCopy), withoutExtra)
			})
		}
	}
}

// Some of these locks send from goroutines, subscribe, or use several servers.
func TestOurLocksAreRefusedOnlyWithoutHooks(t *testing.T) {
	testlevel.Long(t)
	for _, subject := range beyond.Columns() {
		t.Run(subject.Name, func(t *testing.T) {
			require.Nil(t, preflight.Check(t, subject).Said)

			withCopies := subject
			withCopies.NewOn = func(clients []redis.UniversalClient, name string) locks.Locker {
				var copies []redis.UniversalClient
				for _, client := range clients {
					copies = append(copies, client.(*redis.Client).WithTimeout(time.Second))
				}
				return subject.Holder(copies, name)
			}
			if copyKeepsHooks(t) {
				require.Nil(t, preflight.Check(t, withCopies).Said)
			} else {
				requireBypass(t, withCopies, `\w+\.go`)
			}
		})
	}
}

// make check-new-client runs this too, because only newer clients ask the Limiter for a subscription.
func TestSubscriptionIsNoBypass(t *testing.T) {
	subscribe := func(c *redis.Client) {
		subscription := c.Subscribe(context.Background(), "releases")
		_, _ = subscription.Receive(context.Background())
		_ = subscription.Close()
	}
	require.Nil(t, preflight.Check(t, subjectWithExtra("refusal", subscribe)).Said)
}

// asyncHook passes each command on in a new goroutine, as a hook that enforces a timeout does.
type asyncHook struct{}

func (asyncHook) DialHook(next redis.DialHook) redis.DialHook { return next }

func (asyncHook) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

func (asyncHook) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		result := make(chan error)
		go func() { result <- next(ctx, cmd) }()
		return <-result
	}
}

func TestLocksOwnHookIsNoBypass(t *testing.T) {
	subject := locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		client.AddHook(asyncHook{})
		return lua.New(client, name)
	}}
	require.Nil(t, preflight.Check(t, subject).Said)
}
