package workshop

// fields declares the names with which the hints refer to the fields of a starter.
const fields = "client, name := l.client, l.name\n"

// hinted has the answers of a reader who follows the third hint of exercises 1 to 3.
var hinted = []answer{
	{exercise: 1, name: "the third hint", edits: []edit{
		{`// TODO: one command instead of two.
	taken, err := l.client.Do(ctx, "SETNX", key(l.name), "held").Bool()
	if err != nil || !taken {
		return false, err
	}
	return l.client.Do(ctx, "PEXPIRE", key(l.name), ttl.Milliseconds()).Bool()`, "hint 0"},
	}},
	{exercise: 2, name: "the third hint", edits: []edit{
		importing("crypto/rand", "errors"),
		{"taken, err := l.acquire(ctx, ttl)", fields + "hint 0"},
		{"// New returns", "hint 1\n// New returns"},
		ownToken, ownField, ownNoField, ownReset,
		{"l.held = true", "l.token = token"},
		{"l.release(ctx)", "deleteIfOurs(ctx, l.client, l.name, l.token)"},
	}},
	{exercise: 3, name: "the third hint", edits: []edit{
		{"new unlock.lua", "hint 0"},
		{"// Lock is the lock at", "hint 1\n\n// Lock is the lock at"},
		{`"errors"`, `_ "embed"; "errors"`},
		{`// TODO: one script instead of GET, compare, DEL.
	owner, err := l.client.Get(ctx, key(l.name)).Result()
	if errors.Is(err, redis.Nil) { // the key is gone
		return 0, nil
	}
	if err != nil || owner != token {
		return 0, err
	}
	return l.client.Del(ctx, key(l.name)).Result()`, fields + "hint 2return deleted, err"},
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
		exercise: 3, name: "a forgotten return 0", breaks: "the contract", advice: "End the script with return 0",
		story: `Unlock after the end of the lease: expected ErrNotHeld, got the error "redis: nil"`,
		edits: []edit{
			{"// TODO: one script instead of GET, compare, DEL.", "return " + deleteIfOurs + "[]string{key(l.name)}, token).Int64()"},
			{"end return 0", "end"},
		},
	},
	{exercise: 3, name: "only the DEL in a script", breaks: "gc-pause", edits: []edit{
		{"Del(ctx, key(l.name)).Result()", `Eval(ctx, "return redis.call('DEL', KEYS[1])", []string{key(l.name)}).Int64()`},
	}},
}
