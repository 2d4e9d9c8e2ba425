package explorer_test

import (
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/oracle"
)

// noClockCheck leaves it to stage 5's timers to cancel the context. Otherwise the check would make up for a mutant's error.
var noClockCheck = edit{"renew.go", "if !lease.valid() {", "if false {"}

// The five stages as they are, and then what can be spoilt in them.
var mutants = []mutant{
	{name: "stage 1", stage: 1, breaks: oracle.OwnerOnly},
	{name: "stage 2", stage: 2, breaks: oracle.OwnerOnly},
	{name: "stage 3", stage: 3},
	{name: "stage 4", stage: 4},
	{name: "stage 5", stage: 5},

	// Whose key it is.
	{"SET without NX", 3, oracle.OwnerOnly, explorer.Bounds{}, []edit{
		{"lock.go", `"NX", "PX"`, `"PX"`},
	}},
	{"delete without compare", 3, oracle.OwnerOnly, explorer.Bounds{}, []edit{
		{"unlock.lua", "redis.call('GET', KEYS[1]) == ARGV[1]", "redis.call('EXISTS', KEYS[1]) == 1"},
	}},
	{"compare by prefix", 3, oracle.OwnerOnly, explorer.Bounds{}, []edit{
		{"lock.go", "token := rand.Text()", `token := "client-" + rand.Text()`},
		{"unlock.lua", "redis.call('GET', KEYS[1]) == ARGV[1]", "string.sub(redis.call('GET', KEYS[1]) or '', 1, 7) == string.sub(ARGV[1], 1, 7)"},
	}},
	{"one token for each client", 3, oracle.Exclusion, explorer.Bounds{}, []edit{
		{"lock.go", "token := rand.Text()", "token := client"},
		{"lock.go", "var unlockSource string\n", "var unlockSource string\nvar client = rand.Text()\n"},
	}},
	{"WATCH without MULTI", 3, oracle.OwnerOnly, explorer.Bounds{}, []edit{
		{"lock.go", "deleted, err := l.release(ctx, l.token)\n", `deleted := int64(0)
	err := l.client.Watch(ctx, func(tx *redis.Tx) error {
		owner, err := tx.Get(ctx, key(l.name)).Result()
		if owner == l.token {
			deleted, err = tx.Del(ctx, key(l.name)).Result()
		}
		if errors.Is(err, redis.Nil) {
			return nil
		}
		return err
	}, key(l.name))
`},
	}},
	{"GET, compare, DEL", 3, oracle.OwnerOnly, explorer.Bounds{}, []edit{
		{"lock.go", "deleted, err := l.release(ctx, l.token)\n", `deleted := int64(0)
	owner, err := l.client.Get(ctx, key(l.name)).Result()
	if owner == l.token {
		deleted, err = l.client.Del(ctx, key(l.name)).Result()
	}
	if errors.Is(err, redis.Nil) {
		err = nil
	}
`},
	}},

	// What a crash, or a lost reply, leaves behind.
	{"SET without a TTL", 4, oracle.NoOrphan, explorer.Bounds{Expiries: -1, Faults: 1}, []edit{
		{"lock.lua", ", 'PX', ARGV[2])", ")"},
	}},
	{"EXPIRE in a second command", 4, oracle.NoOrphan, explorer.Bounds{Expiries: -1, Faults: 1}, []edit{
		{"lock.lua", ", 'PX', ARGV[2])", ")"},
		{"lock.go", "return time.Duration(ms) * time.Millisecond, explainLPOS(err)", `if err == nil && ms == 0 {
		err = l.client.PExpire(ctx, key(l.name), lease.ttl).Err()
	}
	return time.Duration(ms) * time.Millisecond, explainLPOS(err)`},
	}},
	{"a new token on a retry", 4, oracle.NoOrphan, explorer.Bounds{Faults: 1}, []edit{
		{"retry.go", "p.lease.lastErr.Store(&err)\n", "p.lease.lastErr.Store(&err)\n\tp.lease.token = rand.Text()\n"},
		{"retry.go", "import (\n", "import (\n\t\"crypto/rand\"\n"},
	}},
	{"a retry does not know its own key", 4, oracle.NoOrphan, explorer.Bounds{Expiries: -1, Faults: 1}, []edit{
		{"lock.lua", "if not owner or owner == ARGV[1] then", "if not owner then"},
	}},
	{"unlock on a context that is over", 4, oracle.NoOrphan, explorer.Bounds{}, []edit{
		{"lock.go", "context.WithTimeout(context.WithoutCancel(ctx), ", "context.WithTimeout(ctx, "},
	}},
	{"won after giving up, and kept", 4, oracle.NoOrphan, explorer.Bounds{}, []edit{
		{"attempt.go", "}\n\t\t_, _ = l.release(ctx, lease) ", "}"},
	}},

	// Waiting.
	{"unlock wakes nobody", 4, oracle.BoundedWait, explorer.Bounds{}, []edit{
		{"unlock.lua", "redis.pcall('PUBLISH', KEYS[1] .. ':' .. waiter, '')", "1"},
	}},
	{"a waiter does not ask again when it can hear", 4, oracle.BoundedWait, explorer.Bounds{}, []edit{
		{"subscription.go", "ChannelWithSubscriptions()", "Channel()"},
		{"subscription.go", "go s.receive(ctx)", "go s.receive(ctx)\n\t\ts.subscribed = true"},
		{"retry.go", "if !subscribed {", "if false {"},
	}},
	{"in the queue before it can hear", 4, oracle.BoundedWait, explorer.Bounds{Expiries: -1, Faults: 1}, []edit{
		{"subscription.go", "&subscription{", "&subscription{subscribed: true, "},
		{"subscription.go", "ChannelWithSubscriptions()", "Channel()"},
	}},
	{"a wake-up for a waiter that died", 4, oracle.BoundedWait, explorer.Bounds{Actors: 3, Expiries: -1, Faults: 1}, []edit{
		{"unlock.lua", "type(receivers) == 'number' and receivers > 0", "receivers"},
	}},
	{"a waiter sleeps past its budget", 4, oracle.BoundedWait, explorer.Bounds{Expiries: 2}, []edit{
		{"lock.go", "l.acquire(ctx, ttl, l.orAbandon(l.wait))", "l.acquire(context.WithoutCancel(ctx), ttl, l.orAbandon(l.wait))"},
	}},
	{"a waiter sleeps from the reply on", 4, oracle.BoundedWait, explorer.Bounds{Faults: 1}, []edit{
		{"lock.go", "started.Add(retryIn)", "time.Now().Add(retryIn)"},
	}},

	// Renewal.
	{"renewal of anybody's lease", 5, oracle.OwnerOnly, explorer.Bounds{Actors: 3, Expiries: 2}, []edit{
		{"extend.lua", "redis.call('GET', KEYS[1]) == ARGV[1]", "redis.call('EXISTS', KEYS[1]) == 1"},
	}},
	{"renewal takes anybody's key", 5, oracle.OwnerOnly, explorer.Bounds{}, []edit{
		{"extend.lua", "if redis.call('GET', KEYS[1]) == ARGV[1] then\n  return redis.call('PEXPIRE', KEYS[1], ARGV[2])",
			"if redis.call('SET', KEYS[1], ARGV[1], 'XX', 'PX', ARGV[2]) then\n  return 1"},
	}},
	{"renewal never ends", 5, oracle.NoOrphan, explorer.Bounds{}, []edit{
		{"renew.go", "\tw.cancel(ErrNotHeld)\n\tif w.start.Stop() {\n\t\tclose(w.done)\n\t}\n\t<-w.done\n", ""},
		{"renew.go", "validUntil()), lose)", "validUntil()), func() {})"},
		{"renew.go", "\t\t\t\tlose()\n\t\t\tcase lease", "\t\t\tcase lease"},
		{"renew.go", "context.WithDeadline(ctx, validUntil)", "context.WithCancel(ctx)"},
		noClockCheck,
	}},
	{"renewal adds to the old TTL", 5, oracle.NoOrphan, explorer.Bounds{Expiries: -1, Faults: 1}, []edit{
		{"extend.lua", "KEYS[1], ARGV[2])", "KEYS[1], redis.call('PTTL', KEYS[1]) + ARGV[2])"},
	}},
	{"renewal with PEXPIRE 0", 5, oracle.BoundedWait, explorer.Bounds{}, []edit{
		{"lock.go", "lease.ttl.Milliseconds()).Bool()", "int64(lease.ttl.Hours())).Bool()"},
	}},
	{"a renewal that failed counts", 5, oracle.Told, explorer.Bounds{Faults: 1}, []edit{
		{"renew.go", "case reply.err != nil: // the next renewal may still be in time", "case reply.err != nil:\n\t\t\t\texpiry.Reset(lease.ttl)"},
		noClockCheck,
	}},
	{"a loss is told at the next renewal only", 5, oracle.Told, explorer.Bounds{}, []edit{
		{"renew.go", "validUntil()), lose)", "validUntil()), func() {})"},
		{"renew.go", "context.WithDeadline(ctx, validUntil)", "context.WithTimeout(ctx, lease.ttl)"},
		noClockCheck,
	}},
	{"validity from the reply on", 5, oracle.Exclusion, explorer.Bounds{Faults: 1}, []edit{
		{"lock.go", "reply, sent :=", "reply, _ :="},
		{"lock.go", "lease.sent.Store(&sent)", "sent := time.Now()\n\tlease.sent.Store(&sent)"},
	}},
	{"a grant that came too late", 5, oracle.Exclusion, explorer.Bounds{Faults: 1}, []edit{
		{"lock.go", "!lease.valid()", "false"},
		{"attempt.go", "case !lease.valid():", "case false:"},
		// Harmless by itself. Without it, the Context would end at the instant of the return, and the holder counts as told.
		{"renew.go", "time.Until(due)", "max(time.Until(due), time.Millisecond)"},
		noClockCheck,
	}},
	{"a late request shortens the next lease", 5, oracle.OwnerOnly, explorer.Bounds{Expiries: -1, Faults: 1}, []edit{
		{"lock.lua", "if not owner or redis.call('PTTL', KEYS[1]) < ttl then", "if true then"},
	}},
	{"a renewal counts from its reply", 5, oracle.Told, explorer.Bounds{Faults: 1, OnlyFaults: "z"}, []edit{
		{"renew.go", "lease.grant(reply.sent)", "lease.grant(time.Now())"},
	}},
	{"the receipt counts once", 5, oracle.Honest, explorer.Bounds{Expiries: -1, Faults: 1, Check: []oracle.Invariant{oracle.Honest}}, []edit{
		{"unlock.lua", "return released\nend", "return redis.call('DEL', KEYS[4])\nend"},
	}},
}
