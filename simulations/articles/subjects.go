// Package articles contains the locks of three articles as they are printed, so that the simulator can
// judge them like any other lock. Do not use them for anything else. Start with Subjects, which lists
// them; each lock is in a file of its own.
//
// The locks send the same commands in the same order as the originals. The thread's ID is always 1, as in
// the first thread of a Java process. The caller sets the name and the lease, which is truncated to
// seconds. Article 3 gives no values for its prefix and its sleep; here they are "lock:" and 100 ms. In
// Java, another thread can interrupt its waiters; in Go, nothing can.
//
// # What the articles leave out
//
// In all three, a lost reply leaves a key that blocks every process until its lease expires, and a holder
// that is paused or cut off can still write, because it does not know that it has lost the lock.
//
// Article 1: two processes can work as soon as the lease expires, before any DEL. The value identifies a
// thread, so if that thread acquires the lock again after its lease, its first release deletes the new
// lock. The release ignores the reply, so the holder does not learn that its lease expired.
//
// Article 2: even after a correct comparison, the owner can change before the DEL of method 1. One SET
// with NX and EX is atomic without a script. Redis does not undo a script that fails halfway.
//
// Article 3: the caller's request ID must be unique. With an unknown type of client, the release returns
// false and leaves the lock. The timeout counts only the sleeps, and one follows the last attempt, so 1 s
// takes 1.1 s, or 6.6 s if each command takes 500 ms. Without jitter, waiters that start together also
// retry together.
//
// # In Java
//
// The folder java has the same locks with the clients of the articles: Spring's StringRedisTemplate for
// article 1, and Jedis for the others. Each class is named after its lock, such as SetnxExpire. To judge
// one, you need JDK 17 or later and Maven, and for races with a waiter also a Redis server:
//
//	(cd simulations/articles/java && mvn compile dependency:copy-dependencies)
//	make judge JAVA_LOCK=articles.Owner JAVA_CP='.build/articles/classes:.build/articles/dependency/*'
//
// They get the same verdicts as the Go ports, except in the race resent. All eight ports fail it, but the
// five Jedis locks pass because Jedis does not resend commands. Spring sends EX before NX, and article 3
// creates its own client, so it does not check the client's type.
package articles

import (
	"crypto/rand"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/locks"
)

// Subjects returns the locks in the order of the articles. Each holder is the main thread of its own
// process.
func Subjects() []locks.Subject {
	return []locks.Subject{
		subject("article1/simple", func(l listing) locks.Locker { return &simple{l, mainThread} }),
		subject("article1/owner", func(l listing) locks.Locker { return &owner{l, newProcess(), mainThread} }),
		subject("article1/lua", func(l listing) locks.Locker { return &lua{owner{l, newProcess(), mainThread}} }),
		subject("article2/setnx-expire", func(l listing) locks.Locker { return &setnxExpire{l} }),
		subject("article2/lua-acquire", func(l listing) locks.Locker { return &luaAcquire{l, constantToken} }),
		subject("article3/try", func(l listing) locks.Locker { return &try{l, rand.Text()} }),
		subject("article3/block-forever", func(l listing) locks.Locker { return &blockForever{try{l, rand.Text()}} }),
		subject("article3/block-budget", func(l listing) locks.Locker { return &blockBudget{try{l, rand.Text()}} }),
	}
}

func subject(name string, lock func(listing) locks.Locker) locks.Subject {
	return locks.Subject{
		Name: name,
		Key:  key,
		New: func(client redis.UniversalClient, name string) locks.Locker {
			return lock(listing{client, key(name)})
		},
	}
}
