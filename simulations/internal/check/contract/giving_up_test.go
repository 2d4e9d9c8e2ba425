package contract

import (
	"context"
	"crypto/rand"
	"errors"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/locks"
)

// poller solves exercise 8, unless one of its traits is a mistake.
type poller struct {
	client         redis.UniversalClient
	key, token     string
	traits         []string
	gaveUp, waited bool
	lateLocks      int
}

func pollerWith(traits ...string) locks.Subject {
	return locks.Subject{Name: "poller", New: func(client redis.UniversalClient, name string) locks.Locker {
		return &poller{client: client, key: "lock:{" + name + "}", traits: traits}
	}}
}

var (
	setIfFree     = redis.NewScript(`return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) and 1 or 0`)
	deleteIfOwner = redis.NewScript(`return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`)
)

func (l *poller) has(trait string) bool { return slices.Contains(l.traits, trait) }

func (l *poller) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	l.token = rand.Text()
	return l.try(ctx, l.token, ttl)
}

func (l *poller) try(ctx context.Context, token string, ttl time.Duration) (bool, error) {
	if l.has("looks first") && l.client.Exists(ctx, l.key).Val() == 1 {
		return false, nil
	}
	if l.has("script") {
		return setIfFree.Run(ctx, l.client, []string{l.key}, token, ttl.Milliseconds()).Bool()
	}
	return l.client.SetNX(ctx, l.key, token, ttl).Result()
}

func (l *poller) Unlock(context.Context) error { return l.release(l.token) }

func (l *poller) release(token string) error {
	deleted, err := deleteIfOwner.Run(context.Background(), l.client, []string{l.key}, token).Bool()
	if !deleted {
		return errors.Join(errNotHeld, err)
	}
	return nil
}

func (l *poller) Lock(ctx context.Context, ttl time.Duration) error {
	if l.gaveUp && l.has("stays busy") {
		return errors.New("busy")
	}
	if l.has("first attempt in the foreground") {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
	}
	if deadline, limited := ctx.Deadline(); limited && l.has("timeout as TTL") {
		ttl = min(ttl, time.Until(deadline))
	}
	token := rand.Text()
	for l.waited = false; ; l.waited = true {
		taken, err := l.attempt(ctx, token, ttl)
		if err != nil {
			l.gaveUp = true
			go l.afterGivingUp(ctx.Err(), token, ttl)
			return err
		}
		if taken {
			break
		}
		if l.has("PTTL in the foreground") {
			l.client.PTTL(ctx, l.key)
		}
		time.Sleep(70 * time.Millisecond)
	}
	l.token = token
	if l.has("releases with the context") {
		context.AfterFunc(ctx, func() { _ = l.release(token) })
	}
	return nil
}

func (l *poller) attempt(ctx context.Context, token string, ttl time.Duration) (bool, error) {
	result := make(chan bool)
	go func() {
		taken, _ := l.try(ctx, token, ttl)
		select {
		case result <- taken:
		case <-ctx.Done():
			if taken {
				l.releaseLate(token)
			}
		}
	}()
	select {
	case taken := <-result:
		return taken, nil
	case <-ctx.Done():
		return false, ctx.Err()
	}
}

func (l *poller) releaseLate(token string) {
	l.lateLocks++
	switch ctx := context.Background(); {
	case l.has("no late release after a wait") && l.waited, l.has("misses the 30th late release") && l.lateLocks == 30:
	case l.has("no late release"), l.has("releases too early"):
	case l.has("DEL"), l.has("GET and DEL") && l.client.Get(ctx, l.key).Val() == token:
		l.client.Del(ctx, l.key)
	default:
		_ = l.release(token)
	}
}

func (l *poller) afterGivingUp(reason error, token string, ttl time.Duration) {
	tryAfter := func(pause time.Duration) {
		time.Sleep(pause)
		_, _ = l.try(context.Background(), token, ttl)
		_ = l.release(token)
	}
	switch {
	case l.has("releases too early"):
		_ = l.release(token)
	case l.has("polls after the deadline") && errors.Is(reason, context.DeadlineExceeded),
		l.has("polls after a cancellation") && errors.Is(reason, context.Canceled):
		tryAfter(1500 * time.Millisecond)
	case l.has("tries after the release"):
		tryAfter(2500 * time.Millisecond)
	}
}

// firstBroken returns the first of the named rules that the lock breaks, or "".
func firstBroken(t *testing.T, subject locks.Subject, names ...string) (name string, failure Failure) {
	inBubble := func(t *testing.T, test func(*testing.T, func() redis.UniversalClient)) {
		embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
			go test(t, connect)
			time.Sleep(time.Hour)
		})
	}
	for _, rule := range slices.Concat(Rules(subject), ExerciseRules(subject)) {
		if name == "" && slices.Contains(names, rule.Name) {
			finished := rule.Check(t, subject, Errors{}, inBubble, func(f Failure) {
				name, failure = rule.Name, f
				runtime.Goexit() // before the check fails the test
			})
			require.True(t, finished || name != "", rule.Name)
		}
	}
	return name, failure
}

func TestEachMistakeInGivingUpBreaksItsOwnRule(t *testing.T) {
	const (
		held    = "wait: held after the context has ended"
		token   = "wait: a late release checks the token"
		silent  = "wait: silent after giving up"
		hanging = "wait: cancelled during a command"
	)
	for mistakes, want := range map[string]struct{ rule, shown string }{
		"none":                      {},
		"releases with the context": {held, `ctx is cancelled\n.* EVAL .* -> 1`},
		"releases with the context, first attempt in the foreground": {held, `ctx is cancelled\n.* EVAL .* -> 1`},
		"DEL":                                  {token, `late reply: Redis ran it at 0s\)\n.* DEL `},
		"DEL, first attempt in the foreground": {token, `late reply.*\n.* DEL `},
		"GET and DEL":                          {token, `GET .*late reply.*\n.* DEL `},
		"polls after the deadline":             {silent, `more than a second later`},
		"polls after a cancellation":           {silent, `more than a second later`},
		"tries after the release":              {silent, `that acquired the lock`},
		"timeout as TTL":                       {held, `reaches its deadline\n$`},
		"no late release after a wait":         {hanging, `late reply.*\n$`},
		"misses the 30th late release":         {hanging, `late reply.*\n$`},
		"stays busy":                           {silent, `on the same \*Lock`},
		"first attempt in the foreground":      {hanging, `Redis runs \w+, but the reply hangs\n.*ctx is cancelled\n$`},
		"PTTL in the foreground":               {hanging, `(?s)PTTL hangs.*ctx is cancelled\n$`},
		"no late release":                      {hanging, `late reply.*\n$`},
		"releases too early":                   {hanging, `EVAL .* -> 0\n.*late request`},
	} {
		for _, design := range []string{"SET", "script", "looks first"} {
			t.Run(mistakes+"/"+design, func(t *testing.T) {
				subject := pollerWith(append(strings.Split(mistakes, ", "), design)...)
				rule, failure := firstBroken(t, subject, held, token, silent, hanging)
				shown := failure.String() + "\n" + failure.Transcript
				require.Equal(t, want.rule, rule, shown)
				require.Regexp(t, want.shown, shown)
			})
		}
	}
}
