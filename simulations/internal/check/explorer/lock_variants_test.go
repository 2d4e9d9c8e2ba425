package explorer

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
)

type lock = toy.Locker

func eval(ctx context.Context, l *lock, script string, args ...any) (int, error) {
	return l.Client.Eval(context.WithoutCancel(ctx), script, []string{l.Key}, args...).Int()
}

// tryLockScript is a TryLock of one script, which gets the token and the TTL in milliseconds, and
// returns 1 if it has acquired the lock.
func tryLockScript(script string) func(context.Context, *lock, time.Duration) (bool, error) {
	return func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		n, err := eval(ctx, l, script, l.Token, ttl.Milliseconds())
		return n == 1, err
	}
}

func unlockScript(script string) func(context.Context, *lock) error {
	return func(ctx context.Context, l *lock) error { _, err := eval(ctx, l, script, l.Token); return err }
}

func unlockCommand(args ...any) func(context.Context, *lock) error {
	return func(ctx context.Context, l *lock) error {
		return l.Client.Do(context.WithoutCancel(ctx), args...).Err()
	}
}

func alwaysReturns(acquired bool) func(context.Context, *lock, time.Duration) (bool, error) {
	return func(context.Context, *lock, time.Duration) (bool, error) { return acquired, nil }
}

// checkedUnlock returns an error if another process owned the lock, or none.
func checkedUnlock(ctx context.Context, l *lock) error {
	n, err := eval(ctx, l, `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0`, l.Token)
	if err == nil && n == 0 {
		return errors.New("not held")
	}
	return err
}

const deleteKey = `return redis.call('DEL', KEYS[1])`

type lockVariant struct {
	name    string
	lock    lock
	bounds  Bounds
	verdict verdict.Verdict
	want    want
}

// want is why a lock is broken, or cannot be judged.
type want struct {
	cause    cause.Cause
	conflict trace.ConflictKind // of the last event
	of       string             // the process that the conflict concerns
	names    string             // a regular expression for what the message must name
}

func (w want) require(t *testing.T, report verdict.Report) {
	t.Helper()
	var conflict trace.Conflict
	if n := len(report.Trace); n > 0 {
		conflict = report.Trace[n-1].Conflict
	}
	message := report.Violation.Text + report.Reason
	require.Equal(t, w.cause, report.Cause, message)
	require.Equal(t, trace.Conflict{Kind: w.conflict, Process: w.of}, conflict, message)
	require.Regexp(t, w.names, message)
}

// lockVariants are locks with another design than those of the lab.
var lockVariants = slices.Concat(keyVariants, commandVariants, waitVariants, renewalVariants)

func TestExploreLockVariants(t *testing.T) {
	testlevel.Long(t)
	for _, test := range lockVariants {
		t.Run(test.name, func(t *testing.T) {
			subject := test.lock.Subject()
			report := Explore(t, subject, test.bounds)
			require.Equal(t, test.verdict, report.Verdict, "%s%s\n%s", report.Violation.Text, report.Reason, report)
			test.want.require(t, report)
			if report.Schedule != "" {
				require.Equal(t, report.Violation.Text, Replay(t, subject, test.bounds, report.Schedule).Violation.Text)
			}
			if test.verdict == verdict.NotJudged {
				for _, race := range simulations.Scenarios() {
					require.Equal(t, verdict.NotJudged, simulations.Play(t, race, subject).Verdict, race.Name)
				}
			}
		})
	}
}

// A lock also keeps its promises if the explorer does not use all of its methods.
func TestLocksHoldWithFewerMethods(t *testing.T) {
	testlevel.Long(t)
	for _, stage := range beyond.Columns()[2:6] { // a quorum takes minutes
		for _, methods := range []toy.Offers{{}, {Waits: true}, {Tells: true}, {Fences: true}} {
			t.Run(fmt.Sprintf("%s/%+v", stage.Name, methods), func(t *testing.T) {
				subject := toy.Only(stage, methods)
				for _, bounds := range []Bounds{{}, {Actors: 1, Expiries: 2, Faults: 2}} {
					report := Explore(t, subject, bounds)
					require.Equal(t, verdict.Holds, report.Verdict, "%s\n%s", report.Schedule, report)
				}
			})
		}
	}
}

// commandVariants send other commands, or none, and use the replies in another way.
var commandVariants = []lockVariant{
	{"TryLock always succeeds", lock{Take: alwaysReturns(true)}, Bounds{}, verdict.Broken, want{conflict: trace.NeverAcquired, of: "A", names: "no command"}},
	{"TryLock never succeeds", lock{Take: alwaysReturns(false)}, Bounds{}, verdict.Broken, want{cause: cause.CannotAcquire}},
	{"TryLock ignores the reply", lock{Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
		err := l.Client.SetNX(ctx, l.Key, l.Token, ttl).Err()
		return err == nil, err
	}}, Bounds{}, verdict.Broken, want{conflict: trace.NeverAcquired, of: "B", names: "Redis"}},
	{"invalid SET command", lock{Take: func(ctx context.Context, l *lock, _ time.Duration) (bool, error) {
		err := l.Client.Do(ctx, "SET", l.Key, "me", "NX", "PX").Err()
		return err == nil, err
	}}, Bounds{}, verdict.Broken, want{cause: cause.CannotAcquire}},
	{"DEL without a key", lock{Give: unlockCommand("DEL")}, Bounds{}, verdict.Broken, want{cause: cause.DoesNotRelease}},
	{"HPEXPIRE", lock{Give: unlockCommand("HPEXPIRE", "k", 1, "FIELDS", 1, "f")}, Bounds{}, verdict.NotJudged, want{cause: cause.MissingFeature, names: "^HPEXPIRE"}},
	{"FCALL in a script", lock{Give: unlockScript(`redis.pcall('FCALL', 'f', 0) ` + deleteKey)}, Bounds{}, verdict.NotJudged, want{cause: cause.MissingFeature, names: "^FCALL"}},
	{"WAIT", lock{Give: unlockCommand("WAIT", 1, 100)}, Bounds{}, verdict.NotJudged, want{cause: cause.MissingFeature, names: "^WAIT"}},
	{"SET IFEQ", lock{Give: unlockCommand("SET", "k", "v", "IFEQ", "w")}, Bounds{}, verdict.NotJudged, want{cause: cause.MissingFeature, names: "^SET IFEQ"}},
	{"panic", lock{Give: func(context.Context, *lock) error { panic("no such thing") }}, Bounds{}, verdict.Broken, want{cause: cause.Panic, names: "lock_variants_test.go"}},
}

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
	}, Give: func(context.Context, *lock) error { return nil }}, // which breaks no-orphan even sooner
		Bounds{Check: []oracle.Invariant{oracle.OwnerOnly}}, verdict.Broken, want{conflict: trace.KeyOverwritten, of: "A"}},
	{"SET without NX and TTL", lock{Take: func(ctx context.Context, l *lock, _ time.Duration) (bool, error) {
		err := l.Client.Set(ctx, l.Key, l.Token, 0).Err()
		return err == nil, err
	}}, Bounds{}, verdict.Broken, want{conflict: trace.KeyOverwritten, of: "A"}},
}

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
	}}, Bounds{Faults: 1, Expiries: -1, Check: []oracle.Invariant{oracle.OwnerOnly, oracle.NoOrphan}}, verdict.Holds, want{}},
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
	}, Bounds{Expiries: -1, Faults: 1, Check: []oracle.Invariant{oracle.OwnerOnly}}, verdict.Holds, want{}},
	{"Lock tries without a pause", lock{Wait: func(ctx context.Context, l *lock, ttl time.Duration) error {
		for {
			if n, err := l.Attempt(ctx, ttl); n > 0 || err != nil {
				return err
			}
		}
	}}, Bounds{Expiries: -1}, verdict.Holds, want{}},
	{"unlock with a cancelled context", lock{Wait: func(ctx context.Context, l *lock, ttl time.Duration) error { _, err := l.Attempt(ctx, ttl); return err },
		Give: func(ctx context.Context, l *lock) error { return l.Client.Del(ctx, l.Key).Err() }},
		Bounds{Check: []oracle.Invariant{oracle.NoOrphan}}, verdict.Broken, want{conflict: trace.NotReleased, of: "A"}},
}
