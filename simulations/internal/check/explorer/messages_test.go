package explorer

import (
	"context"
	"crypto/rand"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// messageLock publishes on release how it had acquired the lock: at its first attempt, or at a later one that
// found its own token. A waiter that has received the second message does not unlock.
type messageLock struct {
	*lock
	first, recovered string // the two messages
	sends, received  string
}

func (l *messageLock) Lock(ctx context.Context, ttl time.Duration) error {
	messages := l.Client.Subscribe(ctx, l.Key+":freed")
	defer messages.Close()
	if _, err := messages.Receive(ctx); err != nil {
		return err
	}
	for {
		n, err := l.Attempt(context.WithoutCancel(ctx), ttl)
		if n > 0 || err != nil {
			l.sends = map[int]string{1: l.first, 2: l.recovered}[n]
			return err
		}
		select {
		case m := <-messages.Channel():
			l.received = m.Payload
		case <-time.After(ttl + time.Millisecond):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (l *messageLock) Unlock(ctx context.Context) error {
	if l.received == l.recovered {
		return nil
	}
	_, err := eval(ctx, l.lock, `if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
		redis.call('DEL', KEYS[1]) redis.call('PUBLISH', KEYS[1] .. ':freed', ARGV[2]) return 1`, l.Token, l.sends)
	return err
}

// States with different messages must not merge, although the messages are similar.
func TestReductionsWithSimilarMessages(t *testing.T) {
	testlevel.Long(t)
	long := strings.Repeat("x", 600)
	for name, messages := range map[string][2]string{
		"7 characters":   {"release", "recover"},
		"8 characters":   {"released", "restored"},
		"600 characters": {long + "1", long + "2"},
	} {
		t.Run(name, func(t *testing.T) {
			subject := toy.Only(locks.Subject{Name: "messages", New: func(client redis.UniversalClient, name string) locks.Locker {
				return &messageLock{lock: &lock{Client: client, Key: "lock:{" + name + "}"}, first: messages[0], recovered: messages[1]}
			}}, toy.Offers{Waits: true})
			bounds := Bounds{Expiries: -1, Faults: 1}
			reduced, _ := AllViolations(t, subject, bounds, true, 5000)
			all, complete := AllViolations(t, subject, bounds, false, 5000)
			require.True(t, complete)
			require.ElementsMatch(t, slices.Collect(maps.Keys(all)), slices.Collect(maps.Keys(reduced)))
		})
	}
}

// queueLock keeps its waiters in a list, and each subscribes to its own channel. Unlock wakes the first one
// that is still subscribed: PUBLISH returns how many clients have received the message.
type queueLock struct {
	*lock
	staysSubscribed bool // until Unlock
	usesPTTL        bool // to know for how long to sleep
	subscription    *redis.PubSub
}

func (q *queueLock) run(ctx context.Context, script string, args ...any) (int, error) {
	return q.Client.Eval(context.WithoutCancel(ctx), script, []string{q.Key, q.Key + ":queue"}, args...).Int()
}

func (q *queueLock) close() {
	if q.subscription != nil {
		_ = q.subscription.Close()
		q.subscription = nil
	}
}

func (q *queueLock) Lock(ctx context.Context, ttl time.Duration) error {
	if q.subscription == nil {
		q.subscription = q.Client.Subscribe(ctx, q.Key+":"+q.Token)
		if _, err := q.subscription.Receive(ctx); err != nil {
			return err
		}
	}
	if !q.staysSubscribed {
		defer q.close()
	}
	for {
		n, err := q.run(ctx, `local owner = redis.call('GET', KEYS[1])
			redis.call('LREM', KEYS[2], 0, ARGV[1])
			if owner and owner ~= ARGV[1] then redis.call('RPUSH', KEYS[2], ARGV[1]) return 0 end
			redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2]) return 1`, q.Token, ttl.Milliseconds())
		if err != nil || n > 0 {
			return err
		}
		left := ttl
		if q.usesPTTL {
			if left, err = q.Client.PTTL(context.WithoutCancel(ctx), q.Key).Result(); err != nil {
				return err
			}
		}
		select {
		case <-q.subscription.Channel():
		case <-time.After(max(left, 0) + time.Millisecond):
		case <-ctx.Done():
			_ = q.Unlock(ctx)
			return ctx.Err()
		}
	}
}

func (q *queueLock) Unlock(ctx context.Context) error {
	_, err := q.run(ctx, `redis.call('LREM', KEYS[2], 0, ARGV[1])
		if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
		redis.call('DEL', KEYS[1])
		while true do
			local first = redis.call('LPOP', KEYS[2])
			if not first or redis.call('PUBLISH', KEYS[1] .. ':' .. first, 'go') > 0 then return 1 end
		end`, q.Token)
	if err == nil {
		q.close()
	}
	return err
}

// A crashed process has no subscription. If it crashes after it was woken, the others wait for one TTL at most.
func TestExploreCrashedSubscribers(t *testing.T) {
	testlevel.Long(t)
	for name, q := range map[string]queueLock{"subscription for each wait": {}, "subscription until Unlock": {staysSubscribed: true}, "PTTL after each refusal": {usesPTTL: true}} {
		t.Run(name, func(t *testing.T) {
			subject := toy.Only(locks.Subject{Name: "queue", New: func(client redis.UniversalClient, name string) locks.Locker {
				q := q
				q.lock = &lock{Client: client, Key: "lock:{" + name + "}", Token: rand.Text()}
				return &q
			}}, toy.Offers{Waits: true})
			report := Explore(t, subject, Bounds{Actors: 3, Expiries: -1, Faults: 1, Check: []oracle.Invariant{oracle.BoundedWait}})
			require.Equal(t, verdict.Holds, report.Verdict, "%s\n%s", report.Schedule, report)
		})
	}
}
