package peers

import (
	"fmt"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// note is a paragraph about a feature, or about a mark in a table. Its texts are translated when they are printed.
type note struct{ about, text string }

// finding explains the verdicts of some locks in some races. Their names are separated by ", ".
type finding struct{ locks, races, text string }

// notesOf returns findings as notes, for the current language of the output.
func notesOf(findings []finding) (notes []note) {
	for _, f := range findings {
		notes = append(notes, note{subject(f.locks, f.races), f.text})
	}
	return notes
}

// describe returns paragraphs that fit into a terminal.
func describe(notes []note) (text string) {
	for _, n := range notes {
		text += fill("  ", i18n.Sprintf("%s: %s", i18n.Lookup(n.about), i18n.Lookup(n.text)))
	}
	return text
}

// subject names locks and races in the language of the output: "redislock tuned, redsync (resent)".
func subject(locks, races string) string {
	names, comma := strings.Split(locks, ", "), i18n.TextIn("names", ", ")
	for i, name := range names {
		names[i] = i18n.Lookup(name)
	}
	return fmt.Sprintf(i18n.TextIn("locks and races", "%s (%s)"), strings.Join(names, comma), strings.Join(strings.Split(races, ", "), comma))
}

// fill breaks a paragraph into lines, and indents all but the first one.
func fill(indent, paragraph string) string {
	lines := strings.TrimSuffix(drawing.Fill(80-len(indent), paragraph), "\n")
	return strings.ReplaceAll(lines, "\n", "\n"+indent) + "\n"
}

// This file has the texts below the tables of verdicts.

var verdictLegend = []note{
	{"BROKEN", i18n.Mark("the race ran and broke the lock, whether or not the library promises otherwise")},
	{cannotRun, i18n.Mark("the race cannot run, because it needs a lock that waits, or one with a context that reports a loss")},
}

var goLegend = []note{
	{i18n.Mark("default"), i18n.Mark("the settings in the README of the library; the other columns have those of docs/choosing-a-lock.md")},
	{"tracking", i18n.Mark("client tracking, which needs a real server; DisableCache turns it off")},
}

var aboutExplorations = i18n.Mark("The explorer checks only the promise owner-only: two processes try once, work and unlock, and one lease can end early. Three servers give too many schedules for it, and it cannot use a real server.")

// goFindings explains, from the code of each library, why it breaks in a race. Check these places again when a verdict
// changes. The versions are redislock v0.10.0, redsync v4.18.1 and rueidislock v1.0.79.
var goFindings = []finding{
	{"redislock", "lost-reply", i18n.Mark("Each Obtain creates a new token, and does not recognize the key of the last one (redislock.go:74-79).")},
	{i18n.Mark("redsync on 1 server"), "lost-reply", i18n.Mark("It releases its key after a failed attempt, but not if the wait has ended (mutex.go:121-127). Here, the wait of 950 ms ends before the read timeout of the client, because the simulator ignores ContextTimeoutEnabled.")},
	{"redislock, redsync default, redsync on 1 server", "resent", i18n.Mark("A resent release finds no key, and returns an error although it worked.")},
	{"redislock, redsync", "overrun, partition", i18n.Mark("Our functions hold without renewing: the context of the work ends before another process can acquire the lock. The work is cancelled, so dead-connection, which demands renewal, breaks.")},
	{i18n.Mark("redsync on 3 servers"), "failover", i18n.Mark("It holds if the key has reached all three servers. Two are enough to acquire the lock (mutex.go:116), so do not rely on replicas.")},
	{i18n.Mark("rueidislock without tracking"), "handoff", i18n.Mark("A waiter polls once per TryNextAfter (lock.go:400-402).")},
	{"rueidislock", "resent", i18n.Mark("A resent script does not recognize its own key (lock.go:434-437).")},
	{"rueidislock", "partition, dead-connection", i18n.Mark("It waits for the reply to a renewal beyond the current lease, and sends no other (lock.go:182-183). Then it deletes the key before it tells the holder (lock.go:293).")},
	{i18n.Mark("rueidislock with tracking"), "failover", i18n.Mark("When its connection breaks, it checks its key and tells the holder (lock.go:215-228), but not always in time.")},
}

var programLegend = []note{
	{i18n.Mark("with lease"), i18n.Mark("the caller passes a leaseTime to Redisson")},
	{i18n.Mark("with watchdog"), i18n.Mark("the caller passes none, so Redisson renews the lease")},
}

var aboutPrograms = i18n.Mark("Each lock uses one server. Watchdogs and waiting processes run on a real server, in real time. The explorer checks only owner-only, as for the libraries in Go. It needs the simulated clock, which a watchdog cannot use.")

// programFindings explains, from the code of each library, why it breaks in a race. Check these places again when a
// verdict or a version changes.
var programFindings = []finding{
	{"Redisson, redis-py", "wait-budget", i18n.Mark("They wait for the reply, and keep a lock that comes too late (RedissonLock.java:278-282, RedissonFencedLock.java:241-249, lock.py:232-234).")},
	{"Redisson", "lost-reply", i18n.Mark("The lock is reentrant: the thread's next attempt raises the hold count to two, and one unlock leaves it held (RedissonLock.java:222, 354).")},
	{"Redisson", "resent", i18n.Mark("It holds, because it never resends these commands (RedissonLock.java:219, 345).")},
	{"Redisson", "partition", i18n.Mark("The watchdog only logs a failed renewal (RenewalTask.java:173).")},
	{"redis-py", "lost-reply, resent", i18n.Mark("SET NX does not recognize its own key (lock.py:220, 248). redis.Redis(host, port) resends up to ten times (client.py:346); a client from from_url never does.")},
	{"redlock", "wait-budget", i18n.Mark("It limits the number of attempts, not the time (redlock.js:427).")},
	{"redlock", "resent", i18n.Mark("A resent release finds no key, and fails (redlock.js:282).")},
}
