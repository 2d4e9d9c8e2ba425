package explorer

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/verdict"
)

func unlockWithDEL(ctx context.Context, l *lock) error {
	return l.Client.Del(context.WithoutCancel(ctx), l.Key).Err()
}

// The explorer must recognize random tokens of any type as such: otherwise no run can be repeated. The lock
// deletes keys of other processes.
func TestExploreWithAnyTypeOfToken(t *testing.T) {
	testlevel.Normal(t)
	for name, token := range map[string]func() any{
		"hexadecimal":  func() any { return fmt.Sprintf("%016x%010x", rand.Uint64(), rand.Uint32()) },
		"number":       func() any { return rand.Int64() },
		"bytes":        func() any { return fmt.Appendf(nil, "%016x", rand.Uint64()) },
		"8 characters": func() any { return fmt.Sprintf("%08x", rand.Uint32()) },
		"4 characters": func() any { return fmt.Sprintf("%04x", rand.Uint32()%65536) },
		"JSON": func() any {
			return fmt.Sprintf(`{"owner":"worker-1@host.example.com","pid":17,"nonce":"%016x"}`, rand.Uint64())
		},
		"with a prefix": func() any { return fmt.Sprintf("order-%016x", rand.Uint64()) },
	} {
		t.Run(name, func(t *testing.T) {
			Explore(t, lock{Give: unlockWithDEL, Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
				return l.Client.SetNX(ctx, l.Key, token(), ttl).Result()
			}}.Subject(), Bounds{}).Require(t, verdict.Broken, judge.OwnerOnly)
			Explore(t, lock{Give: unlockWithDEL, Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
				var set *redis.BoolCmd
				_, err := l.Client.TxPipelined(ctx, func(p redis.Pipeliner) error { set = p.SetNX(ctx, l.Key, token(), ttl); return nil })
				return err == nil && set.Val(), err
			}}.Subject(), Bounds{}).Require(t, verdict.Broken, judge.OwnerOnly)
		})
	}
}
