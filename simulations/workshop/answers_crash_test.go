package workshop

// crashes are answers that end the process in which they are judged.
var crashes = []answer{
	{exercise: 2, name: "a panic", crash: "The lock panics at lock.go:46: assignment to entry in nil map.", edits: inTryLock("var m map[string]int\n\tm[l.name] = 1")},
	{exercise: 2, name: "a panic in init", crash: "panic: early", edits: []edit{
		{"// Lock is the lock at", "func init() { panic(\"early\") }\n\n// Lock is the lock at"},
	}},
	{exercise: 2, name: "much memory", crash: "The lock uses more and more memory at stage2_owner_token/exercise/lock.go:4", edits: inTryLock("for b := [][]byte{}; l.name != \"\"; {\n\t\tb = append(b, make([]byte, 1<<26))\n\t}")},
	{exercise: 2, name: "an endless loop that prints", crash: "a loop without an end", printed: "waiting\nwaiting\n", edits: inTryLock("for l.name != \"\" {\n\t\tprintln(\"waiting\")\n\t}")},
	{exercise: 2, name: "a token for each Lock", breaks: "the contract", rule: "a new token", edits: []edit{
		ownToken, ownField, ownNoField, ownImport, ownReset, asksFirst,
		{"return &Lock{client: client, name: name}", "return &Lock{client: client, name: name, own: rand.Text()}"},
		{"\tname   string\n", "\tname   string\n\town    string\n"},
		{setHeld, "taken, err := l.client.SetNX(ctx, key(l.name), l.own, ttl).Result()\n\tif taken {\n\t\tl.token = l.own\n\t}\n\treturn taken, err\n"},
	}},
	{exercise: 2, name: "a panic in a goroutine", crash: "The lock panics at lock.go:45: no.", edits: inTryLock("go func() { panic(\"no\") }()")},
	{exercise: 2, name: "an endless loop", crash: "The lock does not return from stage2_owner_token/exercise/lock.go:45, in TryLock.", edits: inTryLock("for l.name != \"\" {\n\t}")},
	{exercise: 2, name: "an endless recursion", crash: "fatal error: stack overflow", edits: inTryLock("l.busy.Unlock()\n\tif _, err := l.TryLock(ctx, ttl); err == nil {\n\t\treturn true, nil\n\t}")},
	{exercise: 2, name: "a channel without a sender", crash: "The lock never returns from lock.go:45.", edits: inTryLock("<-make(chan int)")},
	{exercise: 2, name: "a goroutine that never ends", crash: "The lock leaves a goroutine behind, started at lock.go:45.", edits: inTryLock("go func() { select {} }()")},
	{exercise: 2, name: "another mutex that stays locked", crash: "The lock never returns from lock.go:47.", advice: "lock.go:47, in TryLock: mu is locked here, and TryLock never unlocks it.", edits: append(inTryLock("mu.Lock()"),
		edit{"// Lock is the lock at", "var mu sync.Mutex\n\n// Lock is the lock at"})},
	{exercise: 2, name: "a forgotten Unlock", breaks: "the contract", advice: "lock.go:41, in TryLock: l.busy is locked here, and TryLock never unlocks it.", edits: []edit{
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
