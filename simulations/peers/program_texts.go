package peers

var programLegend = []note{
	{"with lease", "the caller passes a leaseTime to Redisson"},
	{"with watchdog", "the caller passes none, so Redisson renews the lease"},
}

const aboutPrograms = `Each lock uses one server. Watchdogs and waiting processes run on a real server, in real time. The explorer checks only owner-only, as for the libraries in Go. It needs the simulated clock, which a watchdog cannot use.`

// programFindings explains, from the code of each library, why it breaks in a race. Check these places again when a
// verdict or a version changes.
var programFindings = []note{
	{"Redisson, redis-py (wait-budget)", "They wait for the reply, and keep a lock that comes too late (RedissonLock.java:278-282, RedissonFencedLock.java:241-249, lock.py:232-234)."},
	{"Redisson (lost-reply)", "The lock is reentrant: the thread's next attempt raises the hold count to two, and one unlock leaves it held (RedissonLock.java:222, 354)."},
	{"Redisson (resent)", "It holds, because it never resends these commands (RedissonLock.java:219, 345)."},
	{"Redisson (partition)", "The watchdog only logs a failed renewal (RenewalTask.java:173)."},
	{"redis-py (lost-reply, resent)", "SET NX does not recognize its own key (lock.py:220, 248). redis.Redis(host, port) resends up to ten times (client.py:346); a client from from_url never does."},
	{"redlock (wait-budget)", "It limits the number of attempts, not the time (redlock.js:427)."},
	{"redlock (resent)", "A resent release finds no key, and fails (redlock.js:282)."},
}

// programFeatures has the columns of the table of verdicts.
var programFeatures = features{
	headings: headingsOf(programColumns()),
	rows: []feature{
		{"wait", "yes yes yes yes yes yes"},
		{"time limit", "no no no no no no"},
		{"wake-up", "yes yes yes yes no no"},
		{"renewal", "no yes no yes no no"},
		{"reports loss", "no no no no no no"},
		{"fencing token", "no no yes yes no no"},
		{"several servers", "no no no no no yes"},
		{"Cluster", "yes yes yes yes yes yes"},
		{"lost reply", "no no no no no yes"},
	},
	notes: []note{
		{"time limit", "All but redlock have one, but exceed it on a slow network."},
		{"several servers", "redlock can use several independent servers. This was not tested."},
	},
}
