package preflight_test

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/preflight"
	"redislocklab/simulations/verdict"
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

func TestCommandThatBypassesTheHookIsRefused(t *testing.T) {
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
				requireBypass(t, subjectWithExtra(place, sendOnCopy), "hook_guard_test.go")
			})
		}
	}
}

// Some of these locks send from goroutines, subscribe, or use several servers.
func TestOurLocksAreRefusedOnlyWithACopiedClient(t *testing.T) {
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
			requireBypass(t, withCopies, `\w+\.go`)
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
