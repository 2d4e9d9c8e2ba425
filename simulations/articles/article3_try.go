package articles

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

// try is article 3, the lock that does not wait: SET NX EX with a request ID from the caller, and a
// release in a script. The caller must make the ID unique. For an unknown type of client, Unlock sends
// nothing, and fails as it does for a lock that is not held.
//
// The article's lease is a constant; here the caller passes it.
type try struct {
	listing
	request string
}

func (l *try) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.setNXEX(ignoreCancel(ctx), l.request, ttl)
}

func (l *try) Unlock(ctx context.Context) error {
	switch l.client.(type) {
	case *redis.Client, *redis.ClusterClient:
	default:
		return errNotHeld
	}
	deleted, err := l.client.Eval(ignoreCancel(ctx), unlockSource, []string{l.key}, l.request).Bool()
	if err == nil && !deleted {
		err = errNotHeld
	}
	return err
}
