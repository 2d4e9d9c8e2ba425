package explorer

import (
	"context"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
)

// waitVariants have another Lock, which waits.
var waitVariants = []lockVariant{
	{"keyspace events", lock{Wait: func(ctx context.Context, l *lock, ttl time.Duration) error {
		events := l.Client.PSubscribe(ctx, "__keyspace@0__:"+l.Key)
		defer events.Close()
		for {
			if n, err := l.Attempt(ctx, ttl); n > 0 || err != nil {
				return err
			}
			select {
			case <-events.Channel():
			case <-ctx.Done():
				return ctx.Err()
			}
		}
	}}, Bounds{}, verdict.NotJudged, want{cause: cause.MissingFeature, names: "^keyspace events"}},
	{"BLPOP while a lease ends", lock{Wait: func(ctx context.Context, l *lock, ttl time.Duration) error {
		for ctx.Err() == nil {
			if n, err := l.Attempt(ctx, ttl); n > 0 || err != nil {
				return err
			}
			if err := l.Client.BLPop(ctx, time.Second, l.Key+":freed").Err(); err != nil && !errors.Is(err, redis.Nil) {
				return err
			}
		}
		return ctx.Err()
	}}, Bounds{Faults: 1, Expiries: -1, Check: []judge.Invariant{judge.OwnerOnly, judge.NoOrphan}}, verdict.Holds, want{}},
	{"uses the value from BLPOP", lock{Wait: func(ctx context.Context, l *lock, ttl time.Duration) error {
		for ctx.Err() == nil {
			if n, err := l.Attempt(context.WithoutCancel(ctx), ttl); n > 0 || err != nil {
				return err
			}
			freed, err := l.Client.BLPop(ctx, time.Second, l.Key+":freed").Result()
			if err != nil && !errors.Is(err, redis.Nil) {
				return err
			} else if err == nil && freed[1] != "1" {
				return errors.New("unexpected value")
			}
		}
		return ctx.Err()
	}, Give: unlockScript(`if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
			redis.call('DEL', KEYS[1]) redis.call('RPUSH', KEYS[1] .. ':freed', '1') return redis.call('PEXPIRE', KEYS[1] .. ':freed', 1000)`),
	}, Bounds{Expiries: -1, Faults: 1, Check: []judge.Invariant{judge.OwnerOnly}}, verdict.Holds, want{}},
	{"Lock tries without a pause", lock{Wait: func(ctx context.Context, l *lock, ttl time.Duration) error {
		for {
			if n, err := l.Attempt(ctx, ttl); n > 0 || err != nil {
				return err
			}
		}
	}}, Bounds{Expiries: -1}, verdict.Holds, want{}},
	{"unlock with a cancelled context", lock{Wait: func(ctx context.Context, l *lock, ttl time.Duration) error { _, err := l.Attempt(ctx, ttl); return err },
		Give: func(ctx context.Context, l *lock) error { return l.Client.Del(ctx, l.Key).Err() }},
		Bounds{Check: []judge.Invariant{judge.NoOrphan}}, verdict.Broken, want{conflict: trace.NotReleased, of: "A"}},
}
