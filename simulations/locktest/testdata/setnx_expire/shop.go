// Package shop replaces that of the folder tickets. Its lock has the bug of lesson 1.
package shop

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

// Database is what Buy needs of a database.
type Database interface {
	Stock(ctx context.Context) int
	Sell(ctx context.Context, buyer string) error
}

// Buy sells a ticket if one is left.
func Buy(ctx context.Context, client *redis.Client, db Database, buyer string) error {
	if taken, err := client.SetNX(ctx, "lock", buyer, 0).Result(); !taken {
		return err
	}
	client.Expire(ctx, "lock", 10*time.Second)
	defer client.Del(ctx, "lock")
	if db.Stock(ctx) > 0 {
		return db.Sell(ctx, buyer)
	}
	return nil
}
