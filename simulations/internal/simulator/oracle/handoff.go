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
func (j *Judge) checkHandoff() {
	waiting, blocked, sending := false, false, false
	for _, h := range j.holders {
		sends := h.Stopped || j.Driver.Hesitates(h)
		sending = sending || sends
		if h.Waits && !h.Far {
			waiting = true
			blocked = blocked || !sends
		}
	}
	now := j.clock()
	if j.free.counts {
		j.free.total += now - j.free.checked
	}
	j.free.checked = now
	if j.owner != nil || j.blockedByCrash() {
		j.free.total, j.free.counts = 0, false
		return
	}
	if j.free.total >= j.maxFree {
		j.Record(nil, trace.Event{Kind: trace.StillFree})
		text := i18n.Sprintf("the lock was free for %s while a process waited for it", trace.Seconds(j.free.total))
		if j.admission != nil && !j.admission().Free {
			text = i18n.Sprintf("no process has held the lock for %s, but the waiter does not acquire it", trace.Seconds(j.free.total))
		}
		j.violate(BoundedWait, trace.FreeTooLong, nil, j.ownerSince(nil), text)
	}
	if !waiting {
		j.free.total = 0
	}
	j.free.counts = blocked && !sending
}

// WakeUpLost reports that the waiter h crashed before it sent a command. The wake-up may have been for it,
// and is lost then: the others may wait until its lease would have ended.
func (j *Judge) WakeUpLost(h *Holder) { j.maxFree = h.TTL + Promptly }
