package articles

import (
	"context"
	"strconv"
	"time"
)

// mainThread is the ID of the first thread in every process.
const mainThread = 1

// simple is article 1, part 1: SET NX EX with the thread's ID as the value, and a plain DEL. The faults,
// which part 2 explains: DEL does not check the owner, and the same thread ID occurs in several processes.
type simple struct {
	listing
	thread int
}

func (l *simple) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.setNXEX(ignoreCancel(ctx), strconv.Itoa(l.thread), ttl)
}

func (l *simple) Unlock(ctx context.Context) error {
	return l.client.Del(ignoreCancel(ctx), l.key).Err()
}
