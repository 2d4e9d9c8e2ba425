package shop

import (
	"context"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"

	lua "redislocklab/stage3_lua"
)

// Database is what Buy needs of a database.
type Database interface {
	Stock(ctx context.Context) int
	Sell(ctx context.Context, buyer string) error
}

// Buy sells a ticket if one is left. It returns nil only if the sale has succeeded.
func Buy(ctx context.Context, client *redis.Client, db Database, buyer string) error {
	lock := lua.New(client, "stock")
	taken, err := lock.TryLock(ctx, 10*time.Second)
	if err != nil {
		return err
	}
	if !taken {
		return errors.New("busy, try again")
	}
	defer lock.Unlock(ctx)
	if db.Stock(ctx) > 0 {
		return db.Sell(ctx, buyer)
	}
	return errors.New("sold out")
}
