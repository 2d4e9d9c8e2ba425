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

// SellWithMutex excludes the other goroutines of its process, but no other process.
func SellWithMutex(ctx context.Context, mu *sync.Mutex, db DB, order Order) error {
	mu.Lock()
	defer mu.Unlock()
	return Sell(ctx, db, order)
}

// SellWithLock uses the lock of stage 3. It is correct while the sale ends within the lease.
func SellWithLock(ctx context.Context, client *redis.Client, db DB, order Order) error {
	lock := lua.New(client, "stock")
	taken, err := lock.TryLock(ctx, ttl)
	if err != nil {
		return err
	}
	if !taken {
		return ErrBusy
	}
	defer lock.Unlock(context.WithoutCancel(ctx))
	return Sell(ctx, db, order)
}

// SellWithWatchdog uses the lock of stage 5. It is correct while the
// watchdog keeps the lease.
func SellWithWatchdog(
	ctx context.Context, client *redis.Client, db DB, order Order,
) error {
	lock := renewal.New(client, "stock")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	defer lock.Unlock(ctx)
	return Sell(lock.Context(), db, order)
}
