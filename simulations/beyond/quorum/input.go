package quorum

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

// This file checks the arguments before anything is sent, as in the stages.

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
	// ErrInvalid is returned when a client is missing, nil, repeated, a redis.Ring or a
	// redis.MultiDBClient, the name is empty or has braces, or the TTL is under 1ms.
	ErrInvalid = errors.New("lock: invalid input")
)

// key returns the lock's Redis key. The braces form a hash tag, which makes
// Redis Cluster store all keys with the same tag on the same node.
func key(name string) string { return "lock:{" + name + "}" }

// checkInput returns an error wrapping ErrInvalid if an argument is invalid, or
// one wrapping ctx.Err() if ctx is already done.
func checkInput(ctx context.Context, nodes []*node, name string, ttl time.Duration) error {
	for _, n := range nodes {
		if err := checkClientType(n.client); err != nil {
			return err
		}
	}
	switch {
	case len(nodes) == 0:
		return fmt.Errorf("%w: there is no client", ErrInvalid)
	case hasDuplicate(nodes):
		return fmt.Errorf("%w: a client is there twice, each node needs its own", ErrInvalid)
	case name == "":
		return fmt.Errorf("%w: the name is empty", ErrInvalid)
	case strings.ContainsAny(name, "{}"):
		return fmt.Errorf("%w: the name %q has braces, which mark the Cluster hash tag", ErrInvalid, name)
	case ttl < time.Millisecond:
		return fmt.Errorf("%w: a TTL of %v is under 1ms, the shortest that Redis counts", ErrInvalid, ttl)
	}
	return checkContext(ctx)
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

func hasDuplicate(nodes []*node) bool {
	for i, n := range nodes {
		same := func(other *node) bool { return reflect.ValueOf(n.client).Comparable() && other.client == n.client }
		if slices.ContainsFunc(nodes[:i], same) {
			return true
		}
	}
	return false
}

func checkContext(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return fmt.Errorf("lock: the context ended before anything was sent: %w", err)
	}
	return nil
}
