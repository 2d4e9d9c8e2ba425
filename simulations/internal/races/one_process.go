package races

import (
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// A and B are goroutines of one process, each with its own lock object. If the owner token belongs to the process, or is in a
// package variable, the late Unlock of A releases the lock of B.
var oneProcess = Race{
	Scenario: world.Scenario{
		Name:       "one-process",
		What:       i18n.Mark("two goroutines have a lock object each"),
		About:      judge.OwnerOnly,
		OneProcess: true,
	},
	Solution: "2",
	story: func(r run) {
		a, b := r.A, r.B
		r.acquire(a)
		b.TryLock(ttl)
		r.finish(b)
		a.Stop()
		r.LetLeaseEnd()
		b.TryLock(ttl) // the process may refuse this by itself, because A has not unlocked
		r.finish(b)
		a.Resume()
		r.unlock(a)
	},
}
