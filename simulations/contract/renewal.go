package contract

import (
	"time"

	"redislocklab/simulations/internal/i18n"
)

// RenewalRules returns further rules for a lock with Context(), whose watchdog need not stop or report a loss yet.
// Rules omits them, because "context: acquired by another process" asks for more. They need a simulated clock.
func RenewalRules() []Rule {
	return []Rule{
		{"renewal: only our key", i18n.Mark("A renewal changes the key only if it still has our token. One script must compare and renew."), Convention, (*ruleTest).renewsOnlyItsKey},
	}
}

// renewsOnlyItsKey lets another process acquire the lock before a renewal, and then between two commands of a watchdog.
func (rt *ruleTest) renewsOnlyItsKey() {
	for _, paused := range []bool{false, true} {
		p, resume := rt.process(), func() {}
		rt.mustLock(p, lease)
		if paused {
			resume = pauseWatchdog(p)
		}
		rt.noError(rt.observer.Set(rt.ctx, rt.key(), "another", 2*lease).Err(), "SET")
		resume()
		time.Sleep(untilRenewal)
		rt.otherLeaseIsIntact("after a renewal by the former holder")
		_ = p.Unlock(rt.ctx) // other rules check its result
	}
}
