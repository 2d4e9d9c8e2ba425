package peers

// goFindings explains, from the code of each library, why it breaks in a race. Check these places again when a verdict
// changes. The versions are redislock v0.9.4, redsync v4.18.1 and rueidislock v1.0.79.
var goFindings = []note{
	{"redislock default (lost-reply)", "Each Obtain creates a new token, and does not recognize the key of the last one (redislock.go:60-65)."},
	{"redislock tuned (wait-budget)", "It waits for the reply, and keeps a lock that comes too late (redislock.go:80). A context does not interrupt go-redis (see ContextTimeoutEnabled)."},
	{"redislock, redsync (resent)", "A resent release finds no key, and returns an error although it worked."},
	{"redsync tuned (overrun, partition)", "It holds without renewing: the context of the work ends at Until (mutex.go:50), before another process can acquire the lock. The work is cancelled, so dead-connection, which demands renewal, breaks."},
	{"rueidislock (resent)", "A resent script does not recognize its own key (lock.go:434-437)."},
	{"rueidislock (partition, dead-connection)", "It waits for the reply to a renewal beyond the current lease, and sends no other (lock.go:182-183). Then it deletes the key before it tells the holder (lock.go:293)."},
	{"rueidislock with tracking (failover)", "When its connection breaks, it checks its key and tells the holder (lock.go:215-228), but not always in time."},
}
