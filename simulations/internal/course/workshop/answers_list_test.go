package workshop

import "slices"

// answers has correct answers that differ from the solution, and common mistakes.
var answers = []answer{
	{exercise: 1, name: "SetNX with a TTL", edits: []edit{
		{setnxAndExpire, "var err error\n\tl.held, err = l.client.SetNX(ctx, key(l.name), \"held\", ttl).Result()\n"},
	}},
	{exercise: 1, name: "SETNX and PEXPIRE in a script", edits: []edit{
		{setnxAndExpire, `taken, err := l.client.Eval(ctx, "return redis.call('SETNX', KEYS[1], 'held') == 1 and redis.call('PEXPIRE', KEYS[1], ARGV[1])",
		[]string{key(l.name)}, ttl.Milliseconds()).Bool()
	if errors.Is(err, redis.Nil) {
		return false, nil
	}
	l.held = taken && err == nil
`},
		{"\t\"context\"\n", "\t\"context\"\n\t\"errors\"\n"},
	}},
	{exercise: 1, name: "a transaction", edits: []edit{
		{setnxAndExpire, `var taken *redis.BoolCmd
	_, err := l.client.TxPipelined(ctx, func(p redis.Pipeliner) error {
		taken = p.SetNX(ctx, key(l.name), "held", 0)
		p.Do(ctx, "PEXPIRE", key(l.name), ttl.Milliseconds(), "NX")
		return nil
	})
	l.held = err == nil && taken.Val()
`},
	}},
	{exercise: 1, name: "a shorter TTL", breaks: "the contract", rule: "the requested TTL", edits: []edit{
		{setnxAndExpire, "var err error\n\tl.held, err = l.client.SetNX(ctx, key(l.name), \"held\", min(ttl, time.Second)).Result()\n"},
	}},
	{exercise: 1, name: "without NX", breaks: "the contract", rule: "TryLock returns false", edits: []edit{
		{setnxAndExpire, "err := l.client.Set(ctx, key(l.name), \"held\", ttl).Err()\n\tl.held = err == nil\n"},
	}},
	{exercise: 1, name: "seconds for milliseconds", breaks: "the contract", rule: "with the requested TTL", edits: []edit{
		{setnxAndExpire, "taken, err := l.client.Do(ctx, \"SET\", key(l.name), \"held\", \"NX\", \"EX\", ttl.Milliseconds()).Text()\n\tif err == redis.Nil {\n\t\terr = nil\n\t}\n\tl.held = taken == \"OK\"\n"},
	}},

	{exercise: 2, name: "SetNX with a token that is not kept", advice: unstoredToken, edits: []edit{
		ownToken, ownField, ownNoField, ownImport, ownReset, asksFirst,
		{setHeld, "taken, err := l.client.SetNX(ctx, key(l.name), rand.Text(), ttl).Result()\n\tif taken {\n\t\tl.token = \"?\"\n\t}\n\treturn taken, err\n"},
	}, breaks: "the contract"},
	{exercise: 2, name: "the time in nanoseconds as a token", edits: []edit{
		ownToken, ownField, ownNoField, ownReset, asksFirst, {"\t\"errors\"\n", "\t\"errors\"\n\t\"fmt\"\n"},
		{setHeld, "token := fmt.Sprint(time.Now().UnixNano())\n\ttaken, err := l.client.SetNX(ctx, key(l.name), token, ttl).Result()\n\tif taken {\n\t\tl.token = token\n\t}\n\treturn taken, err\n"},
	}},
	{exercise: 2, name: "SetNX with a token, kept", edits: []edit{
		ownToken, ownField, ownNoField, ownImport, ownReset, asksFirst,
		{setHeld, "token := rand.Text()\n\ttaken, err := l.client.SetNX(ctx, key(l.name), token, ttl).Result()\n\tif taken {\n\t\tl.token = token\n\t}\n\treturn taken, err\n"},
	}},

	{exercise: 2, name: "a look at its own clock", breaks: "misdelete", edits: []edit{
		{"\theld   bool\n", "\theld   bool\n\tuntil  time.Time\n"},
		{"\terr := l.client.Do(ctx, \"SET\"", "\tl.until = time.Now().Add(ttl)\n\terr := l.client.Do(ctx, \"SET\""},
		{plainDelete, "\tif time.Now().After(l.until) {\n\t\tl.held = false\n\t\treturn ErrNotHeld\n\t}\n" + plainDelete},
	}},

	{exercise: 3, name: "a script in a string", edits: []edit{
		{getCompareDel, "deleted, err := l.client.Eval(ctx, \"if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0\", []string{key(l.name)}, l.token).Int64()\n"},
	}},
	{exercise: 3, name: "WATCH and MULTI", edits: []edit{
		{getCompareDel, `deleted := int64(0)
	err := l.client.Watch(ctx, func(tx *redis.Tx) error {
		owner, err := tx.Get(ctx, key(l.name)).Result()
		if err != nil || owner != l.token {
			return err
		}
		_, err = tx.TxPipelined(ctx, func(p redis.Pipeliner) error {
			p.Del(ctx, key(l.name))
			return nil
		})
		if err == nil {
			deleted = 1
		}
		return err
	}, key(l.name))
	if errors.Is(err, redis.TxFailedErr) {
		err = nil
	}
`},
	}},
	{exercise: 3, name: "a script that does not compare", breaks: "the contract", rule: "one character differs", edits: []edit{
		{getCompareDel, "deleted, err := l.client.Eval(ctx, \"return redis.call('DEL', KEYS[1])\", []string{key(l.name)}).Int64()\n"},
	}},
	{exercise: 3, name: "a constant token", breaks: "the contract", rule: "TryLock returns false", edits: []edit{
		{"token := rand.Text()", "token := \"mine\""},
		{"\t\"crypto/rand\"\n", ""},
	}},
	{exercise: 3, name: "a step back", breaks: "crash-before-expire", edits: []edit{
		{`before, err := l.client.Do(ctx, "SET", key(l.name), token, "NX", "PX", ttl.Milliseconds(), "GET").Text()
	if errors.Is(err, redis.Nil) || before == token {`, `taken, err := l.client.Do(ctx, "SETNX", key(l.name), token).Bool()
	if taken && err == nil {
		err = l.client.PExpire(ctx, key(l.name), ttl).Err()
	}
	if taken && err == nil {`},
	}},
	{exercise: 3, name: "a script with a syntax error", breaks: "the contract", edits: []edit{
		{getCompareDel, "deleted, err := l.client.Eval(ctx, \"if redis.call('GET', KEYS[1]) = ARGV[1] then\", []string{key(l.name)}, l.token).Int64()\n"},
	}},
	{exercise: 3, name: "no script file", compiler: "lock.go", edits: []edit{
		{"// Lock is the lock at", "//go:embed unlock.lua\nvar unlockSource string\n\n// Lock is the lock at"},
		{"\t\"errors\"\n", "\t_ \"embed\"\n\t\"errors\"\n"},
	}},
	{exercise: 3, name: "does not compile", compiler: "undefined: unlock", edits: []edit{
		{getCompareDel, "deleted, err := unlock.Run(ctx, l.client, []string{key(l.name)}, l.token).Int64()\n"},
	}},

	{exercise: 4, name: "a subscription that is never closed", crash: "The lock leaves a subscription open, created at lock.go:", edits: []edit{
		{"error {\n\tfor {\n", "error {\n\twake := l.client.Subscribe(ctx, key(l.name)+\":free\")\n\tevents := wake.ChannelWithSubscriptions()\n\tfor {\n"},
		{"\t\tcase <-time.After(max", "\t\tcase <-events:\n\t\tcase <-time.After(max"},
		{"\treturn nil\n}\n", "\treturn l.client.Publish(ctx, key(l.name)+\":free\", \"\").Err()\n}\n"},
	}},
	{exercise: 4, name: "a key for waiters that remains", breaks: "the contract", edits: []edit{
		{"\treturn nil\n}\n", "\treturn l.client.RPush(ctx, key(l.name)+\":free\", \"\").Err()\n}\n"},
	}},
	{exercise: 4, name: "an attempt every 400ms", breaks: "the rules of step 2", advice: polls, edits: []edit{attemptEvery("400*time.Millisecond")}},
	{exercise: 4, name: "a subscription that is read later", breaks: "every interleaving of 2 processes, no expiry, up to 1 delay", advice: unconfirmed, edits: []edit{
		{"error {\n\tfor {\n", "error {\n\twake := l.client.Subscribe(ctx, key(l.name)+\":free\")\n\tdefer wake.Close()\n\tfor {\n"},
		{"\t\tcase <-time.After(max", "\t\tcase <-wake.Channel():\n\t\tcase <-time.After(max"},
		{"\treturn nil\n}\n", "\treturn l.client.Publish(ctx, key(l.name)+\":free\", \"\").Err()\n}\n"},
	}},
	{exercise: 4, name: "a subscription that is confirmed first", edits: []edit{
		{"error {\n\tfor {\n", "error {\n\twake := l.client.Subscribe(ctx, key(l.name)+\":free\")\n\tdefer wake.Close()\n" +
			"\tif _, err := wake.Receive(ctx); err != nil {\n\t\treturn err\n\t}\n\tfor {\n"},
		{"\t\tcase <-time.After(max", "\t\tcase <-wake.Channel():\n\t\tcase <-time.After(max"},
		{"\treturn nil\n}\n", "\treturn l.client.Publish(ctx, key(l.name)+\":free\", \"\").Err()\n}\n"},
	}},
	{exercise: 4, name: "a subscription after the attempt", breaks: "every interleaving of 2 processes, no expiry, up to 1 pause", advice: unconfirmed, edits: []edit{
		{"\t\tselect {\n", "\t\twake := l.client.Subscribe(ctx, key(l.name)+\":free\")\n\t\tdefer wake.Close()\n\t\tselect {\n\t\tcase <-wake.Channel():\n"},
		{"\treturn nil\n}\n", "\treturn l.client.Publish(ctx, key(l.name)+\":free\", \"\").Err()\n}\n"},
	}},
	{exercise: 4, name: "a waiter that deletes the key", breaks: "the rules of step 1", edits: []edit{
		{"error {\n\tfor {\n", "error {\n\tfor since := time.Now(); ; {\n\t\tif time.Since(since) > 10*time.Second {\n\t\t\tl.client.Del(ctx, key(l.name))\n\t\t}\n"},
		attemptEvery("100*time.Millisecond"),
	}},
	{exercise: 4, name: "an attempt every second", breaks: "handoff", edits: []edit{attemptEvery("time.Second")}},
	{exercise: 4, name: "attempts without a pause", crash: "The lock does not return from stage4_blocking/exercise/lock.go:", edits: []edit{
		{"case <-time.After(max(left, time.Millisecond)):\n", "case <-time.After(0 * left):\n"},
	}},
	{exercise: 4, name: "a short sleep that cannot be cancelled", breaks: "the rules of step 2", advice: polls, edits: []edit{
		{"\t\tselect {\n\t\tcase <-time.After(max(left, time.Millisecond)):\n\t\tcase <-ctx.Done():\n\t\t\treturn ctx.Err()\n\t\t}\n", "\t\ttime.Sleep(min(left, 100*time.Millisecond))\n"},
	}},

	{exercise: 5, name: "a watchdog", edits: watchdog},
	{exercise: 5, name: "a mutex that is held during a command", edits: append(slices.Clone(watchdog),
		edit{"\twatch atomic.Pointer[watch]\n", "\twatch atomic.Pointer[watch]\n\twire sync.Mutex\n"},
		edit{"\tdeleted, err := unlock.Run(", "\tl.wire.Lock()\n\tdefer l.wire.Unlock()\n\tdeleted, err := unlock.Run("},
		edit{"\textended, err := extend.Run(", "\tl.wire.Lock()\n\textended, err := extend.Run("},
		edit{"\tswitch {\n", "\tl.wire.Unlock()\n\tswitch {\n"})},
	{exercise: 5, name: "a lease that starts at the reply", breaks: "every interleaving of 1 process, up to 1 expiry, up to 1 delay", advice: "not when the reply arrived", edits: append(slices.Clone(watchdog),
		edit{"token, sent := rand.Text(), time.Now()", "token := rand.Text()"}, edit{"ttl, sent))", "ttl, time.Now()))"},
		edit{"\tsent := time.Now()\n", ""}, edit{"expiry.Reset(time.Until(sent.Add(valid)))", "expiry.Reset(valid)"})},
	{exercise: 5, name: "a renewal that counts from its reply", breaks: "every interleaving of 1 process, up to 1 expiry, up to 1 delay", advice: "command at 3.333s, not when the reply arrived at 7.333s", edits: append(slices.Clone(watchdog),
		edit{"\tsent := time.Now()\n", ""}, edit{"expiry.Reset(time.Until(sent.Add(valid)))", "expiry.Reset(valid)"})},
	{exercise: 5, name: "a watchdog that is never stopped", breaks: "the rules of step 2", edits: append(slices.Clone(watchdog),
		edit{"\tw.cancel(ErrNotHeld)\n\t<-w.ended\n", ""}, edit{"case extended == 0:", "case extended < 0:"})},

	{exercise: 6, name: "the third hint of 6", edits: []edit{
		ownToken, ownField, ownNoField, ownReset, {sendsAndForgets, "hint 0"}, {comparesWithItself, "\tif value == l.token {\n"},
	}},
	{exercise: 7, name: "the third hint of 7", edits: []edit{
		{"// TODO: whose token is this?\nconst constantToken = \"unique\"\n", ""},
		{"\ttoken := constantToken\n", "hint 0"},
		{"\t\"context\"\n", "\t\"context\"\n\t\"crypto/rand\"\n"},
	}},
	{exercise: 7, name: "a token for each process", breaks: "the contract", rule: "new, random", edits: []edit{
		{"const constantToken = \"unique\"", "var constantToken = rand.Text()"},
		{"\t\"context\"\n", "\t\"context\"\n\t\"crypto/rand\"\n"},
	}},
	{exercise: 7, name: "the process ID as a token", breaks: "the contract", transcript: "ARGV[1] = 1001", edits: []edit{
		{"const constantToken = \"unique\"", "var constantToken = strconv.Itoa(os.Getpid())"},
		{"\t\"context\"\n", "\t\"context\"\n\t\"os\"\n\t\"strconv\"\n"},
	}, story: "two random tokens, such as rand.Text() from crypto/rand, got the token 1001 twice, in A's first and second"},
	{exercise: 7, name: "the process ID and a counter", breaks: "the contract", story: "is too short", edits: []edit{
		{"const constantToken = \"unique\"", "var count int"},
		{"token := constantToken", "count++\n\ttoken := fmt.Sprintf(\"%d-%d\", os.Getpid(), count)"},
		{"\t\"context\"\n", "\t\"context\"\n\t\"fmt\"\n\t\"os\"\n"},
	}},
	{exercise: 8, name: "the third hint of 8", edits: []edit{
		{"\ttoken := rand.Text()\n", "\treturn l.try(ctx, ttl)\n}\n\nfunc (l *Lock) try(ctx context.Context, ttl time.Duration) (bool, error) {\n\ttoken := rand.Text()\n"},
		{countsSleeps, "hint 0" + poll},
		{"\tctx = context.WithoutCancel(ctx) ", "\treturn l.release(ctx)\n}\n\nfunc (l *Lock) release(ctx context.Context) error {\n\tctx = context.WithoutCancel(ctx) "},
	}},
}
