package oracle

import (
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// Promptly is how soon a waiter must acquire a lock that is free.
const Promptly = 500 * time.Millisecond

// freeTime measures how long the lock has been free although a process waits for it.
type freeTime struct {
	total   time.Duration // without the time in which a process was about to send a command
	counts  bool          // whether the time since checked belongs to it
	checked time.Duration
}

// checkHandoff reports a lock that stays free too long while a process waits for it, whether that process
// sleeps or tries again and again. A process that is about to send a command may be the waiter that was
// woken: then nothing is wrong yet.
func (o *Oracle) checkHandoff() {
	waiting, blocked, sending := false, false, false
	for _, h := range o.holders {
		sends := h.Stopped || o.Driver.Hesitates(h)
		sending = sending || sends
		if h.Waits && !h.Far {
			waiting = true
			blocked = blocked || !sends
		}
	}
	now := o.clock()
	if o.free.counts {
		o.free.total += now - o.free.checked
	}
	o.free.checked = now
	if o.owner != nil || o.blockedByCrash() {
		o.free.total, o.free.counts = 0, false
		return
	}
	if o.free.total >= o.maxFree {
		o.Record(nil, trace.Event{Kind: trace.StillFree})
		text := i18n.Sprintf("the lock was free for %s while a process waited for it", trace.Seconds(o.free.total))
		if o.admission != nil && !o.admission().Free {
			text = i18n.Sprintf("no process has held the lock for %s, but the waiter does not acquire it", trace.Seconds(o.free.total))
		}
		o.violate(BoundedWait, trace.FreeTooLong, nil, o.ownerSince(nil), text)
	}
	if !waiting {
		o.free.total = 0
	}
	o.free.counts = blocked && !sending
}

// WakeUpLost reports that the waiter h crashed before it sent a command. The wake-up may have been for it,
// and is lost then: the others may wait until its lease would have ended.
func (o *Oracle) WakeUpLost(h *Holder) { o.maxFree = h.TTL + Promptly }
