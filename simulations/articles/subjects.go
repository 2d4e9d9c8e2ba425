// Package articles contains the locks of three articles as they are printed, so that the simulator can
// judge them like any other lock. Do not use them for anything else. Start with Subjects, which lists
// them; each lock is in a file of its own. The folder java has the same locks in Java.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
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
