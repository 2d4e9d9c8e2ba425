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

// lockKeys returns the KEYS for lock.lua: the lock and its queue of waiters.
func (l *Lock) lockKeys() []string {
	return []string{key(l.name), key(l.name) + ":waiters"}
}

// unlockKeys returns the KEYS for unlock.lua: the lock, its queue of waiters,
// and the receipt for releasing this lease. A waiter's channel has the same
// name as its receipt, but channels and keys have separate namespaces.
func (l *Lock) unlockKeys(lease *leaseInfo) []string {
	return []string{key(l.name), key(l.name) + ":waiters", key(l.name) + ":" + lease.token}
}

// explainLPOS is like explain but also recognizes a server that lacks LPOS,
// which lock.lua uses to search the queue.
func explainLPOS(err error) error {
	if err != nil && strings.Contains(err.Error(), "Unknown Redis command") {
		return fmt.Errorf("lock: LPOS needs Redis 6.0.6: %w", err)
	}
	return explain(err)
}
