package workshop

const deleteIfOurs = `l.client.Eval(ctx, "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0", `

// beginners has mistakes that only the commands and replies explain, and answers that print. They are edits of the
// released starters.
var beginners = []answer{
	{
		exercise: 1, name: "a Duration as PX", breaks: "the contract", advice: "nanoseconds",
		transcript: "A    SET lock:{name} held NX PX 5000000000 (time.Duration) -> OK\n",
		edits: []edit{{setnxAndExpire, `err := l.client.Do(ctx, "SET", key(l.name), "held", "NX", "PX", ttl).Err()
	if err == redis.Nil {
		return false, nil
	}
	l.held = err == nil
`}},
	}, {
		exercise: 2, name: "a forgotten redis.Nil", breaks: "the contract", advice: "errors.Is(err, redis.Nil)",
		story:      `Unlock after the end of the lease: expected ErrNotHeld, got the error "redis: nil"`,
		transcript: "1.1s A    GET lock:{name} -> nil\n  1.1s A    Unlock() = \"redis: nil\"\n",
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
			{getCompareDel, "// There is no ARGV[0].\ndeleted, err := " + deleteIfOurs + "[]string{l.name}, l.token).Int64()\n"},
			{"end return 0", "end return 0 -- nor KEYS[0]"},
		},
	}, {
		exercise: 3, name: "the first argument at 0", breaks: "the contract", advice: "Lua counts from 1",
		transcript: "A    EVAL KEYS[1] = lock:{name} ARGV[1] = <token1> -> 0\n",
		edits: []edit{
			{getCompareDel, "deleted, err := " + deleteIfOurs + "[]string{key(l.name)}, l.token).Int64()\n"},
			{"ARGV[1]", "ARGV[0]"},
		},
	}, {
		exercise: 3, name: "the name as the key", breaks: "the contract",
		transcript: "A    EVAL KEYS[1] = name ARGV[1] = <token1> -> 0\n",
		edits:      []edit{{getCompareDel, "deleted, err := " + deleteIfOurs + "[]string{l.name}, l.token).Int64()\n"}},
	}, {
		exercise: 3, name: "prints in a rule", breaks: "the contract", rule: "one letter differs", onlyPrinted: "unlock",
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
