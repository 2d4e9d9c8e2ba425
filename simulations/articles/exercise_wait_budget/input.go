package exercise

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

// This file checks the arguments before anything is sent, and explains the error of an old server. It is
// identical in every stage.

var (
	// ErrNotHeld is returned when this *Lock does not hold the lock, or lost it before Unlock.
	ErrNotHeld = errors.New("lock: not held")
	// ErrHeld is returned when this *Lock holds the lock already. Call Unlock first, even if the
	// lease has ended.
	ErrHeld = errors.New("lock: already held by this *Lock, Unlock it first")
	// ErrBusy is returned when another call on this *Lock is running. One *Lock is one holder.
	ErrBusy = errors.New("lock: another call on this *Lock is running")
	// ErrInvalid is returned when the name is empty or has braces, the TTL is under 1ms, or the
	// client is nil, a redis.Ring or a redis.MultiDBClient.
	ErrInvalid = errors.New("lock: invalid input")
)

// key returns the key of the lock. The braces are a Cluster hash tag: all keys with the
// same tag are on the same node.
func key(name string) string { return "lock:{" + name + "}" }

// checkInput returns an error that wraps ErrInvalid, or the error of ctx if it has ended.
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

// explain names the version that a server needs if it does not know a command of the lock.
func explain(err error) error {
	if redis.HasErrorPrefix(err, "syntax error") {
		return fmt.Errorf("lock: SET with NX and GET needs Redis 7.0: %w", err)
	}
	return err
}

// checkClientType rejects a nil client, and one with which two processes could hold the lock on
// different servers. It does not look into your own type that wraps a client.
func checkClientType(client redis.UniversalClient) error {
	value := reflect.Indirect(reflect.ValueOf(client))
	if !value.IsValid() {
		return fmt.Errorf("%w: the client is nil", ErrInvalid)
	}
	if value.Type().String() == "redis.AutoPipeliner" { // it sends through the client in this field
		if inner := value.FieldByName("pipeliner"); inner.Kind() == reflect.Interface && !inner.IsNil() {
			value = reflect.Indirect(inner.Elem())
		}
	}
	if choosesItsServer(value.Type().PkgPath(), value.Type().Name()) {
		return fmt.Errorf("%w: the client is a %v, which can move a held lock to another server", ErrInvalid, value.Type())
	}
	return nil
}

// choosesItsServer reports whether a type is a client of go-redis that turns to another server if
// it cannot reach one. It compares names, because only go-redis 9.24 and later have MultiDBClient.
func choosesItsServer(pkgPath, name string) bool {
	return pkgPath == reflect.TypeFor[redis.Ring]().PkgPath() && (name == "Ring" || name == "MultiDBClient")
}
