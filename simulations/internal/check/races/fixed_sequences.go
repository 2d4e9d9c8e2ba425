package races

import (
	"slices"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// FixedSequences returns the sequences of calls that a program runs in real time, where trying all would take hours. They
// are not in All, because package sequences covers them in the simulation.
func FixedSequences() []Race {
	return []Race{FailedTry, failedUnlock, tryAfterLoss, useAfterLoss, twoTTLs}
}

// FailedTry checks that an attempt that cannot reach Redis does not count as an acquisition.
var FailedTry = Race{
	Scenario: world.Scenario{
		Name:  "failed-try",
		What:  i18n.Mark("an attempt on a held lock gets no reply"),
		About: oracle.Exclusion,
	},
	Sequence: true,
	StoryFor: story(func(r run) {
		a, b := r.A, r.B
		r.acquire(a)
		r.FailFast() // so that the lock soon runs out of retries
		b.Partition()
		b.TryLock(ttl)
		r.awaitRetries(b)
		if slices.Contains(r.Renews, "Lock") {
			b.Lock(ttl, ttl/2)
			r.awaitRetries(b)
		}
	}),
}

// Callers do not repeat an Unlock that fails, so the watchdog must stop even then.
var failedUnlock = Race{
	Scenario: world.Scenario{
		Name:  "failed-unlock",
		What:  i18n.Mark("Unlock fails and is not retried"),
		About: oracle.NoOrphan,
	},
	Solution: "5",
	Watchdog: true,
	Sequence: true,
	StoryFor: story(func(r run) {
		a := r.A
		r.acquire(a)
		r.FailFast() // so that no renewal fails, which might stop the watchdog
		a.Partition()
		r.unlock(a)
		a.Heal()
		r.MustBecomeFree()
	}),
}

// A lock object must not rely on what it remembers of a lease that has ended.
var tryAfterLoss = Race{
	Scenario: world.Scenario{
		Name:  "try-after-loss",
		What:  i18n.Mark("the holder reacquires a lock it lost"),
		About: oracle.Exclusion,
	},
	Solution: "5",
	Sequence: true,
	StoryFor: story(func(r run) {
		r.acquire(r.A)
		r.loseLease(r.A)
		r.workAgain(r.A, r.B)
	}),
}

// Neither a loss nor the Unlock that follows it may leave something behind that affects the next acquisition.
var useAfterLoss = Race{
	Scenario: world.Scenario{
		Name:  "use-after-loss",
		What:  i18n.Mark("the holder unlocks a lost lock and reacquires it"),
		About: oracle.Exclusion,
	},
	Solution: "5",
	Sequence: true,
	StoryFor: story(func(r run) {
		r.acquire(r.A)
		r.loseLease(r.A)
		r.unlock(r.A)
		r.workAgain(r.A, r.B)
	}),
}

// The period of the watchdog, and the TTL that it sets, must follow the latest acquisition.
var twoTTLs = Race{
	Scenario: world.Scenario{
		Name:  "two-ttls",
		What:  i18n.Mark("a long TTL is followed by a short one"),
		About: oracle.Exclusion,
	},
	Solution: "5",
	Sequence: true,
	StoryFor: story(func(r run) {
		a := r.A
		if r.Constant {
			r.Skip(i18n.Text("the lease does not depend on the TTL"))
		}
		if !r.attempt(a, 10*ttl) {
			r.Skip(i18n.Text("the lock refuses a long TTL with an error"))
		}
		r.unlock(a)
		r.workAgain(a, r.B)
		a.Kill()
		r.MustExpire(a)
	}),
}

// loseLease cuts the holder off until its lease has ended, and gives its watchdog time to notice that.
func (r run) loseLease(a *world.Actor) {
	a.Partition()
	r.LetLeaseEnd()
	a.Heal()
	r.Advance(ttl / 2)
}

// workAgain lets a process that has used its lock object acquire the lock again, and work. The lock may refuse that.
func (r run) workAgain(a, rival *world.Actor) {
	r.finish(a)
	if r.call(a, ttl).Has(trace.Entered) {
		r.work(a, rival, ttl, 2)
	}
}
