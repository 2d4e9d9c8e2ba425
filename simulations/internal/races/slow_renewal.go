package races

import (
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// SlowRenewal is RenewalHangs after renewals with slow replies. Redis starts a lease when it executes the command, so a
// watchdog that counts from the reply tells its holder too late. One that counts from the send has a fifth of a lease to
// spare, which keeps a busy machine from causing a false alarm.
//
// The race misses a watchdog that counts from the reply if its safety margin covers the delay, which is a fifth of the
// lease. It also misses one whose timer fires before the first renewal has finished, because it renews as late as two thirds
// of the TTL or needs several round trips.
var SlowRenewal = Race{
	Scenario: world.Scenario{
		Name:   "slow-renewal",
		What:   i18n.Mark("renewals get slow replies, and then one hangs"),
		About:  judge.Told,
		Renews: true,
	},
	Solution: "5",
	RealTTL:  ttl,
	Watchdog: true,
	StoryFor: story(func(r run) {
		a, b := r.A, r.B
		lease := r.acquireShortLease(a)
		granted := lease
		if r.Constant { // the clock is scaled so that a constant lease lasts one TTL
			granted = ttl
		}
		a.SlowDown(granted / 5)
		r.Advance(granted * 3 / 4)
		a.Partition()
		r.LetLeaseEnd()
		b.TryLock(lease)
	}),
}
