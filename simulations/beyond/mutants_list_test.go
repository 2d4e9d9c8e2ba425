package beyond_test

// mutant is a lock with one deliberate fault: new replaces old in file. A test of pkg must fail on it.
type mutant struct{ name, file, old, new, pkg, test string }

var mutants = []mutant{
	{"no new token", "fenced/lock.lua", "or redis.call('INCR', KEYS[3])", "or redis.call('GET', KEYS[3]) or '1'", "./fenced", "TestTokensGrow"},
	{"a new token for every request", "fenced/lock.lua", "owner and redis.call('GET', KEYS[3]) or ", "", "./fenced", "TestLostReplyKeepsToken"},
	{"a counter that expires", "fenced/lock.lua", "  return {0,", "  redis.call('PEXPIRE', KEYS[3], ARGV[2])\n  return {0,", "./fenced", "TestCounterHasNoTTL"},
	{"a store that compares only for equality", "fenced/store.go", "token < max(s.newest, 1)", "token == s.newest", "./fenced", "TestStoreRefusesOlderTokens"},
	{"a store that forgets", "fenced/store.go", "	s.newest = token\n", "", "./fenced", "TestStoreRefusesOlderTokens"},
	{"a read that registers no token", "fenced/store.go", "return s.access(token, read)", "read(); return nil", "./fenced", "TestWithdrawalsWithTokenOnReadsAndWrites"},
	{"half is enough", "quorum/nodes.go", "len(l.nodes)/2 + 1", "(len(l.nodes) + 1) / 3", ".", "TestScenarios"},
	{"all are needed", "quorum/nodes.go", "len(l.nodes)/2 + 1", "len(l.nodes)", "./quorum", "TestMajorityIsEnough"},
	{"a failed attempt is not released", "quorum/lock.go", "	l.runOnAll(ctx, lease, unlock)\n", "", "./quorum", "TestSplitVoteIsReleased"},
	{"a release that overtakes the request", "quorum/lock.go", "make(chan struct{}, 1)", "make(chan struct{}, 9)", ".", "TestReleaseDoesNotOvertake"},
	{"a command does not wait for the previous one", "quorum/nodes.go", "case <-ctx.Done():\n\t\treturn", "default:\n\t\treturn", "./quorum", "TestTryLockWaitsForRunningRelease"},
	{"a release for nodes that were not contacted", "quorum/nodes.go", "if !contacted.Load()", "if false", "./quorum", "TestFailedAttemptsDoNotAccumulate"},
	{"an expired lease counts", "quorum/lock.go", "l.granted(votes) && lease.grant(lease.sent)", "l.granted(votes)", "./quorum", "TestLeaseExpiredBeforeReplies"},
	{"a release that the caller's context ends", "quorum/lock.go", "context.WithoutCancel(ctx), l.lease", "ctx, l.lease", "./quorum", "TestUnlockWithEndedContext"},
	{"a minute for a node", "quorum/nodes.go", "min(lease.ttl/10, time.Second)", "lease.ttl/10", "./quorum", "TestNodeTimeLimit"},
	{"a counter above 2^53", "fenced/lock.lua", "fence >= 2^53", "false", "./fenced", "TestInvalidCounter"},
	{"acquired before it is counted", "fenced/lock.lua", "  local fence =", "  redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])\n  local fence =", "./fenced", "TestInvalidCounter"},
	{"no time limit for a node", "quorum/nodes.go", "min(lease.ttl/10, time.Second)", "lease.ttl", "./quorum", "TestSlowNode"},
	{"no drift", "quorum/renew.go", "le.ttl - le.ttl/100 - 2*time.Millisecond", "le.ttl", "./quorum", "TestContextEndsBeforeTheLease"},
	{"validity from the replies", "quorum/lock.go", "lease.grant(lease.sent)", "lease.grant(time.Now())", "./quorum", "TestLeaseCountsFromTheRequest"},
	{"renewed by a minority", "quorum/renew.go", "case !l.granted(votes):", "case votes.yes == 0:", "./quorum", "TestContextEndsBeforeTheLease"},
	{"delete without compare", "quorum/unlock.lua", "redis.call('GET', KEYS[1]) == ARGV[1]", "redis.call('EXISTS', KEYS[1]) == 1", "./quorum", "TestMajorityIsEnough"},
	{"SET without NX", "quorum/lock.lua", "owner and owner ~= ARGV[1]", "false", "./quorum", "TestMajorityIsEnough"},
	{"DELEX without a condition", "native/lock.go", `, "IFEQ", token)`, ")", ".", "TestExploreNative"},
	{"DELEX of another's key", "native/lock.go", `"IFEQ", token`, `"IFNE", token`, ".", "TestExploreNative"},
	{"SET without NX, and DELEX", "native/lock.go", `"NX", `, "", ".", "TestExploreNative"},
	{"no test for DELEX", "native/lock.go", "if !l.delex {", "if false {", "./native", "TestServerWithoutDELEX"},
	{"acquired before the test for DELEX", "native/lock.go", "if !l.delex {", `if l.client.SetNX(ctx, key(l.name), "", ttl); !l.delex {`, "./native", "TestServerWithoutDELEX"},
	{"a test for DELEX on every call", "native/lock.go", "l.delex = true", "", "./native", "TestCommands"},
	{"a lost key is ignored", "quorum/renew.go", "case l.denied(votes):\n", "case false:\n", "./quorum", "TestLostKeys"},
}
