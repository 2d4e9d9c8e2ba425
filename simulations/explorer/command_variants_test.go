package explorer

import (
	"context"
	"time"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
)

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
	{"panic", lock{Give: func(context.Context, *lock) error { panic("no such thing") }}, Bounds{}, verdict.Broken, want{cause: cause.Panic, names: "command_variants_test.go"}},
}
