package userlock

import (
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

// Remark explains what may surprise a reader of the run, such as a late request or a counter that has expired, and how
// to fix the lock. It is "" if the run explains itself.
func (f Finding) Remark() string {
	if f.releasesLaterAcquisition() {
		return i18n.Text("A release arrived late and deleted the key of a later acquisition. " +
			"It can tell the two apart only if each acquisition has a new owner token.")
	}
	if f.renewalCreatesKey() {
		return i18n.Text("A renewal arrived late and created the key again. " +
			"It must extend the lease only if the key exists and still has its owner token.")
	}
	if f.inheritsTTL() {
		return i18n.Text("Each acquisition must set the TTL that its own call asks for, even if the lock was used before.")
	}
	if f.inLastMoment() {
		return i18n.Text("B tried half a millisecond before the lease expired, although the timeline rounds that time. " +
			"PTTL is 0 then, but the key still exists, so a lock must not take 0 to mean \"acquired\", \"free\" or \"no TTL\".")
	}
	if f.acceptsErrorReply() {
		return i18n.Text("The lock reported success although Redis had replied with an error, as a replica or a full server does. " +
			"It must return that error, or false.")
	}
	if f.acceptsFailedTry() {
		return i18n.Text("The lock reported success although it could not reach Redis. It must return the error, or false.")
	}
	if f.conflict().Conflict.Kind == trace.FalseLoss && f.consequenceOfFalseLoss() == Failure {
		return i18n.Text("The lock cancelled its Context although nothing had gone wrong, so its holder cannot finish its work.")
	}
	if f.Invariant == oracle.Fenced && f.Run != nil && sequences.HasYear(f.Run.Schedule) {
		return i18n.Text("The fencing tokens started over while the lock was idle. Their counter must be kept forever, without a TTL.")
	}
	if f.renewsAfterFailedUnlock() {
		return i18n.Text("Unlock failed, and the watchdog keeps renewing the lock. " +
			"Callers do not retry Unlock, so it must stop the watchdog even if the release fails.")
	}
	if f.Cause == cause.PanicUnacquired && f.Rule == "" {
		return i18n.Text("The judge also calls Unlock while no lock is held. An adapter that keeps a handle needs a nil check there.")
	}
	if remark := f.remarkOnState(); remark != "" {
		return remark
	}
	switch unlock, found := f.unlockWithEndedContext(); {
	case f.conflict().Conflict.Kind == trace.GaveUpEarly:
		return i18n.Text("Lock gives up by itself, for example after a fixed number of tries. " +
			"Make it retry until its context is done. If the limit is intended, callers must expect that error, and the verdict stays BROKEN.")
	case !found:
		return ""
	case unlock.Error != cause.ReturnedEarly:
		return i18n.Text("Unlock gets the wait's context, which can be cancelled while the holder works. " +
			"It must release the lock anyway, so use context.WithoutCancel.")
	}
	return i18n.Text("Unlock gets the wait's context, which can be cancelled while the holder works. " +
		"It must release the lock anyway instead of returning early with that context's error.")
}

// introduceSlowNetwork returns the text above the timeline of a race with slow replies, because a slow network has no events
// of its own. It returns "" for other runs, and if the race has ended before the slow network could matter.
func (f Finding) introduceSlowNetwork() string {
	if !f.hasSlowReplies() || !f.hasEvent(trace.CutOff) && !f.hasEvent(trace.LeaseEnded) {
		return ""
	}
	var text string
	if f.Race == races.SlowAcquisition.Name {
		text = i18n.Text("A's network is slow: each request and each reply takes about a sixth of a lease. " +
			"The timeline shows the acquisition when Redis executes it and starts the lease. A starts working only when the reply arrives.")
	} else {
		text = i18n.Text("After A has held the lock for three quarters of a lease, each request and each reply takes about a sixth of a lease. " +
			"The timeline shows a renewal when Redis executes it, and the reply arrives later.")
	}
	text = i18n.Sprintf("%s If a renewal is already on its way when A is cut off, it still succeeds.", text)
	const indent = 12 // go test adds this much to the output of TestLock's subtests
	return drawing.Fill(markdown.Width-indent, text) + "\n"
}
