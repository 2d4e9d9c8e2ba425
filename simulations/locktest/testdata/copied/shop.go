// Package shop uses locks that are part of its own module. The test copies stage 5 into this package and into renewal.
// A comment after a call lists the steps that a timeline must show at that line.
package shop

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"

	"example.com/shop/guard"
	"example.com/shop/renewal"
)

// InSubpackage takes two locks, with and without waiting.
func InSubpackage(ctx context.Context, client *redis.Client) {
	inner := func(ctx context.Context) error {
		return client.Incr(ctx, "sold").Err() // INCR sold
	}
	outer := func(ctx context.Context) error {
		return renewal.WithLock(ctx, client, "inner", time.Minute, 0, inner) // lock.lua lock:{inner}, unlock.lua lock:{inner}
	}
	renewal.WithLock(ctx, client, "outer", time.Minute, time.Second, outer) // lock.lua lock:{outer}, unlock.lua lock:{outer}
}

// InSamePackage uses the copy in this package.
func InSamePackage(ctx context.Context, client *redis.Client, work func(context.Context) error) {
	WithLock(ctx, client, "same", time.Minute, time.Second, work) // lock.lua lock:{same}, unlock.lua lock:{same}
	lock := New(client, "direct")
	lock.TryLock(ctx, time.Minute) // lock.lua lock:{direct}
	lock.Unlock(ctx)               // unlock.lua lock:{direct}
}

// WithOwnHelper uses a package that is not a copy of a stage.
func WithOwnHelper(ctx context.Context, client *redis.Client) {
	guard.Take(ctx, client)   // SET guard
	guard.Extend(ctx, client) // EXPIRE guard
	guard.Drop(ctx, client)   // DEL guard
}

// Steal stands for a method that the user has written, whose lines matter.
func (l *Lock) Steal(ctx context.Context) {
	l.client.Get(ctx, "stolen") // GET stolen
	l.client.Del(ctx, "stolen") // DEL stolen
}
