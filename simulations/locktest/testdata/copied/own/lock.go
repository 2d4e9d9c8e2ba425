// Package own has a lock that is not a copy, although its method has the name of one in stage 5.
package own

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct{ client *redis.Client }

func (l *Lock) run(ctx context.Context, work func()) {
	l.client.SetNX(ctx, "own-lock", 1, time.Second) // SET own-lock
	work()
	l.client.Del(ctx, "own-lock") // DEL own-lock
}

func Count(ctx context.Context, client *redis.Client) {
	(&Lock{client}).run(ctx, func() {
		client.Incr(ctx, "own-count") // INCR own-count
	})
}
