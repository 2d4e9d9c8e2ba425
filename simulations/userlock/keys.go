package userlock

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

// leases has the TTL of each key on a server; negative: the key does not expire.
type leases map[string]time.Duration

func leasesOf(ctx context.Context, client redis.UniversalClient) leases {
	all := leases{}
	for _, key := range client.Keys(ctx, "*").Val() {
		all[key] = client.PTTL(ctx, key).Val()
	}
	return all
}

// recordKeys records the key of the lock, and the counter of fencing tokens: a key without a TTL that remains after
// Unlock. held and free are from before and after Unlock. It returns the key of the lock; "" if there is none.
func (s *session) recordKeys(held, free leases) (key string) {
	if found := lockKey(held, free); found != "" && s.subject.Key == nil && held[s.subject.KeyOf(nameOfSample)] == 0 {
		s.subject.Key = func(other string) string { return strings.Replace(found, nameOfSample, other, 1) }
	}
	for _, key := range slices.Sorted(maps.Keys(free)) {
		if _, suffix, _ := strings.Cut(key, nameOfSample); free[key] < 0 && s.subject.Keeps == "" && key != s.subject.KeyOf(nameOfSample) {
			s.subject.Keeps = suffix
		}
	}
	if key = s.subject.KeyOf(nameOfSample); held[key] == 0 {
		return ""
	}
	return key
}

// lockKey returns the key that has a TTL while the lock is held, and that Unlock deletes. If there is none, either is
// enough, and the rest is judged later. A key without the name of the lock may belong to a process, for example, so it
// comes last.
func lockKey(held, free leases) string {
	expires := func(key string) bool { return held[key] > 0 }
	deleted := func(key string) bool { return free[key] == 0 }
	for _, named := range []bool{true, false} {
		for _, isLock := range []func(string) bool{func(key string) bool { return expires(key) && deleted(key) }, expires, deleted} {
			for _, key := range slices.Sorted(maps.Keys(held)) {
				if strings.Contains(key, nameOfSample) == named && isLock(key) {
					return key
				}
			}
		}
	}
	return ""
}
