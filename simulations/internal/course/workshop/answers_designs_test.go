package workshop

import (
	"slices"
	"strings"
)

// otherDesigns has answers that use other commands than the hints, with their typical mistakes.
var otherDesigns = []answer{
	{exercise: 1, name: "EXISTS, and then SET", breaks: "every interleaving of 3 processes, no expiry, no fault", edits: []edit{{setnxAndExpire, `n, err := l.client.Exists(ctx, key(l.name)).Result()
	if err != nil || n > 0 {
		return false, err
	}
	err = l.client.Set(ctx, key(l.name), "held", ttl).Err()
	l.held = err == nil
`}}},
	{exercise: 1, name: "a repair of keys without a TTL", breaks: "crash-before-expire", edits: []edit{{`	if err != nil || !taken {
		return false, err
	}
	err = l.client.Do`, `	if err == nil && !taken && l.client.TTL(ctx, key(l.name)).Val() == -1 {
		return false, l.client.PExpire(ctx, key(l.name), ttl).Err()
	}
	if err != nil || !taken {
		return false, err
	}
	err = l.client.Do`}}},
	{exercise: 1, name: "PEXPIRE first", breaks: "the contract", edits: []edit{{setnxAndExpire, `if err := l.client.PExpire(ctx, key(l.name), ttl).Err(); err != nil {
		return false, err
	}
	var err error
	l.held, err = l.client.SetNX(ctx, key(l.name), "held", 0).Result()
`}}},

	{exercise: 2, name: "a hash with the owner", edits: withToken(importing("crypto/rand"),
		edit{setHeld, `token := rand.Text()
	n, err := l.client.Eval(ctx, "if redis.call('HSETNX', KEYS[1], 'owner', ARGV[1]) == 1 then return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end return 0", []string{key(l.name)}, token, ttl.Milliseconds()).Int64()
	if n == 1 {
		l.token = token
	}
	return n == 1, err
`},
		edit{plainDelete, `	deleted := int64(0)
	owner, err := l.client.HGet(ctx, key(l.name), "owner").Result()
	if owner == l.token {
		deleted, err = l.client.Del(ctx, key(l.name)).Result()
	}
` + returnError})},
	{exercise: 2, name: "GETDEL, and SET if it was another's", breaks: "misdelete", edits: withToken(importing("crypto/rand"), acquireWith("rand.Text()"),
		edit{plainDelete, `	deleted := int64(1)
	owner, err := l.client.GetDel(ctx, key(l.name)).Result()
	if owner != l.token {
		deleted = 0
		if err == nil {
			err = l.client.Set(ctx, key(l.name), owner, 10*time.Second).Err()
		}
	}
` + returnError})},
	{exercise: 2, name: "a lost lock that counts as held", advice: countsAsHeld, breaks: "the contract", rule: "After the lease expires", edits: withToken(importing("crypto/rand"), acquireWith("rand.Text()"),
		edit{plainDelete, `	owner, err := l.client.Get(ctx, key(l.name)).Result()
	if err != nil && !errors.Is(err, redis.Nil) {
		return err
	}
	if owner != l.token {
		return ErrNotHeld
	}
` + plainDelete})},
	{exercise: 2, name: "the address of the *Lock as a token", breaks: "the contract", rule: "new, random", edits: withToken(asksFirst, importing("fmt"), acquireWith("fmt.Sprintf(\"%p\", l)"))},
	{exercise: 2, name: "a long token with a counter", breaks: "the contract", rule: "new, random", story: "<token1> twice, in A's and B's first", edits: withToken(asksFirst, importing("fmt", "sync/atomic"),
		acquireWith(`fmt.Sprint("acquisition-number-", count.Add(1))`), edit{"// Lock is the lock at", "var count atomic.Int64\n\n// Lock is the lock at"})},
	{exercise: 2, name: "the time in milliseconds as a token", breaks: "the contract", rule: "new, random", edits: withToken(asksFirst, importing("fmt"), acquireWith("fmt.Sprint(time.Now().UnixMilli())"))},

	{exercise: 3, name: "DELEX", edits: []edit{{getCompareDel, "deleted, err := l.client.Do(ctx, \"DELEX\", key(l.name), \"IFEQ\", l.token).Int64()\n"}}},
	{exercise: 3, name: "MULTI without WATCH", breaks: "gc-pause", edits: []edit{{"deleted, err = l.client.Del(ctx, key(l.name)).Result()", `var del *redis.IntCmd
		_, err = l.client.TxPipelined(ctx, func(p redis.Pipeliner) error {
			del = p.Del(ctx, key(l.name))
			return nil
		})
		deleted = del.Val()`}}},

	{exercise: 4, name: "BLPOP with a short timeout", breaks: "the rules of step 2", advice: polls, edits: []edit{
		{`		select {
		case <-time.After(max(left, time.Millisecond)):
		case <-ctx.Done():
			return ctx.Err()
		}
`, `		_ = left
		if err := l.client.Do(ctx, "BLPOP", key(l.name)+":free", 0.1).Err(); err != nil && !errors.Is(err, redis.Nil) {
			return err
		}
		if err := ctx.Err(); err != nil {
			return err
		}
`},
		{"\treturn nil\n}\n", `	_, err = l.client.TxPipelined(ctx, func(p redis.Pipeliner) error {
		p.Del(ctx, key(l.name)+":free")
		p.RPush(ctx, key(l.name)+":free", "")
		p.PExpire(ctx, key(l.name)+":free", time.Second)
		return nil
	})
	return err
}
`}},
	},
	{exercise: 4, name: "EXISTS before each attempt", breaks: "the rules of step 2", advice: polls, edits: []edit{{waitLoop, `	for {
		if n, err := l.client.Exists(ctx, key(l.name)).Result(); err != nil {
			return err
		} else if n == 0 {
			if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
				return err
			}
		}
		select {
		case <-time.After(50 * time.Millisecond):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
`}}},
	{exercise: 4, name: "pauses that double without a limit", breaks: "handoff", edits: []edit{{waitLoop, `	for delay := 50 * time.Millisecond; ; delay *= 2 {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		select {
		case <-time.After(delay):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
`}}},
	{exercise: 4, name: "a message before the release", breaks: "the rules of step 1", edits: []edit{
		{"func Lock", "hint 2"},
		{"\tdeleted, err := l.release", "\tl.client.Publish(ctx, key(l.name)+\":free\", \"\")\n\tdeleted, err := l.release"}}},
	{exercise: 4, name: "a hundred attempts", breaks: "the rules of step 1", edits: []edit{{waitLoop, `	for range 100 {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		time.Sleep(100 * time.Millisecond)
	}
	return context.DeadlineExceeded
`}}},
	{exercise: 4, name: "a goroutine that ends soon after the wait", breaks: "the rules of step 2", advice: polls, edits: []edit{{waitLoop, waitInGoroutine}}},
	{exercise: 4, name: "a goroutine that continues after the wait", breaks: "the contract", edits: []edit{{waitLoop,
		strings.NewReplacer("TryLock(ctx", "TryLock(context.WithoutCancel(ctx)", "_ = l.Unlock(ctx)", "").Replace(waitInGoroutine)}}},

	{exercise: 5, name: "a context that ends 10% early", edits: append(slices.Clone(watchdog), edit{"ttl / 100 * 99", "ttl / 10 * 9"})},
	{exercise: 5, name: "a first renewal after an hour", breaks: "the rules of step 1", advice: "sent no renewal", transcript: "A    TryLock(200ms) = true",
		edits: append(slices.Clone(watchdog), edit{"time.After(ttl / 3)", "time.After(time.Hour)"})},
	{exercise: 5, name: "GET, and then PEXPIRE", breaks: "the rules of step 1", rule: "One script must compare and renew", edits: append(slices.Clone(watchdog),
		edit{"extend.Run(ctx, l.client, []string{key(l.name)},\n\t\t\t\ttoken, ttl.Milliseconds()).Int64()", "extendIfOurs(ctx, l.client, key(l.name), token, ttl)"},
		edit{"var extend = ", "var _ = "},
		edit{"// Unlock deletes the key", `func extendIfOurs(ctx context.Context, client redis.UniversalClient, key, token string, ttl time.Duration) (int64, error) {
	owner, err := client.Get(ctx, key).Result()
	if err == redis.Nil || err == nil && owner != token {
		return 0, nil
	} else if err != nil {
		return 0, err
	}
	ok, err := client.PExpire(ctx, key, ttl).Result()
	if ok {
		return 1, err
	}
	return 0, err
}

// Unlock deletes the key`})},
	{exercise: 5, name: "an Unlock that does not report the loss", advice: omitsLoss, breaks: "the rules of step 3", rule: "Unlock returns ErrLost", edits: append(slices.Clone(watchdog),
		edit{"errors.Join(ErrNotHeld, lost)", "ErrNotHeld"})},
}

const waitInGoroutine = `	result := make(chan error)
	go func() {
		for {
			if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
				select {
				case result <- err:
				case <-ctx.Done():
					if taken {
						_ = l.Unlock(ctx)
					}
				}
				return
			}
			time.Sleep(50 * time.Millisecond)
		}
	}()
	select {
	case err := <-result:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
`
