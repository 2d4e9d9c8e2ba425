package shop

import (
	"context"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	lua "redislocklab/stage3_lua"
	renewal "redislocklab/stage5_renewal"
)

// ttl is the lease of every lock of the shop.
const ttl = 10 * time.Second

// SellWithMutex excludes the other goroutines of its process, but no other process. It is correct while only one
// process sells, and each commit gets a reply. The end of ctx cannot stop the wait for a mutex.
func SellWithMutex(ctx context.Context, mu *sync.Mutex, db DB, order Order) error {
	mu.Lock()
	defer mu.Unlock()
	return Sell(ctx, db, order)
}

// SellWithLock uses the lock of stage 3. It is correct while the sale ends
// within the lease, Redis keeps the lock, and the commit gets a reply.
func SellWithLock(ctx context.Context, client *redis.Client, db DB, order Order) error {
	lock := lua.New(client, "stock")
	taken, err := lock.TryLock(ctx, ttl)
	if err != nil {
		return err
	}
	if !taken {
		return ErrBusy
	}
	// An error of Unlock cannot undo the sale, and the lease ends anyway.
	defer lock.Unlock(context.WithoutCancel(ctx)) // stage 3 sends nothing once ctx has ended
	return Sell(ctx, db, order)
}

// SellWithWatchdog uses the lock of stage 5. It is correct while the
// watchdog keeps the lease, and the commit gets a reply. But AfterFunc can
// report a loss late, so use renewal.WithLock instead of copying this code.
func SellWithWatchdog(
	ctx context.Context, client *redis.Client, db DB, order Order,
) error {
	lock := renewal.New(client, "stock")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	// An error of Unlock cannot undo the sale, and the lease ends anyway.
	defer lock.Unlock(ctx)

	// Stop when the request ends, and also when the lock is lost.
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	held := lock.Context()
	context.AfterFunc(held, func() { cancel(context.Cause(held)) })
	return Sell(ctx, db, order)
}
