// Package service has business code whose test is in another package.
package service

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"

	"example.com/shop/renewal"
)

// Refund counts a refund while it holds a lock.
func Refund(ctx context.Context, client *redis.Client) {
	work := func(ctx context.Context) error {
		return client.Incr(ctx, "refunds").Err() // INCR refunds
	}
	renewal.WithLock(ctx, client, "refund", time.Minute, time.Second, work) // lock.lua lock:{refund}, unlock.lua lock:{refund}
}
