package races

import (
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// Both races delete the holder's key, as an eviction, a restart or a failover can, and a rival acquires the lock at once.
// No lock prevents that overlap. But no renewal may succeed any more, so even a watchdog that waits for its timer tells the
// holder within one lease. The races wait longer.
var (
	// In KeyLost, the rival releases the lock again, so the holder's renewals find no key.
	KeyLost = lostKey("key-lost", i18n.Mark("Redis loses the key, and another process briefly holds the lock"), run.unlock)

	// In KeyTaken, the rival keeps the lock, so the holder's renewals find the rival's token.
	KeyTaken = lostKey("key-taken", i18n.Mark("Redis loses the key, and another process keeps the lock"), keepLock)
)

func keepLock(run, *world.Actor) {}

// lostKey returns one of the two races. thenRival is what the rival does once it has the lock.
func lostKey(name, what string, thenRival func(run, *world.Actor)) Race {
	return Race{
		Scenario: world.Scenario{Name: name, What: what, About: oracle.Told, Renews: true},
		Solution: "5",
		RealTTL:  ttl, // a watchdog with a fixed period may not renew within a shorter lease
		Watchdog: true,
		StoryFor: story(func(r run) {
			a, b := r.A, r.B
			r.acquire(a)
			key := r.LoseKey()
			admitted := r.call(b, ttl).Has(trace.Entered)
			if admitted {
				thenRival(r, b)
			}
			r.Advance(ttl + ttl/2)
			a.AwaitLossCheck()
			if !admitted && !r.admitsBeside(a, b) {
				r.Skip(i18n.Sprintf("the lock stays busy just after Redis loses the key %s, "+
					"probably because another key keeps other processes out", key))
			}
			r.MustKnowOfLostKey(a)
		}),
	}
}

// admitsBeside lets a rival that was refused try once more, because the key that kept it out may have expired since. It
// reports whether both processes then work.
func (r run) admitsBeside(holder, rival *world.Actor) bool {
	rival.TryLock(ttl)
	r.finish(rival)
	return holder.Inside() && rival.Inside()
}
