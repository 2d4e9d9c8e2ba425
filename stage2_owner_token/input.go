package ownertoken

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

// This file validates arguments before anything is sent to Redis and explains
// the error that an old server returns. It is identical in every stage.

var (
	// ErrNotHeld is returned when this Lock does not hold the lock or lost it
	// before Unlock was called.
	ErrNotHeld = errors.New("lock: not held")
	// ErrHeld is returned when this Lock already holds the lock. Call Unlock
	// first, even if the lease has expired.
	ErrHeld = errors.New("lock: already held by this *Lock, Unlock it first")
	// ErrBusy is returned when another call on this Lock is in progress. A Lock
	// represents a single holder.
	ErrBusy = errors.New("lock: another call on this *Lock is running")
	// ErrInvalid is returned when the name is empty or contains braces, when
	// the TTL is under 1ms, or when the client is nil, a redis.Ring or a
	// redis.MultiDBClient.
	ErrInvalid = errors.New("lock: invalid input")
)

// key returns the lock's Redis key. The braces form a hash tag, which makes
// Redis Cluster store all keys with the same tag on the same node.
func key(name string) string { return "lock:{" + name + "}" }

// checkInput returns an error wrapping ErrInvalid if an argument is invalid, or
// one wrapping ctx.Err() if ctx is already done.
func checkInput(ctx context.Context, client redis.UniversalClient, name string, ttl time.Duration) error {
	switch {
	case name == "":
		return fmt.Errorf("%w: the name is empty", ErrInvalid)
	case strings.ContainsAny(name, "{}"):
		return fmt.Errorf("%w: the name %q has braces, which mark the Cluster hash tag", ErrInvalid, name)
	case ttl < time.Millisecond:
		return fmt.Errorf("%w: a TTL of %v is under 1ms, the shortest that Redis counts", ErrInvalid, ttl)
	}
	if err := checkClientType(client); err != nil {
		return err
	}
	return checkContext(ctx)
}

func checkContext(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return fmt.Errorf("lock: the context ended before anything was sent: %w", err)
	}
	return nil
}

// explain adds the required Redis version to err if the server is too old to
// understand the lock's command.
func explain(err error) error {
	if redis.HasErrorPrefix(err, "syntax error") {
		return fmt.Errorf("lock: SET with NX and GET needs Redis 7.0: %w", err)
	}
	return err
}

// checkClientType rejects a nil client and any client that could let two
// processes hold the lock on different servers. It cannot see through a wrapper
// type of your own.
func checkClientType(client redis.UniversalClient) error {
	value := reflect.Indirect(reflect.ValueOf(client))
	if !value.IsValid() {
		return fmt.Errorf("%w: the client is nil", ErrInvalid)
	}
	// An AutoPipeliner sends its commands through another client.
	if value.Type().String() == "redis.AutoPipeliner" {
		if inner := value.FieldByName("pipeliner"); inner.Kind() == reflect.Interface && !inner.IsNil() {
			value = reflect.Indirect(inner.Elem())
		}
	}
	if choosesItsServer(value.Type().PkgPath(), value.Type().Name()) {
		return fmt.Errorf("%w: the client is a %v, which can move a held lock to another server", ErrInvalid, value.Type())
	}
	return nil
}

// choosesItsServer reports whether the named type is a go-redis client that
// switches to another server when one is unreachable. It compares names because
// MultiDBClient exists only in go-redis 9.24 and later.
func choosesItsServer(pkgPath, name string) bool {
	return pkgPath == reflect.TypeFor[redis.Ring]().PkgPath() && (name == "Ring" || name == "MultiDBClient")
}
