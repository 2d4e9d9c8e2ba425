package fenced

import (
	_ "embed"

	"github.com/redis/go-redis/v9"
)

//go:embed lock.lua
var lockSource string
var lock = redis.NewScript(lockSource)

//go:embed unlock.lua
var unlockSource string
var unlock = redis.NewScript(unlockSource)

//go:embed extend.lua
var extendSource string
var extend = redis.NewScript(extendSource)

// lockKeys returns the keys of lock.lua: the lock, its queue of waiters, and the counter of
// fencing tokens.
func (l *Lock) lockKeys() []string {
	return []string{key(l.name), key(l.name) + ":waiters", key(l.name) + ":fence"}
}

// unlockKeys returns the keys of unlock.lua: the lock, its queue of waiters, and the receipt
// for the release of this lease.
func (l *Lock) unlockKeys(lease *lease) []string {
	return []string{key(l.name), key(l.name) + ":waiters", key(l.name) + ":" + lease.token}
}
