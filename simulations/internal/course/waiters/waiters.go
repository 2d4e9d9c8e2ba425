// Package waiters contains the two short locks that lesson 4 shows and runs.
// They behave like exercise 4's starter and answer, which the lesson cannot
// import because the reader edits that folder.
package waiters

import (
	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/locks"
	lua "redislocklab/stage3_lua"
)

// Subjects returns two locks: one whose waiters only sleep, and one whose
// release wakes them.
func Subjects() []locks.Subject {
	return []locks.Subject{
		{Name: "sleeping", New: func(client redis.UniversalClient, name string) locks.Locker {
			return sleeping{newBase(client, name)}
		}},
		{Name: "waking", New: func(client redis.UniversalClient, name string) locks.Locker {
			return waking{newBase(client, name)}
		}},
	}
}

// base is stage 3's lock, plus the client and key that a waiter needs to query
// Redis.
type base struct {
	locks.Locker
	client redis.UniversalClient
	key    string
}

func newBase(client redis.UniversalClient, name string) base {
	return base{lua.New(client, name), client, locks.Subject{}.KeyOf(name)}
}
