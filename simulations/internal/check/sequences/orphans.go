package sequences

import (
	"time"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
)

// checkOrphans is for the end of a sequence.
func (r *run) checkOrphans() {
	r.pass(3 * r.longestLease)
	for _, o := range []*lockObject{r.objects[firstObject], r.objects[otherNameObject]} {
		n := o.name
		keyIsGone := r.conventions.keyShows && n.owner == nil
		if keyIsGone || len(n.callers) == 0 || r.witnessAcquires(n) {
			continue
		}
		if n.owner != nil {
			o = n.owner
		}
		r.pass(r.longestLease) // the first attempt may have cleaned up
		if !r.witnessAcquires(n) && !r.over {
			r.violate(violation{
				severity: blocked, promise: oracle.NoOrphan, conflict: trace.NeverExpires, object: o, against: o.entered, cause: o.whyKeyStays(),
				text: i18n.Sprintf("%s still holds the lock several leases after its last call", o.label),
			})
		}
	}
}

// whyKeyStays returns what the object's calls show about a key that has outlasted its Unlock; "": nothing.
func (o *lockObject) whyKeyStays() cause.Cause {
	switch {
	case o.hadFault || o.unpaired > 0:
	case o.refusedAsHolder:
		return cause.RefusalForgets
	case o.silentCall == unlock.String():
		return cause.SilentUnlock
	}
	return ""
}

// checkLease is for an object whose call has just created the key. That key must not inherit the longer TTL of an earlier
// call. Up to twice the TTL of the plainest use is accepted, because a lock may round its lease or add a random margin.
func (r *run) checkLease(o *lockObject, m method) {
	usual, left := r.conventions.terms[m].keyTTL, time.Until(o.name.ends)
	askedForMore := r.steps.has(func(s *step) bool { return s.method.ttl() > m.ttl() })
	if !askedForMore || usual <= 0 || o.name.owner != o || left <= 2*usual {
		return
	}
	r.violate(violation{
		severity: blocked, promise: oracle.NoOrphan, conflict: trace.OutlivesOwner, object: o, event: o.entered,
		text: i18n.Sprintf("%s asked for a TTL of %s but got %s after an earlier call with a longer TTL, so a crash would block the lock for that long",
			o.label, trace.Seconds(m.ttl()), trace.Seconds(left.Round(time.Second))),
	})
}
