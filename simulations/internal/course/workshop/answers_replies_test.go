package workshop

const (
	repliedZero        = "replied 0 although the key still had the holder's token"
	renewalsComparison = "== ARGV[1] then\n  return redis.call('PEXPIRE'"
)

var (
	swapsArguments = edit{"token, ttl.Milliseconds()", "ttl.Milliseconds(), token"}
	ignoresZero    = edit{"extended == 0", "extended < 0"}
)

// zeroRenewals has answers to exercise 5 whose renewal replies 0.
var zeroRenewals = []answer{
	afterStep3("a renewal with swapped arguments", "the rules of step 1", repliedZero, swapsArguments),
	afterStep3("a renewal with swapped arguments and an ignored reply", "overrun", repliedZero, swapsArguments, ignoresZero),
	afterStep3("a renewal of the wrong key", "the rules of step 1", repliedZero,
		edit{"w.ctx, l.client, []string{key(l.name)}", "w.ctx, l.client, []string{l.name}"}),
	afterStep3("a renewal with an inverted comparison", "the rules of step 1", repliedZero,
		edit{renewalsComparison, "~= ARGV[1] then return redis.call('PEXPIRE'"}),

	afterStep3("a renewal with an index of 0", "the rules of step 1", "Lua indexes start at 1",
		edit{renewalsComparison, "== ARGV[0] then return redis.call('PEXPIRE'"}),
	afterStep3("a renewal that deletes the key and ignores the reply", "overrun", "", deletesKey, ignoresZero),
	afterStep3("a renewal that replaces the token", "the rules of step 1", "",
		edit{"return redis.call('PEXPIRE', KEYS[1],", "redis.call('SET', KEYS[1], 'other', 'PX',"}),
}

const repliedNil = "must return a number: 1 if it changed the key, and 0 if it didn't"

// nilReplies has answers whose script replies nil instead of a number. After each mistake comes the script that results from
// following the advice.
var nilReplies = []answer{
	afterStep3("a renewal that returns false", "the rules of step 1", repliedNil, afterPEXPIRE("return false")),
	afterStep3("a renewal that returns 1", "", "", afterPEXPIRE("return 1")),

	nilRelease("a bare return", "if not ours then return end return redis.call('DEL', KEYS[1])"),
	nilRelease("false instead of 0", "if not ours then return false end return redis.call('DEL', KEYS[1])"),
	releaseWith("an early return 0", "if not ours then return 0 end return redis.call('DEL', KEYS[1])"),

	nilRelease("no return 0", "if ours then return redis.call('DEL', KEYS[1]) end"),
	releaseWith("a final return 0", "if ours then return redis.call('DEL', KEYS[1]) end return 0"),

	nilRelease("no return after DEL", "if not ours then return 0 end redis.call('DEL', KEYS[1])"),
	releaseWith("return 1 after DEL", "if not ours then return 0 end redis.call('DEL', KEYS[1]) return 1"),
}

// releaseWith returns exercise 3's answer with this script, in which ours says whether the key has the caller's token.
func releaseWith(name, lua string) answer {
	script := "local ours = redis.call('GET', KEYS[1]) == ARGV[1] " + lua
	return answer{exercise: 3, solved: true, name: name, edits: []edit{{"new unlock.lua", script}}}
}

// nilRelease is releaseWith for a script that replies nil on one path.
func nilRelease(name, lua string) answer {
	a := releaseWith(name, lua)
	a.breaks, a.advice = "the contract", repliedNil
	return a
}

// afterPEXPIRE returns the edit that runs this Lua code instead of returning PEXPIRE's result.
func afterPEXPIRE(lua string) edit {
	const pexpire = "redis.call('PEXPIRE', KEYS[1], ARGV[2])"
	return edit{"return " + pexpire, pexpire + " " + lua}
}

const (
	sameChannel = "Use the same channel name"
	publishOf4  = `return l.client.Publish(ctx, key(l.name)+":free", "").Err()`
)

// wakeUps has answers to exercise 4 that differ in how they publish the release.
var wakeUps = []answer{
	{exercise: 4, solved: true, name: "another channel in Unlock", breaks: "handoff", advice: sameChannel, edits: []edit{
		{"Publish(ctx, key(l.name)", "Publish(ctx, l.name"},
	}},
	{exercise: 4, solved: true, name: "another channel in a transaction", breaks: "handoff", advice: sameChannel, edits: []edit{
		{publishOf4, "tx := l.client.TxPipeline()\ntx.Publish(ctx, l.name, 1)\n_, err = tx.Exec(ctx)\nreturn err"},
	}},
	{
		exercise: 4, solved: true, name: "another channel in the script", breaks: "handoff", advice: sameChannel,
		edits: afterDEL("redis.call('PUBLISH', KEYS[1], '') return 1"),
	},
	{exercise: 4, solved: true, name: "no message on any channel", breaks: "handoff", advice: noPublish, edits: afterDEL("return 1")},
	{
		exercise: 4, solved: true, name: "no return after PUBLISH", breaks: "the contract", advice: repliedNil,
		edits: afterDEL("redis.call('PUBLISH', KEYS[1] .. ':free', '')"),
	},
	{exercise: 4, solved: true, name: "return 1 after PUBLISH", edits: afterDEL("redis.call('PUBLISH', KEYS[1] .. ':free', '') return 1")},
}

// afterDEL returns the edits that replace Unlock's PUBLISH with Lua code in the release script.
func afterDEL(lua string) []edit {
	return []edit{
		{publishOf4, "return nil"},
		{"new unlock.lua", "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end redis.call('DEL', KEYS[1]) " + lua},
	}
}
