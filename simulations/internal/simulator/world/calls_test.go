package world_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/internal/ui/drawing"
)

// If the time limit of a wait ended at the same instant as a pause of the lock, select would choose one of the two at
// random.
func TestTheTimeLimitNeverEndsTogetherWithAPause(t *testing.T) {
	const timeLimit = time.Second
	for _, pause := range []time.Duration{timeLimit, timeLimit / 2, timeLimit / 5} {
		polling := toy.Locker{Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
			for {
				if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
					return err
				}
				select {
				case <-ctx.Done():
					return ctx.Err()
				case <-time.After(pause):
				}
			}
		}}
		first := ""
		for range 20 {
			timeline := drawing.Lanes(simulations.Play(t, world.Scenario{About: oracle.BoundedWait, Story: func(w *world.World) {
				w.A.TryLock(ttl)
				w.B.Lock(ttl, timeLimit)
				w.Advance(2 * timeLimit)
			}}, polling.Subject()).Trace)
			if first == "" {
				first = timeline
			}
			require.Equal(t, first, timeline)
		}
	}
}

// A transaction is one step, which shows its commands with their options, and their replies.
func TestTransactionShowsItsCommands(t *testing.T) {
	lock := toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		var set *redis.BoolCmd
		_, err := l.Client.TxPipelined(ctx, func(p redis.Pipeliner) error {
			set = p.SetNX(ctx, l.Key, l.Token, 0)
			return p.ExpireNX(ctx, l.Key, ttl).Err()
		})
		return set.Val(), err
	}}.Subject()
	run := simulations.Play(t, world.Scenario{Name: t.Name(), About: oracle.OwnerOnly, Story: func(w *world.World) {
		w.A.TryLock(ttl)
		w.B.TryLock(ttl)
	}}, lock).String()
	require.Contains(t, run, "EXEC SET NX, EXPIRE 10s NX")
	require.Contains(t, run, "-> OK, 1")
	require.Contains(t, run, "-> nil, 0")
}

// subscriber returns a lock that tries once, subscribes, and tries again after a message, or after four seconds.
func subscriber(subscribe func(ctx context.Context, l *toy.Locker) *redis.PubSub, publish func(ctx context.Context, l *toy.Locker) error) toy.Locker {
	return toy.Locker{
		Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
			for {
				if n, err := l.Attempt(ctx, ttl); n > 0 || err != nil {
					return err
				}
				s := subscribe(ctx, l)
				select {
				case <-s.Channel():
				case <-time.After(4 * time.Second):
				}
				_ = s.Close()
			}
		},
		Give: func(ctx context.Context, l *toy.Locker) error {
			if publish == nil {
				return l.Client.Eval(ctx, `redis.call('DEL', KEYS[1]) return redis.call('PUBLISH', KEYS[1], '')`, []string{l.Key}).Err()
			}
			return publish(ctx, l)
		},
	}
}

func toKey(ctx context.Context, l *toy.Locker) *redis.PubSub { return l.Client.Subscribe(ctx, l.Key) }

// A timeline shows why a waiter receives a message, or misses it.
func TestSubscriptionsAreDrawn(t *testing.T) {
	long := strings.Repeat("x", 2000)
	for name, test := range map[string]struct {
		lock toy.Locker
		want string // the lines from the refusal of B until it tries again
	}{
		"channel": {subscriber(toKey, nil), `
0s SUBSCRIBE A
1s script 2 -> 1 -
1s PUBLISH -> 1 receiver -
1s subscription closed -`},
		"pattern": {subscriber(func(ctx context.Context, l *toy.Locker) *redis.PubSub { return l.Client.PSubscribe(ctx, "lock:*") }, nil), `
0s PSUBSCRIBE A
1s script 2 -> 1 -
1s PUBLISH -> 1 receiver -
1s subscription closed -`},
		"several channels with long names": {subscriber(func(ctx context.Context, l *toy.Locker) *redis.PubSub {
			return l.Client.Subscribe(ctx, long, l.Key, "other")
		}, nil), `
0s SUBSCRIBE A
1s script 2 -> 1 -
1s PUBLISH -> 1 receiver -
1s subscription closed -`},
		"another channel": {subscriber(func(ctx context.Context, l *toy.Locker) *redis.PubSub { return l.Client.Subscribe(ctx, "other") }, nil), `
0s SUBSCRIBE A
1s script 2 -> 0 -
1s PUBLISH -> 0 receivers -
4s subscription closed -`},
		"UNSUBSCRIBE": {subscriber(func(ctx context.Context, l *toy.Locker) *redis.PubSub {
			s := toKey(ctx, l)
			_ = s.Unsubscribe(ctx, l.Key)
			return s
		}, nil), `
0s SUBSCRIBE A
0s UNSUBSCRIBE A
1s script 2 -> 0 -
1s PUBLISH -> 0 receivers -
4s subscription closed -`},
		"late subscription": {subscriber(func(ctx context.Context, l *toy.Locker) *redis.PubSub {
			time.Sleep(2 * time.Second)
			return toKey(ctx, l)
		}, nil), `
1s script 2 -> 0 -
1s PUBLISH -> 0 receivers -
2s SUBSCRIBE -
6s subscription closed -`},
		"PUBLISH as a command": {subscriber(toKey, func(ctx context.Context, l *toy.Locker) error {
			_ = l.Client.Del(ctx, l.Key)
			_ = l.Client.Publish(ctx, "other", "")
			return l.Client.Publish(ctx, l.Key, "").Err()
		}), `
0s SUBSCRIBE A
1s DEL -> 1 -
1s PUBLISH -> 0 receivers -
1s PUBLISH -> 1 receiver -
1s subscription closed -`},
		"PUBLISH in a transaction": {subscriber(toKey, func(ctx context.Context, l *toy.Locker) error {
			_, err := l.Client.TxPipelined(ctx, func(p redis.Pipeliner) error {
				p.Del(ctx, l.Key)
				p.Publish(ctx, "other", "")
				return nil
			})
			return err
		}), `
0s SUBSCRIBE A
1s EXEC DEL, PUBLISH -> 1, 0 receivers -
4s subscription closed -`},
	} {
		t.Run(name, func(t *testing.T) {
			for range 2 { // the second time, the effect of the script comes from a cache
				report := simulations.Play(t, world.Scenario{About: oracle.OwnerOnly, Story: func(w *world.World) {
					w.A.TryLock(ttl)
					w.B.Lock(ttl, 20*time.Second)
					w.Advance(time.Second)
					w.A.Unlock()
					w.Advance(8 * time.Second)
				}}, test.lock.Subject())
				lines := ""
				for line := range strings.Lines(drawing.Lanes(report.Trace)) {
					if len(strings.Fields(line)) == 2 { // the lock is still free
						continue
					}
					lines += "\n" + strings.NewReplacer("| ", "", ": ", "").Replace(strings.Join(strings.Fields(line), " "))
				}
				_, lines, _ = strings.Cut(lines, "script 1 -> 0 A") // B is refused
				lines, _, _ = strings.Cut(lines, "\n"+strings.Fields(test.want[strings.LastIndex(test.want, "\n"):])[0]+" script 1 -> 1 B")
				require.Equal(t, test.want, lines, "\n%s", report)
			}
		})
	}
}
