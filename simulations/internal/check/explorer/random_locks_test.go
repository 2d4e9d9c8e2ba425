package explorer

import (
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/locks"
)

// randomCommands are what randomLock sends besides the commands of a correct lock. Each returns its reply.
var randomCommands = []struct {
	name string
	run  func(ctx context.Context, l *toy.Locker) any
}{
	{"INCR", func(ctx context.Context, l *toy.Locker) any { return l.Client.Incr(ctx, "n").Val() }},
	{"GET", func(ctx context.Context, l *toy.Locker) any { return l.Client.Get(ctx, "n").Val() }},
	{"SET", func(ctx context.Context, l *toy.Locker) any { return l.Client.Set(ctx, "n", 1, 0).Val() }},
	{"DEL", func(ctx context.Context, l *toy.Locker) any { return l.Client.Del(ctx, "n", "list").Val() }},
	{"PTTL", func(ctx context.Context, l *toy.Locker) any { return l.Client.PTTL(ctx, l.Key).Val() > 0 }},
	{"PEXPIRE", func(ctx context.Context, l *toy.Locker) any { return l.Client.PExpire(ctx, l.Key, 7*time.Second).Val() }},
	{"EXISTS", func(ctx context.Context, l *toy.Locker) any { return l.Client.Exists(ctx, l.Key).Val() }},
	{"RPUSH", func(ctx context.Context, l *toy.Locker) any { return l.Client.RPush(ctx, "list", "1").Val() }},
	{"LPOP", func(ctx context.Context, l *toy.Locker) any { return l.Client.LPop(ctx, "list").Val() }},
	{"XADD", func(ctx context.Context, l *toy.Locker) any {
		return l.Client.XAdd(ctx, &redis.XAddArgs{Stream: "stream", ID: "1-*", Values: []string{"a", "b"}}).Err() == nil
	}},
	{"pipeline", func(ctx context.Context, l *toy.Locker) any {
		p := l.Client.Pipeline()
		n, list := p.Incr(ctx, "n"), p.LLen(ctx, "list")
		p.RPush(ctx, "list", "2")
		_, _ = p.Exec(ctx)
		return fmt.Sprint(n.Val(), list.Val())
	}},
	{"MULTI", func(ctx context.Context, l *toy.Locker) any {
		p := l.Client.TxPipeline()
		n, list := p.Incr(ctx, "n"), p.RPush(ctx, "list", "3")
		_, _ = p.Exec(ctx)
		return fmt.Sprint(n.Val(), list.Val())
	}},
	{"WATCH", func(ctx context.Context, l *toy.Locker) any {
		return l.Client.Watch(ctx, func(tx *redis.Tx) error {
			n, err := tx.Get(ctx, "n").Int()
			if err != nil && !errors.Is(err, redis.Nil) {
				return err
			}
			_, err = tx.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Set(ctx, "n", n+1, 0).Err() })
			return err
		}, "n")
	}},
	{"BLPOP", func(ctx context.Context, l *toy.Locker) any { return l.Client.BLPop(ctx, time.Second, "list").Val() }},
	{"BRPOPLPUSH", func(ctx context.Context, l *toy.Locker) any {
		return l.Client.BRPopLPush(ctx, "list", "other", time.Second).Val()
	}},
	{"BLMOVE", func(ctx context.Context, l *toy.Locker) any {
		return l.Client.BLMove(ctx, "other", "list", "LEFT", "RIGHT", 2*time.Second).Val()
	}},
	{"XREAD", func(ctx context.Context, l *toy.Locker) any {
		return len(l.Client.XRead(ctx, &redis.XReadArgs{Streams: []string{"stream", "$"}, Block: time.Second}).Val())
	}},
	{"sleep", func(context.Context, *toy.Locker) any { time.Sleep(time.Second); return 0 }},
}

const firstBlocking = 13 // of randomCommands; the others take no time

// randomLock returns a lock that also sends other commands. It leaves out some of them, depending on all replies so
// far, so that two states that differ in a reply continue differently.
func randomLock(seed uint64) locks.Subject {
	random := rand.New(rand.NewPCG(seed, 0))
	var phases [4][]int // commands after a refusal, after the acquisition, before the release, and after it
	name := ""
	for i := range phases {
		for range random.IntN(3) {
			c := random.IntN(len(randomCommands))
			if i == 1 { // a free lock must be acquired at once
				c = random.IntN(firstBlocking)
			}
			phases[i] = append(phases[i], c)
			name += randomCommands[c].name + " "
		}
		name += "| "
	}
	sleeps, unchecked := random.IntN(2) == 0, random.IntN(3) == 0
	lock := func(client redis.UniversalClient, key string) locks.Locker {
		var replies strings.Builder
		odd := func() bool {
			h := fnv.New32()
			_, _ = h.Write([]byte(replies.String()))
			return h.Sum32()>>7%4 == 0
		}
		phase := func(ctx context.Context, l *toy.Locker, n int) {
			for _, c := range phases[n] {
				if !odd() {
					fmt.Fprint(&replies, randomCommands[c].run(context.WithoutCancel(ctx), l), " ")
				}
			}
		}
		l := &toy.Locker{Client: client, Key: "lock:{" + key + "}"}
		l.Wait = func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
			for range 2 {
				if n, err := l.Attempt(context.WithoutCancel(ctx), ttl); n > 0 || err != nil {
					phase(ctx, l, 1)
					return err
				}
				phase(ctx, l, 0)
				if sleeps {
					time.Sleep(4100 * time.Millisecond)
				}
			}
			return context.DeadlineExceeded
		}
		l.Give = func(ctx context.Context, l *toy.Locker) error {
			ctx = context.WithoutCancel(ctx)
			phase(ctx, l, 2)
			var err error
			if unchecked {
				err = l.Client.Del(ctx, l.Key).Err()
			} else {
				err = checkedUnlock(ctx, l)
			}
			if err == nil {
				phase(ctx, l, 3)
			}
			return err
		}
		return l
	}
	return toy.Only(locks.Subject{Name: fmt.Sprintf("%d: %s%t %t", seed, name, sleeps, unchecked), New: lock}, toy.Offers{Waits: true})
}

// What follows a state must not depend on how a run came to it. If a state lacks something, an exploration with
// reductions misses schedules, even if no violation is among them.
func TestReductionsHideNoViolationOfRandomLocks(t *testing.T) {
	testlevel.Long(t)
	const maxSchedules = 300
	for seed := range uint64(50) {
		subject := randomLock(seed)
		if !sameWithoutReductions(t, subject, Bounds{}, maxSchedules) {
			sameWithoutReductions(t, subject, Bounds{Expiries: -1}, maxSchedules)
		}
		if !sameWithoutReductions(t, subject, Bounds{Expiries: -1, Faults: 1}, maxSchedules) {
			sameWithoutReductions(t, subject, Bounds{Actors: 1, Expiries: -1, Faults: 1}, maxSchedules)
		}
	}
}
