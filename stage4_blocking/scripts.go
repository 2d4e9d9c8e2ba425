package blocking

import (
	_ "embed"
	"fmt"
	"strings"

	"github.com/redis/go-redis/v9"
)

//go:embed lock.lua
var lockSource string
var lockScript = redis.NewScript(lockSource)

//go:embed unlock.lua
var unlockSource string
var unlockScript = redis.NewScript(unlockSource)

// lockKeys returns the keys of lock.lua: the lock and its queue of waiters.
func (l *Lock) lockKeys() []string {
	return []string{key(l.name), key(l.name) + ":waiters"}
}

// unlockKeys returns the keys of unlock.lua: the lock, its queue of waiters, and the receipt
// for the release of this lease. The channel of a waiter has the same name as its receipt, but
// Redis keeps channels and keys apart.
func (l *Lock) unlockKeys(lease *leaseInfo) []string {
	return []string{key(l.name), key(l.name) + ":waiters", key(l.name) + ":" + lease.token}
}

// explainLPOS is like explain, and also knows the command with which lock.lua searches the queue.
func explainLPOS(err error) error {
	if err != nil && strings.Contains(err.Error(), "Unknown Redis command") {
		return fmt.Errorf("lock: LPOS needs Redis 6.0.6: %w", err)
	}
	return explain(err)
}
