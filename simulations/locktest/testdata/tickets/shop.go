package shop

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"

	lua "redislocklab/stage3_lua"
)

// Database is what Buy needs of a database.
type Database interface {
	Stock(ctx context.Context) int
	Sell(ctx context.Context, buyer string) error
}

// Buy sells a ticket if one is left.
func Buy(ctx context.Context, client *redis.Client, db Database, buyer string) error {
	lock := lua.New(client, "stock")
	if taken, err := lock.TryLock(ctx, 10*time.Second); !taken {
		return err
	}
	defer lock.Unlock(ctx)
	if db.Stock(ctx) > 0 {
		return db.Sell(ctx, buyer)
	}
	return nil
}
