// Package waiters has the two short locks that lesson 4 shows and runs. They behave like the starter and the answer of
// exercise 4, which a lesson cannot import, because the reader changes that folder.
package waiters

import (
	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/locks"
	lua "redislocklab/stage3_lua"
)

// Subjects returns the lock whose waiters only sleep, and the lock that wakes them.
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

// base is the lock of stage 3, with what a waiter needs to ask Redis about it.
type base struct {
	locks.Locker
	client redis.UniversalClient
	key    string
}

func newBase(client redis.UniversalClient, name string) base {
	return base{lua.New(client, name), client, locks.Subject{}.KeyOf(name)}
}
