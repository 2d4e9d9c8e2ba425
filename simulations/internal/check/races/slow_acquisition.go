package races

import (
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// SlowAcquisition is RenewalHangs after an acquisition with a slow reply. A watchdog whose first timer starts at that reply
// tells its holder too late, even if it counts its renewals from the send. Package userlock's comment lists what the race misses.
var SlowAcquisition = Race{
	Scenario: world.Scenario{
		Name:   "slow-acquisition",
		What:   i18n.Mark("the acquisition is slow, and then a renewal hangs"),
		About:  oracle.Told,
		Renews: true,
	},
	Solution: "5",
	RealTTL:  ttl,
	Watchdog: true,
	StoryFor: story(func(r run) {
		a, b := r.A, r.B
		lease := r.shortLease()
		r.slowDown(a, lease)
		switch events := r.call(a, lease); { // attempt would blame a lock that refuses so slow an acquisition
		case a.Inside():
			r.hangUntilTakeover(a, b, lease)
		case events.Has(trace.Failed) && events.Commands() == 0:
			r.Skip(i18n.Lookup(refusesShortTTL))
		default:
			r.Skip(i18n.Text("the lock or its client gives up on a slow acquisition"))
		}
	}),
}
