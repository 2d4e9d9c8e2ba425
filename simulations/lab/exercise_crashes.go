package lab

import (
	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/userlock"
)

// lockCrash says how a lock has ended the process. fatal is the line that the process has printed, if there is one.
func lockCrash(j userlock.Judged) (sentence, fatal string) {
	switch j.Cause {
	case cause.Fatal:
		return i18n.Sprintf("The lock ends the process at %s:", j.CrashAt), j.CrashDetail
	case cause.Exit:
		return i18n.Sprintf("The lock ends the process at %s:", j.CrashAt), "fatal error: the lock calls " + j.CrashDetail
	}
	return j.Crash, ""
}

// handlerCrash is lockCrash for a handler. Package userlock calls all code that it judges a lock.
func handlerCrash(j userlock.Judged) (sentence, fatal string) {
	switch j.Cause {
	case cause.Fatal:
		return i18n.Sprintf("The handler ends the process at %s:", j.CrashAt), j.CrashDetail
	case cause.Exit:
		return i18n.Sprintf("The handler ends the process at %s:", j.CrashAt), "fatal error: the handler calls " + j.CrashDetail
	case cause.SilentExit:
		return i18n.Text("The process ended during this step. Does the handler call os.Exit or log.Fatal?"), ""
	case cause.Deadlock:
		return i18n.Sprintf("The handler is blocked at %s: it waits for a mutex that another call holds.", j.CrashAt), ""
	case cause.BlockedGoroutine:
		return i18n.Sprintf("A goroutine of the handler never ends. It is blocked at %s (%s).", j.CrashAt, j.CrashDetail), ""
	case cause.OpenSubscription:
		return i18n.Text("A subscription is never closed. Does every return path of the handler close it?"), ""
	case cause.OutOfMemory:
		return i18n.Sprintf("The handler uses more and more memory at %s.", j.CrashAt), ""
	case cause.Stuck:
		return i18n.Sprintf("The handler does not return from %s. Is there a loop without an end, or without a pause?", j.CrashAt), ""
	}
	return j.Crash, ""
}

// handlerReason says why a handler is not judged.
func handlerReason(j userlock.Judged) string {
	switch j.Cause {
	case cause.OwnConnection:
		if j.CrashDetail == "" {
			return i18n.Sprintf("the handler opens its own connection (%s)", j.CrashAt)
		}
		return i18n.Sprintf("the handler opens its own connection to %s (%s)", j.CrashDetail, j.CrashAt)
	case cause.EndedElsewhere:
		return i18n.Sprintf("the process ended, but not in the handler: %s", j.CrashDetail)
	case cause.Irreproducible:
		return i18n.Text("a repeated run of the handler had a different result")
	case cause.RegistersTwice:
		return i18n.Text("the handler registers a name in a package that all simulated processes share")
	}
	return j.Reason
}
