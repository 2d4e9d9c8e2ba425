// Package guard is a helper that sends some of its commands from a goroutine.
package guard

import (
	"context"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

// Take sets the key.
func Take(ctx context.Context, client *redis.Client) {
	done := make(chan error)
	go func() { done <- client.SetNX(ctx, "guard", "1", time.Minute).Err() }()
	<-done
}

// Extend resets the key's TTL.
func Extend(ctx context.Context, client *redis.Client) {
	var wg sync.WaitGroup
	wg.Go(func() { client.Expire(ctx, "guard", time.Minute) })
	wg.Wait()
}

// Drop deletes the key.
func Drop(ctx context.Context, client *redis.Client) { client.Del(ctx, "guard") }
