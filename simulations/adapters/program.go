//go:build ignore

// An adapter for a lock with any Redis client: make judge PROGRAM=lab_adapter.go
// The lab adds labAddress, labLock and main (runner.go).
package main

import (
	"context"
	"time"

	"github.com/go-redis/redis/v8" // your client

	"example.com/shop/lock" // your lock
)

var labClient = redis.NewClient(&redis.Options{Addr: labAddress})

func newLabLock(name string) labLock {
	l := lock.New(labClient, name)
	return labLock{
		// If Try gets a handle or creates a lock object, store it only after a success.
		Try:    func(ctx context.Context, ttl time.Duration) (bool, error) { return l.TryLock(ctx, ttl) },
		Unlock: func(ctx context.Context) error { return l.Unlock(ctx) }, // also called without an acquisition

		// Uncomment a line for each method that your lock has. Otherwise, the judge can't find its bugs.
		// Lock:  func(ctx context.Context, ttl time.Duration) error { return l.Lock(ctx, ttl) },
		// Lost:  func() bool { return l.Context().Err() != nil },
		// Token: func() int64 { return l.FencingToken() },
	}
}
