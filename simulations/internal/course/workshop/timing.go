package workshop

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
)

// timingMistake says why a waiter slept through a release, why a holder was not told of its loss, or why a process used
// another holder's key. It states only what the events of the run show, and returns "" if they show none of the usual causes.
func timingMistake(f findings.Finding) string {
	if f.Run == nil || len(f.Run.Trace) == 0 {
		return ""
	}
	run := f.Run.Trace
	switch end := run[len(run)-1]; {
	case end.Conflict.Kind == trace.FreeTooLong && end.Against > 0:
		return cmp.Or(differentChannels(run), missedRelease(run, end.Against-1), silentRelease(run, end.Against-1))
	case end.Conflict.Kind == trace.LossNotReported && end.Kind == trace.LeaseEnded:
		return unnoticedExpiry(run[:len(run)-1], end)
	case f.Invariant == oracle.OwnerOnly, end.Conflict.Kind == trace.NeverAcquired:
		return unsafeRecovery(run, end.Actor)
	}
	return ""
}

// slowWaiter says where to look if a waiter is late in the exercise about the watchdog, or returns "".
func (e Exercise) slowWaiter(f findings.Finding) string {
	isLate := func(e trace.Event) bool { return e.Conflict.Kind == trace.FreeTooLong }
	if !slices.Contains(e.methods, contextMethod) || f.Run == nil || !slices.ContainsFunc(f.Run.Trace, isLate) {
		return ""
	}
	return i18n.Text("The mistake is in Lock, not in the watchdog: a waiter must acquire a free lock in less than half a second. " +
		"If Lock polls, shorten the pause between its attempts.")
}

// unsafeRecovery gives advice if one of the process's commands has failed, or returns "".
func unsafeRecovery(run trace.Trace, process string) string {
	if !slices.ContainsFunc(run, func(e trace.Event) bool {
		return e.Actor == process && (e.Kind == trace.Lost || e.Kind == trace.ReplyLost)
	}) {
		return ""
	}
	return i18n.Text("After an error, the key may belong to another process, so don't count it as acquired, " +
		"and change it only with a script that checks the token. " +
		"It is enough to return the error, or in a watchdog to wait for the next renewal.")
}

// skippedRelease lists what can prevent a release if a Lock that gave up has left its key behind, or returns "".
func skippedRelease(f findings.Finding) string {
	if f.Cause != cause.LeftBehind && (f.Run == nil || !gaveUpWithKey(f.Run.Trace)) {
		return ""
	}
	return i18n.Text("Lock gave up but left its key behind. If you wrote a release, look for these pitfalls. " +
		"A buffered channel with room accepts the result even if Lock has returned, so a select may skip the release. " +
		"Unlock returns ErrBusy while the attempt is running. go-redis sends nothing with a context that is done.")
}

// gaveUpWithKey reports whether the run ends with an unreleased key of a process whose Lock gave up. The conflict alone
// doesn't show that, because a faulty Unlock, a late renewal or a lost reply can also leave a key behind.
func gaveUpWithKey(run trace.Trace) bool {
	end := lastIndex(run, func(e trace.Event) bool { return e.Conflict.Kind == trace.NotReleased })
	result := lastIndex(run[:end+1], func(e trace.Event) bool {
		return e.Actor == run[end].Conflict.Process && (e.Kind == trace.Entered || e.Kind == trace.Failed && e.Call == "Lock")
	})
	return result >= 0 && run[result].Kind == trace.Failed && run[result].Error != trace.NoReply
}

// renewsForMilliseconds reports whether a command has cut the lease to a thousandth of the TTL, as PEXPIRE does when it
// gets seconds.
func renewsForMilliseconds(f findings.Finding) bool {
	return f.Run != nil && slices.ContainsFunc(f.Run.Trace, func(e trace.Event) bool {
		return e.Kind == trace.Carried && e.DoingOf(e.Actor) == trace.Working && (e.Ends-e.At).Round(time.Millisecond) == f.Lease/1000
	})
}

// expiredAfterZero reports whether a working holder's script replied 0, and its lease then expired without being extended.
func expiredAfterZero(run trace.Trace) bool {
	zero := slices.IndexFunc(run, func(e trace.Event) bool {
		byOwner := e.Actor == e.Owner && e.DoingOf(e.Actor) == trace.Working
		return byOwner && e.Kind == trace.Carried && strings.HasPrefix(e.Command.Name, "eval") && e.Command.Reply.Text == "0"
	})
	if zero <= 0 {
		return false
	}
	expired := slices.IndexFunc(run[zero:], func(e trace.Event) bool { return e.Kind == trace.LeaseEnded })
	return expired > 0 && run[zero+expired-1].Ends == run[zero-1].Ends
}

// differentChannels names both channels if no message of the run went to a channel that a process subscribed to.
// Otherwise, it returns "".
func differentChannels(run trace.Trace) string {
	var published, subscribed []string
	for _, e := range run {
		for _, c := range append([]trace.Command{e.Command}, e.Command.Transaction...) {
			switch {
			case c.Name == "publish" && len(c.Args) > 0:
				published = append(published, c.Args[0])
			case c.Name == "subscribe":
				subscribed = append(subscribed, c.Args...)
			}
		}
	}
	isSubscribed := func(channel string) bool { return slices.Contains(subscribed, channel) }
	if len(published) == 0 || len(subscribed) == 0 || slices.ContainsFunc(published, isSubscribed) {
		return ""
	}
	return i18n.Sprintf("The holder published to `%q`, but the waiter subscribed to `%q`. Use the same channel name in Lock and Unlock.",
		published[0], subscribed[0])
}

// missedRelease explains why the last message woke no waiter. The event at index freed has made the lock free.
func missedRelease(run trace.Trace, freed int) string {
	published := lastIndex(run, func(e trace.Event) bool {
		return (e.Kind == trace.Published || e.Kind == trace.Carried) && e.Command.Name == "publish" && len(e.Command.Args) > 0
	})
	if published < freed || run[published].Actor != run[freed].Actor {
		return ""
	}
	message := run[published]
	confirmed := lastIndex(run, func(e trace.Event) bool {
		return e.Kind == trace.Subscribed && e.Command.Name == "subscribe" && e.Command.Reply.Text != string(trace.Delayed) &&
			slices.Contains(e.Command.Args, message.Command.Args[0])
	})
	if confirmed < published || message.Command.Reply.Text != "0" {
		return ""
	}
	waiter := run[confirmed].Actor
	tried := lastIndex(run, func(e trace.Event) bool {
		return e.Kind == trace.Carried && e.Actor == waiter && e.Command.Name != "pttl" && e.Command.Name != "ttl"
	})
	if tried > confirmed {
		return ""
	}
	return i18n.Sprintf("%s published its message before Redis had confirmed %s's subscription, "+
		"and %s did not try the lock again after the confirmation.", message.Actor, waiter, waiter)
}

// silentRelease says so if a waiter was subscribed but the holder never published, or returns "". The event at index freed
// has made the lock free. The trace lacks a PUBLISH that fails inside redis.pcall, so that counts as none.
func silentRelease(run trace.Trace, freed int) string {
	holder := run[freed].Actor
	if run[freed].Kind != trace.Carried || run.HasFault() || run[len(run)-1].DoingOf(holder) == trace.Standing {
		return "" // the lease expired, or the holder had no chance to publish
	}
	publishes := func(c trace.Command) bool { return c.Name == "publish" || c.Name == "spublish" }
	listening := map[string]bool{}
	for i, e := range run {
		switch {
		case e.Actor == holder && (publishes(e.Command) || slices.ContainsFunc(e.Command.Transaction, publishes)):
			return ""
		case e.Actor == holder || i > freed:
		case e.Kind == trace.Unsubscribed || strings.HasSuffix(e.Command.Name, "unsubscribe"):
			delete(listening, e.Actor)
		case e.Kind == trace.Subscribed && e.Command.Reply.Text != string(trace.Delayed):
			listening[e.Actor] = true
		}
	}
	if len(listening) == 0 {
		return ""
	}
	return i18n.Sprintf("A waiter was listening, but %s's release sent no PUBLISH to wake it.", holder)
}

// unnoticedExpiry explains what the holder's commands went through between the start of its last lease and its expiry.
func unnoticedExpiry(run trace.Trace, expiry trace.Event) string {
	holder, expired := expiry.Conflict.Process, trace.Seconds(expiry.At)
	began := slices.IndexFunc(run, func(e trace.Event) bool { return e.Owner == holder && e.Ends == expiry.At })
	own := slices.DeleteFunc(slices.Clone(run[max(began, 0):]), func(e trace.Event) bool { return e.Actor != holder })
	if began < 0 || run[began].Actor != holder || run.Has(trace.Stopped) { // a pause shifts the times
		return ""
	}
	if arrived := lateReply(own); arrived > 0 {
		return i18n.Sprintf("The lease that expired at %s began when Redis ran %s's command at %s, not when the reply arrived at %s.",
			expired, holder, trace.Seconds(own[0].At), trace.Seconds(own[arrived].At))
	}
	timedOut := lastIndex(own, func(e trace.Event) bool {
		isScript := e.Command.Name == "eval" || e.Command.Name == "evalsha" // these have the default read timeout
		return e.Kind == trace.Lost && e.Command.Reply.Text == trace.NoReply && isScript
	})
	if timedOut < 0 {
		return ""
	}
	sent, gaveUp := trace.Seconds(own[timedOut].At-faultsim.DefaultReadTimeout), trace.Seconds(own[timedOut].At)
	sentence := i18n.Sprintf("The row at %s shows %s giving up on a renewal that had hung since %s. "+
		"Nothing cancelled Context before the lease expired at %s.", gaveUp, holder, sent, expired)
	if expiry.DoingOf(holder) == trace.Standing { // a holder that must be told is not paused, so one of its commands is pending
		sentence = i18n.Sprintf("The row at %s shows %s giving up on a renewal that had hung since %s. "+
			"Another renewal has no row, because it was still waiting for its reply when the lease expired at %s.", gaveUp, holder, sent, expired)
	}
	return i18n.Sprintf("%s By default, cancelling a context does not interrupt a command that go-redis has sent, "+
		"so a separate timer must cancel Context in time. "+
		"A timer in the same select as the renewal can't be noticed while the renewal hangs. "+
		"Use time.AfterFunc, and cancel Context in the callback itself, which runs in its own goroutine.", sentence)
}

// lateReply returns the index of the event at which a process received the reply to its first event, or -1 if that reply
// was on time. A slow network has no events of its own, so a late reply to an acquisition shows only as a late entry.
func lateReply(own trace.Trace) int {
	switch {
	case len(own) < 2:
		return -1
	case own[1].Kind == trace.ReplyDelayed:
		return slices.IndexFunc(own, func(e trace.Event) bool { return e.Kind == trace.ReplyArrived })
	case own[1].Kind == trace.Entered && own[1].At > own[0].At:
		return 1
	}
	return -1
}

// lastIndex returns the index of the last event that matches, or -1.
func lastIndex(run trace.Trace, matches func(trace.Event) bool) int {
	for i, e := range slices.Backward(run) {
		if matches(e) {
			return i
		}
	}
	return -1
}
