package contract

import (
	"context"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

func (rt *ruleTest) badInput() {
	rt.rejectsBadInput("TryLock", func(l locks.Locker, ctx context.Context, ttl time.Duration) error {
		taken, err := l.TryLock(ctx, ttl)
		rt.equal(false, taken, "TryLock with an invalid argument")
		return err
	})
}

func (rt *ruleTest) badInputToLock() {
	rt.rejectsBadInput("Lock", func(l locks.Locker, ctx context.Context, ttl time.Duration) error {
		return l.(locks.Waiter).Lock(ctx, ttl)
	})
}

// rejectsBadInput checks that a call rejects invalid arguments, names the argument in the error, and sends
// nothing.
func (rt *ruleTest) rejectsBadInput(method string, call func(locks.Locker, context.Context, time.Duration) error) {
	client := rt.connect()
	wire := NewWire(rt.t, client)
	for _, bad := range []struct {
		argument string
		value    string
		client   redis.UniversalClient
		name     string
		ttl      time.Duration
	}{
		{"name", "an empty name", client, "", lease},
		{"name", "the name a{b", client, "a{b", lease},
		{"name", "the name a}b", client, "a}b", lease},
		{"client", "a nil client", nil, rt.name, lease},
		{"client", "a nil *redis.Client", (*redis.Client)(nil), rt.name, lease},
		{"client", "a nil *redis.ClusterClient", (*redis.ClusterClient)(nil), rt.name, lease},
		{"ttl", "a TTL of 0", client, rt.name, 0},
		{"ttl", "a TTL of -1s", client, rt.name, -time.Second},
		{"ttl", "a TTL of 999µs", client, rt.name, 999 * time.Microsecond},
	} {
		what := method + " with " + bad.value
		l := rt.lockOf(bad.client, bad.name)
		err := call(l, rt.ctx, bad.ttl)
		rt.isError(err, rt.errs.Invalid, what)
		rt.check(strings.Contains(strings.ToLower(err.Error()), bad.argument), what, i18n.Sprintf("an error that names the %s", bad.argument), describe(err))
		rt.isError(l.Unlock(rt.ctx), rt.errs.NotHeld, "Unlock after "+what)
	}
	l := rt.lockOf(client, rt.name)
	cancelled, cancel := context.WithCancel(rt.ctx)
	cancel()
	rt.isError(call(l, cancelled, lease), context.Canceled, method+" with a cancelled context")
	expired, cancel := context.WithTimeout(rt.ctx, -time.Second)
	defer cancel()
	rt.isError(call(l, expired, lease), context.DeadlineExceeded, method+" after the deadline of its context")
	rt.sendsNothing(wire, 0, method+" with invalid arguments")
	rt.mustLock(l, lease) // the *Lock still works
	rt.mustUnlock(l)
}
