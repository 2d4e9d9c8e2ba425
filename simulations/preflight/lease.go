package preflight

import (
	"testing"
	"time"

	"redislocklab/simulations/embedded"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/world"
)

// possibleLeases are when measureLease looks whether a lease has ended: every second, and after the TTL with a tolerance
// for the clock, or rounded up.
var possibleLeases = func() (leases []time.Duration) {
	for lease := time.Second; lease < world.TTL; lease += time.Second {
		leases = append(leases, lease)
	}
	return append(leases, world.TTL+10*time.Millisecond, world.TTL+time.Second, world.TTL+2*time.Second)
}()

// measureLease finds out how much later than its TTL the lease of a lock ends, if its key does not show that. It returns
// false if the admission of a new process does not show either whether the lock is free.
func measureLease(t *testing.T, subject locks.Subject) (clear bool) {
	var extra time.Duration // 0: the lease does not end
	story := func(w *world.World) {
		owned := func() bool { w.Advance(0); return w.Owner() != "" }
		w.A.TryLock(world.TTL)
		clear = owned()
		if !clear {
			return
		}
		w.A.Kill() // it may have a watchdog
		passed := time.Duration(0)
		for _, lease := range possibleLeases {
			w.Advance(lease - passed)
			passed = lease
			if !owned() {
				extra = lease - world.TTL
				return
			}
		}
	}
	_ = embedded.Run(t, subject, 3, []judge.Invariant{judge.Sound}, func(w *world.World) { w.RunScenario(world.Scenario{Story: story}, 1) })
	subject.Admission.ExtraLease = extra
	return clear
}
