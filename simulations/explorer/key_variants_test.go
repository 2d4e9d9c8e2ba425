package explorer

import (
	"context"
	"time"

	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
)

// keyVariants store something else in the key of the lock than the locks of the lab.
var keyVariants = []lockVariant{
	{"hash with an owner and a counter of refused processes", lock{
		Take: tryLockScript(`if redis.call('HSETNX', KEYS[1], 'owner', ARGV[1]) == 1 then return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end
				redis.call('HINCRBY', KEYS[1], 'refused', 1) return 0`),
		Give: unlockScript(`return redis.call('HGET', KEYS[1], 'owner') == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`),
	}, Bounds{Faults: 1}, verdict.Holds, want{}},
	{"hash in which refused processes overwrite the owner", lock{
		Take: tryLockScript(`local free = redis.call('EXISTS', KEYS[1]) == 0 redis.call('HSET', KEYS[1], 'owner', ARGV[1])
				return free and redis.call('PEXPIRE', KEYS[1], ARGV[2]) or 0`),
		Give: unlockScript(`return redis.call('HGET', KEYS[1], 'owner') == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`),
	}, Bounds{}, verdict.Broken, want{conflict: trace.KeyOverwritten, of: "A"}},
	{"owner resets the counter of refused processes", lock{
		Take: tryLockScript(`if redis.call('HSETNX', KEYS[1], 'owner', ARGV[1]) == 1 then redis.call('HSET', KEYS[1], 'refused', 0) return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end
				redis.call('HINCRBY', KEYS[1], 'refused', 1) return 0`),
		Give: unlockScript(`return redis.call('HGET', KEYS[1], 'owner') == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`),
	}, Bounds{}, verdict.Holds, want{}},
	{"set with one member", lock{
		Take: tryLockScript(`if redis.call('EXISTS', KEYS[1]) == 1 then return 0 end redis.call('SADD', KEYS[1], ARGV[1]) return redis.call('PEXPIRE', KEYS[1], ARGV[2])`),
		Give: unlockScript(`return redis.call('SREM', KEYS[1], ARGV[1])`),
	}, Bounds{Faults: 1}, verdict.Holds, want{}},
	{"refused process sets the owner's TTL", lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		taken, err := l.Client.SetNX(ctx, l.Key, l.Token, ttl).Result()
		if err == nil && !taken {
			err = l.Client.PExpire(ctx, l.Key, ttl).Err()
		}
		return taken, err
	}}, Bounds{}, verdict.Broken, want{conflict: trace.LeaseChanged, of: "A"}},
	{"expiry time in the value", lock{
		Take: tryLockScript(`local t = redis.call('TIME') local now = t[1] * 1000 + math.floor(t[2] / 1000)
				if tonumber(redis.call('GET', KEYS[1]) or 0) > now then return 0 end
				redis.call('SET', KEYS[1], now + ARGV[2]) return 1`),
		Give: unlockScript(deleteKey),
	}, Bounds{}, verdict.Broken, want{conflict: trace.KeyDeleted, of: "B"}},
	{"lease of five seconds in a field", lock{
		Take: tryLockScript(`local t = redis.call('TIME') local now = t[1] * 1000 + math.floor(t[2] / 1000)
				if tonumber(redis.call('HGET', KEYS[1], 'ends') or 0) > now then return 0 end
				redis.call('HSET', KEYS[1], 'ends', now + 5000, 'owner', ARGV[1]) return 1`),
		Give: unlockScript(`return redis.call('HGET', KEYS[1], 'owner') == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`),
	}, Bounds{}, verdict.Broken, want{conflict: trace.ShortLease, of: "A", names: " 5s,.* 10s"}},
	{"key remains with the value free", lock{
		Take: tryLockScript(`if (redis.call('GET', KEYS[1]) or 'free') ~= 'free' then return 0 end
				redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2]) return 1`),
		Give: unlockScript(`return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('SET', KEYS[1], 'free') and 1 or 0`),
	}, Bounds{}, verdict.Holds, want{}},
	{"key remains with the value free and its TTL", lock{
		Take: tryLockScript(`if (redis.call('GET', KEYS[1]) or 'free') ~= 'free' then return 0 end
				redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2]) return 1`),
		Give: unlockScript(`return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('SET', KEYS[1], 'free', 'KEEPTTL') and 1 or 0`),
	}, Bounds{}, verdict.Holds, want{}},
	{"unexpected key name", lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		return l.Client.SetNX(ctx, "mutex-order", l.Token, ttl).Result()
	}, Give: unlockScript(`return redis.call('GET', 'mutex-order') == ARGV[1] and redis.call('DEL', 'mutex-order') or 0`)}, Bounds{}, verdict.Holds, want{}},
	{"short random token", lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		l.Token = l.Token[:6]
		return l.Client.SetNX(ctx, l.Key, l.Token, ttl).Result()
	}}, Bounds{Faults: 1}, verdict.Holds, want{}},
	{"all processes use the same token", lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		l.Token = "0123456789abcdef"
		return l.Client.SetNX(ctx, l.Key, l.Token, ttl).Result()
	}}, Bounds{}, verdict.Broken, want{conflict: trace.KeyDeleted, of: "B", names: "same token"}},
	{"SET without NX", lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		err := l.Client.Set(ctx, l.Key, l.Token, ttl).Err()
		return err == nil, err
	}, Give: func(context.Context, *lock) error { return nil }}, Bounds{}, verdict.Broken, want{conflict: trace.KeyOverwritten, of: "A"}},
	{"SET without NX and TTL", lock{Take: func(ctx context.Context, l *lock, _ time.Duration) (bool, error) {
		err := l.Client.Set(ctx, l.Key, l.Token, 0).Err()
		return err == nil, err
	}}, Bounds{}, verdict.Broken, want{conflict: trace.KeyOverwritten, of: "A"}},
}
