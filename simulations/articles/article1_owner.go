package articles

import (
	"context"
	"crypto/rand"
	"errors"
	"strconv"
	"time"

	"github.com/redis/go-redis/v9"
)

// owner is article 1, part 2: the value is a random ID of the process and the ID of the thread; the
// release is GET, compare, DEL. The fault, which part 3 explains: the owner can change between GET and DEL.
// Besides, the value identifies a thread and not an acquisition, so a thread's late release deletes a lock
// that the same thread has acquired since.
type owner struct {
	listing
	process string
	thread  int
}

// newProcess returns the ID that a process generates when it starts.
func newProcess() string { return rand.Text() + "-" }

func (l *owner) value() string { return l.process + strconv.Itoa(l.thread) }

func (l *owner) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.setNXEX(ignoreCancel(ctx), l.value(), ttl)
}

// Unlock returns no error if there was nothing to release, because the article's method returns nothing.
func (l *owner) Unlock(ctx context.Context) error {
	value, err := l.client.Get(ignoreCancel(ctx), l.key).Result()
	switch {
	case errors.Is(err, redis.Nil):
		return nil
	case err != nil:
		return err
	case value != l.value():
		return nil
	}
	return l.client.Del(ignoreCancel(ctx), l.key).Err()
}
