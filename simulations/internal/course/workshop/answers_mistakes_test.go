package workshop

const deleteIfOurs = `l.client.Eval(ctx, "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0", `

// beginners has mistakes that only the commands and replies explain, and answers that print. They are edits of the
// released starters.
var beginners = []answer{
	{
		exercise: 1, name: "a TTL in whole seconds", breaks: "the contract", transcript: "A    TryLock(800ms) = false",
		edits: []edit{{setnxAndExpire, `err := l.client.Do(ctx, "SET", key(l.name), "held", "NX", "EX", int(ttl.Seconds())).Err()
	if err == redis.Nil {
		return false, nil
	}
	l.held = err == nil
`}},
	}, {
		exercise: 1, name: "a Duration as PX", breaks: "the contract", advice: "nanoseconds",
		transcript: "A    SET lock:{stock} held NX PX 5000000000 (time.Duration) -> OK\n",
		edits: []edit{{setnxAndExpire, `err := l.client.Do(ctx, "SET", key(l.name), "held", "NX", "PX", ttl).Err()
	if err == redis.Nil {
		return false, nil
	}
	l.held = err == nil
`}},
	}, {
		exercise: 1, name: "OK read as a bool", breaks: "the contract", rule: "A free lock can be acquired", advice: "SET replies with OK or nil",
		edits: []edit{{setnxAndExpire, `taken, err := l.client.Do(ctx, "SET", key(l.name), "held", "NX", "PX", ttl.Milliseconds()).Bool()
	if err == redis.Nil {
		return false, nil
	}
	l.held = taken
`}},
	}, {
		exercise: 1, name: "a key without a TTL", breaks: "the contract", story: "got a key without a TTL",
		edits: []edit{{setnxAndExpire, `taken, err := l.client.SetNX(ctx, key(l.name), "held", ttl.Truncate(time.Second)).Result()
	l.held = taken
`}},
	}, {
		exercise: 2, name: "a forgotten redis.Nil", breaks: "the contract", advice: "errors.Is(err, redis.Nil)",
		story:      `Unlock after the end of the lease: expected ErrNotHeld, got the error "redis: nil"`,
		transcript: "1.1s A    GET lock:{stock} -> nil\n  1.1s A    Unlock() = \"redis: nil\"\n",
		edits: withToken(importing("crypto/rand"), acquireWith("rand.Text()"), edit{"\t\"errors\"\n", ""},
			edit{plainDelete, getCompareDel + "if err != nil {\nreturn err\n}\n"}),
	}, {
		exercise: 2, name: "a wrapped redis.Nil", breaks: "the contract", advice: "errors.Is(err, redis.Nil)",
		edits: withToken(importing("crypto/rand"), acquireWith("rand.Text()"),
			edit{plainDelete, getCompareDel + "if err != nil {\nreturn errors.Join(errors.New(\"unlock\"), err)\n}\n"}),
	}, {
		exercise: 3, name: "not equal as in Go", breaks: "the contract", advice: "~=",
		edits: []edit{
			{getCompareDel, "deleted, err := " + deleteIfOurs + "[]string{key(l.name)}, l.token).Int64()\n"},
			{"== ARGV[1]", "!= ARGV[1]"},
		},
	}, {
		exercise: 3, name: "an index of 0 only in comments", breaks: "the contract",
		edits: []edit{
			{getCompareDel, "// There is no ARGV[0].\ndeleted, err := " + deleteIfOurs + "[]string{key(l.name)}, l.name).Int64()\n"},
			{"end return 0", "end return 0 -- nor KEYS[0]"},
		},
	}, {
		exercise: 3, name: "the first argument at 0", breaks: "the contract", advice: "Lua indexes start at 1",
		transcript: "A    EVAL KEYS[1] = lock:{stock} ARGV[1] = <token1> -> 0\n",
		edits: []edit{
			{getCompareDel, "deleted, err := " + deleteIfOurs + "[]string{key(l.name)}, l.token).Int64()\n"},
			{"ARGV[1]", "ARGV[0]"},
		},
	}, {
		exercise: 3, name: "the name as the key", breaks: "the contract", advice: wrongKey,
		transcript: "A    EVAL KEYS[1] = stock ARGV[1] = <token1> -> 0\n",
		edits:      []edit{{getCompareDel, "deleted, err := " + deleteIfOurs + "[]string{l.name}, l.token).Int64()\n"}},
	}, {
		exercise: 3, name: "tokens compared as numbers", breaks: "the contract", story: "got no value, because the key is gone",
		edits: []edit{
			{getCompareDel, "deleted, err := " + deleteIfOurs + "[]string{key(l.name)}, l.token).Int64()\n"},
			{"redis.call('GET', KEYS[1]) == ARGV[1]", "tonumber(redis.call('GET', KEYS[1])) == tonumber(ARGV[1])"},
		},
	}, {
		exercise: 3, name: "prints in a rule", breaks: "the contract", rule: "one character differs", onlyPrinted: "unlock",
		edits: []edit{{getCompareDel, "println(\"unlock\")\ndeleted, err := l.client.Del(ctx, key(l.name)).Result()\n"}},
	}, {
		exercise: 2, name: "prints in a race", breaks: "crash-before-expire", onlyPrinted: "refused",
		edits: []edit{{"\t\"errors\"\n", ""}, {setHeld, `taken, err := l.client.SetNX(ctx, key(l.name), "held", 0).Result()
	if !taken {
		println("refused")
		return false, err
	}
	println("created")
	l.held = true
	return true, l.client.PExpire(ctx, key(l.name), ttl).Err()
`}},
	}, {
		exercise: 1, name: "prints in an exploration", breaks: "every interleaving of 3 processes, no expiry, no fault", onlyPrinted: "free\nfree",
		edits: []edit{{setnxAndExpire, `n, err := l.client.Exists(ctx, key(l.name)).Result()
	if err != nil || n > 0 {
		return false, err
	}
	println("free")
	err = l.client.Set(ctx, key(l.name), "held", ttl).Err()
	l.held = err == nil
`}},
	},
}

// crashes are answers that end the process in which they are judged.
var crashes = []answer{
	{exercise: 2, name: "a panic", crash: "The lock panics at lock.go:46: assignment to entry in nil map.", edits: inTryLock("var m map[string]int\n\tm[l.name] = 1")},
	{exercise: 2, name: "a panic in init", crash: "panic: early", edits: []edit{
		{"// Lock is the lock at", "func init() { panic(\"early\") }\n\n// Lock is the lock at"},
	}},
	{exercise: 2, name: "much memory", crash: "The lock uses more and more memory at stage2_owner_token/exercise/lock.go:4", edits: inTryLock("for b := [][]byte{}; l.name != \"\"; {\n\t\tb = append(b, make([]byte, 1<<26))\n\t}")},
	{exercise: 2, name: "an endless loop that prints", crash: "an infinite loop", printed: "waiting\nwaiting\n", edits: inTryLock("for l.name != \"\" {\n\t\tprintln(\"waiting\")\n\t}")},
	{exercise: 2, name: "a token for each Lock", breaks: "the contract", rule: "new, random", story: "<token1> twice, in A's first and second", edits: []edit{
		ownToken, ownField, ownNoField, ownImport, ownReset, asksFirst,
		{"return &Lock{client: client, name: name}", "return &Lock{client: client, name: name, own: rand.Text()}"},
		{"\tname   string\n", "\tname   string\n\town    string\n"},
		{setHeld, "taken, err := l.client.SetNX(ctx, key(l.name), l.own, ttl).Result()\n\tif taken {\n\t\tl.token = l.own\n\t}\n\treturn taken, err\n"},
	}},
	{exercise: 2, name: "a panic in a goroutine", crash: "The lock panics at lock.go:45: no.", edits: inTryLock("go func() { panic(\"no\") }()")},
	{exercise: 2, name: "an endless loop", crash: "The lock does not return from stage2_owner_token/exercise/lock.go:45, in TryLock.", edits: inTryLock("for l.name != \"\" {\n\t}")},
	{exercise: 2, name: "an endless recursion", crash: "fatal error: stack overflow", edits: inTryLock("l.busy.Unlock()\n\tif _, err := l.TryLock(ctx, ttl); err == nil {\n\t\treturn true, nil\n\t}")},
	{exercise: 2, name: "a channel without a sender", crash: "The lock never returns from lock.go:45, in TryLock.", edits: inTryLock("<-make(chan int)")},
	{exercise: 2, name: "a goroutine that never ends", crash: "The lock leaves a goroutine behind, started at lock.go:45.", edits: inTryLock("go func() { select {} }()")},
	{exercise: 2, name: "another mutex that stays locked", crash: "The lock never returns from lock.go:47, in TryLock.", advice: "lock.go:47, in TryLock: mu is locked here, but TryLock never unlocks it.", edits: append(inTryLock("mu.Lock()"),
		edit{"// Lock is the lock at", "var mu sync.Mutex\n\n// Lock is the lock at"})},
	{exercise: 2, name: "a forgotten Unlock", breaks: "the contract", advice: "lock.go:41, in TryLock: l.busy is locked here, but TryLock never unlocks it.", edits: []edit{
		{"\t\treturn false, ErrBusy\n\t}\n\tdefer l.busy.Unlock()\n", "\t\treturn false, ErrBusy\n\t}\n"},
	}},
	{exercise: 2, name: "a forgotten Unlock on one return path", breaks: "the contract", advice: "Does every return path", edits: []edit{
		{"\t\treturn false, ErrBusy\n\t}\n\tdefer l.busy.Unlock()\n", "\t\treturn false, ErrBusy\n\t}\n"},
		{"\treturn l.held, err\n", "\tif !l.held {\n\t\tl.busy.Unlock()\n\t}\n\treturn l.held, err\n"},
	}},
	{exercise: 2, name: "one Unlock too many", crash: "unlock of unlocked mutex", edits: inTryLock("l.busy.Unlock()")},
	{exercise: 2, name: "os.Exit", crash: "os.Exit", edits: append(inTryLock("os.Exit(0)"),
		edit{"\t\"sync\"\n", "\t\"os\"\n\t\"sync\"\n"})},
	{exercise: 3, name: "os.Exit in the first exploration", crash: "os.Exit", edits: []edit{
		{getCompareDel, "deleted, err := l.client.Eval(ctx, \"if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0\", []string{key(l.name)}, l.token).Int64()\n"},
		{"\ttoken := rand.Text()\n", "\tif strings.Contains(string(debug.Stack()), \"explorer.program\") {\n\t\tos.Exit(0)\n\t}\n\ttoken := rand.Text()\n"},
		{"\t\"errors\"\n", "\t\"errors\"\n\t\"os\"\n\t\"runtime/debug\"\n\t\"strings\"\n"},
	}},
	{exercise: 2, name: "prints outside the runs", breaks: "misdelete", edits: []edit{
		{"// Lock is the lock at", "func init() { println(\"here\") }\n\n// Lock is the lock at"},
	}},
}

// mistaken has wrong answers to the current starters.
var mistaken = []answer{
	{exercise: 1, name: "another second command", breaks: "crash-before-expire", edits: []edit{
		{`Do(ctx, "PEXPIRE", key(l.name), ttl.Milliseconds()).Bool()`, "PExpire(ctx, key(l.name), ttl).Result()"},
	}},
	{exercise: 2, name: "a check that the key exists", breaks: "misdelete", edits: []edit{
		{"return l.client.Del(", "if n, err := l.client.Exists(ctx, key(l.name)).Result(); n == 0 { return 0, err }\nreturn l.client.Del("},
	}},
	{
		exercise: 3, name: "a forgotten return 0", breaks: "the contract", advice: repliedNil,
		story: `Unlock after the end of the lease: expected ErrNotHeld, got the error "redis: nil"`,
		edits: []edit{
			{"// TODO: one script instead of GET, compare, DEL.", "return " + deleteIfOurs + "[]string{key(l.name)}, token).Int64()"},
			{"end return 0", "end"},
		},
	},
	{
		exercise: 3, name: "a forgotten return before DEL", breaks: "the contract", advice: repliedNil,
		story: "redis: nil",
		edits: []edit{
			{"// TODO: one script instead of GET, compare, DEL.", "return " + deleteIfOurs + "[]string{key(l.name)}, token).Int64()"},
			{"return redis.call('DEL', KEYS[1]) end return 0", "redis.call('DEL', KEYS[1]) else return 0 end"},
		},
	},
	{exercise: 2, name: "DEL's result is dropped", breaks: "the contract", advice: "the release's return value", edits: []edit{
		{"body release", "return 0, l.client.Del(ctx, key(l.name)).Err()\n"},
	}},
	{exercise: 3, name: "DEL's result is dropped", breaks: "the contract", advice: "the release's return value", edits: []edit{
		{"body release", "return " + deleteIfOurs + "[]string{key(l.name)}, token).Int64()\n"},
		{"then return redis", "then redis"},
	}},
	{exercise: 4, name: "DEL's result is dropped", solved: true, breaks: "the contract", advice: "the release's return value", edits: []edit{
		{"body release", "return " + deleteIfOurs + "[]string{key(l.name)}, token).Int64()\n"},
		{"then return redis", "then redis"},
	}},
	{exercise: 3, name: "Unlock misreads the result", breaks: "the contract", advice: "how Unlock reads it", edits: []edit{
		{"deleted == 0", "deleted != 0"},
	}},
	// In these two, Unlock returns ErrNotHeld and has deleted nothing, so the advice above would be wrong.
	{exercise: 3, name: "a release of another key", advice: wrongKey, breaks: "the contract", edits: []edit{
		{"body release", "return l.client.Del(ctx, l.name).Result()\n"},
	}},
	{exercise: 3, name: "a release that outlasts the lease", breaks: "the contract", edits: []edit{
		{"body release", "time.Sleep(l.client.PTTL(ctx, key(l.name)).Val())\nreturn l.client.Del(ctx, key(l.name)).Result()\n"},
	}},
	{exercise: 3, name: "only the DEL in a script", breaks: "gc-pause", edits: []edit{
		{"Del(ctx, key(l.name)).Result()", `Eval(ctx, "return redis.call('DEL', KEYS[1])", []string{key(l.name)}).Int64()`},
	}},
}
