package conclusion

import (
	"slices"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
)

// The mistakes in what a lock or its adapter remembers between calls: a handle, a token or a flag.

// remarkOnState names such a mistake; "": the run shows none.
func remarkOnState(f findings.Finding) string {
	if e, found := silentSuccess(f); found {
		return i18n.Sprintf("At %s, %s's %s reported success without sending a command, so the lock or its adapter trusted its own state. "+
			"That state can be out of date, so ask Redis for every acquisition.", trace.Seconds(e.At), e.Actor, e.Call)
	}
	release, failed := failedRelease(f)
	switch {
	case f.Cause == cause.RefusalForgets:
		return i18n.Text("The holder tried to acquire the lock again and was refused, and after that its Unlock no longer released the key. " +
			"In the lock and in its adapter, store a new token, handle or lock object only after a success.")
	case f.Cause == cause.PanicInContext:
		return i18n.Text("The judge also calls Context while no lock is held, so Context needs a nil check. Return a cancelled context in that case.")
	case slices.ContainsFunc(release, func(e trace.Event) bool { return hasErrorReply(e) || e.Error == trace.GaveUp }):
		return "" // the run shows the cause
	case f.Cause == cause.SilentUnlock, failed && release.Commands() == 0:
		return i18n.Text("Unlock sent no command, so the lock or its adapter trusted its own state and released nothing. " +
			"Check that every acquisition stores the token or handle that Unlock needs.")
	case failed:
		return i18n.Text("The key is still there after Unlock. Compare the key and the token that Unlock uses with those of the acquisition.")
	}
	return ""
}

// trustsOwnState reports whether the run shows that the lock acts on a wrong state of its own.
func trustsOwnState(f findings.Finding) bool {
	_, silent := silentSuccess(f)
	return silent || f.Cause == cause.RefusalForgets || f.Cause == cause.SilentUnlock
}

// silentSuccess returns an acquisition that has sent no command, although Redis would not have confirmed it.
func silentSuccess(f findings.Finding) (entered trace.Event, found bool) {
	if f.Run == nil || f.Invariant != oracle.Exclusion && f.Invariant != oracle.Told {
		return entered, false
	}
	for _, e := range slices.Backward(f.Run.Trace) {
		if e.Kind == trace.Entered && e.Call != "" && (e.Owner != e.Actor || e.Conflict.Kind != "") {
			return e, true
		}
	}
	return entered, false
}

// failedRelease returns the events of the first holder's Unlock, if that has left the key in place.
func failedRelease(f findings.Finding) (release trace.Trace, failed bool) {
	if f.Cause != cause.DoesNotRelease || f.Run == nil {
		return nil, false
	}
	run := f.Run.Trace
	entered := slices.IndexFunc(run, func(e trace.Event) bool { return e.Kind == trace.Entered })
	if entered < 0 || run[len(run)-1].Owner != run[entered].Actor {
		return nil, false
	}
	return slices.DeleteFunc(slices.Clone(run[entered:]), func(e trace.Event) bool { return e.Actor != run[entered].Actor }), true
}

// cannotRepeatUnlock reports whether a run ends where a fault first made Unlock fail, so the explorer's second call sent nothing.
func cannotRepeatUnlock(f findings.Finding) bool {
	last := f.Conflict()
	if f.Bounds == nil || f.Bounds.UnlockOnce || last.Error == trace.GaveUp || last.Conflict.Kind != trace.NotReleased {
		return false
	}
	first := slices.IndexFunc(f.Run.Trace, func(e trace.Event) bool {
		return e.Actor == last.Actor && e.Kind == trace.Failed && e.Call == "Unlock"
	})
	return first > 0 && f.Run.Trace[first-1:first].HasFault() && f.Run.Trace[first].Conflict.Kind == trace.NotReleased
}
