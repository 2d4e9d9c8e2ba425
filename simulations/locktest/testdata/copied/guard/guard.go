// Package guard is a helper that sends one of its commands from a goroutine.
package guard

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

// Take sets the key.
func Take(ctx context.Context, client *redis.Client) {
	done := make(chan error)
	go func() { done <- client.SetNX(ctx, "guard", "1", time.Minute).Err() }()
	<-done
}

// Drop deletes the key.
func Drop(ctx context.Context, client *redis.Client) { client.Del(ctx, "guard") }
