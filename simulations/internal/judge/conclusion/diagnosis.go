package conclusion

import (
	"cmp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
)

// The diagnosis of a violation: which known mistake its run shows, and which stage prevents it.

// Solution returns the first lock that prevents a violation: the number of a stage, or "fenced"; "" if no lock is about
// it.
func (c Conclusion) Solution(violation findings.Finding) (solution string) {
	solution = c.lackedStage(violation)
	if solution == "5" && (c.onlyShortTTLBreaks() || c.UnsentScript) { // the advice names the fix, which needs no lesson on renewal
		return ""
	}
	return solution
}

// lackedStage finds the solution from the violation's run, and from the races in which the lock breaks in the same way.
func (c Conclusion) lackedStage(violation findings.Finding) (solution string) {
	if violation.Cause == cause.BreaksIn { // no stage's TryLock retries
		return ""
	}
	if violation.Admitted { // a rule has no conflict, and lets no lease end
		return cmp.Or(solutionByRule[violation.RuleName], "1")
	}
	if releasesLaterAcquisition(violation) || lacksScript(violation) || inheritsTTL(violation) ||
		inLastMoment(violation) || inReentry(violation) || acceptsFailedTry(violation) || trustsOwnState(violation) {
		return "" // no lesson shows these, so the result names the fix
	}
	if failsInSecondAttempt(violation) {
		return "4"
	}
	if _, release := lateRequest(violation); violation.Race == races.LateUnlock.Name && deletesAnyKey(release) {
		return "3"
	}
	event := violation.Conflict()
	if race, _ := races.Find(violation.Race); c.Renews != nil && byWatchdog(violation) && !race.OneProcess {
		return "5"
	}
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		race, _ := races.Find(f.Race)
		same := c.IsViolation(f) && f.Invariant == violation.Invariant && f.Conflict().Conflict.Kind == event.Conflict.Kind
		if f.Invariant == oracle.Exclusion { // an atomic acquisition does not help once the lease has ended
			same = same && f.HasEvent(trace.LeaseEnded) == violation.HasEvent(trace.LeaseEnded)
		}
		if same && race.About == f.Invariant && race.Solution != "" && event.Conflict.Kind != trace.NeverAcquired {
			solution = min(cmp.Or(solution, race.Solution), race.Solution)
		}
	}
	switch wrongSuccess := c.acquiresWrongly(violation); {
	case event.Conflict.Kind == trace.LeaseChanged: // the lessons change a lease only in a watchdog
		return ""
	case event.Conflict.Kind == trace.NotReleased && violation.Bounds != nil && c.OrphanExcuse == oracle.AfterFailedTryLock:
		return "" // neither a wait nor a lost reply has caused it
	case solution != "":
		return solution
	case wrongSuccess && c.waitsIn(violation):
		return "4"
	case wrongSuccess:
		return "1"
	case violation.Sequences && violation.Invariant == oracle.OwnerOnly: // stage 3 is about a pause within a call, which no sequence has
		return "2"
	case violation.Invariant == oracle.NoOrphan && ConsequenceOf(violation) == Blocked:
		return c.solutionOfBlocking()
	case violation.Invariant == oracle.Exclusion && c.Renews == nil && (violation.Sequences || !violation.HasEvent(trace.LeaseEnded)):
		return "" // renewal would not help
	}
	return solutionByPromise[violation.Invariant]
}

// acquiresWrongly reports whether a success is the bug: Redis has not granted it, or nothing else has gone wrong.
func (c Conclusion) acquiresWrongly(f findings.Finding) bool {
	kind := f.Conflict().Conflict.Kind
	if kind != trace.Overlap || f.Invariant != oracle.Exclusion || f.Sequences || c.Renews != nil {
		return kind == trace.NeverAcquired
	}
	return !f.Run.Trace.HasFault() && !f.HasEvent(trace.LeaseEnded)
}

// byWatchdog reports whether the promise is broken by a command that neither acquires nor releases the lock.
func byWatchdog(f findings.Finding) bool {
	event := f.Conflict()
	switch event.Conflict.Kind {
	case trace.SendsAfterEnd:
		return true
	case trace.NotReleased: // a late renewal has brought the key back
		return f.Sequences && f.Run.Trace.Has(trace.ArrivedLate)
	case trace.LeaseChanged, trace.KeyOverwritten:
		return slices.ContainsFunc(f.Run.Trace, func(e trace.Event) bool { return e.Kind == trace.Entered && e.Actor == event.Actor })
	}
	return event.Kind == trace.Carried && event.DoingOf(event.Actor) == trace.Working
}

// inheritsTTL reports whether a new key has got the longer TTL of an earlier call. No process crashes in a sequence, so
// nothing else has this conflict there.
func inheritsTTL(f findings.Finding) bool {
	return f.Sequences && f.Conflict().Conflict.Kind == trace.OutlivesOwner
}

// inLastMoment reports whether the attempt in a lease's last millisecond has admitted a process or changed the holder's key.
func inLastMoment(f findings.Finding) bool {
	unsafe := f.Invariant == oracle.Exclusion || f.Invariant == oracle.OwnerOnly
	return unsafe && f.Race == races.LastMoment.Name && f.Run != nil && races.HitsLastMoment(f.Run.Trace)
}

// inReentry reports whether a holder that was paused during a re-entry has changed another process's key.
func inReentry(f findings.Finding) bool {
	return f.Race == races.ReentryPause.Name && f.Invariant == oracle.OwnerOnly
}

// renewsAfterFailedUnlock reports whether the lock stays for ever, and its lease has grown since its owner's Unlock failed.
func renewsAfterFailedUnlock(f findings.Finding) bool {
	last := f.Conflict()
	if last.Conflict.Kind != trace.NeverExpires {
		return false
	}
	for _, e := range slices.Backward(f.Run.Trace) {
		switch {
		case e.Actor != last.Owner:
		case e.Kind == trace.Entered:
			return false
		case e.Kind == trace.Failed && strings.HasSuffix(e.Call, "Unlock"): // a sequence names the object, too
			return e.Owner == last.Owner && last.Ends > e.Ends
		}
	}
	return false
}

// acceptsErrorReply reports whether a process has entered the critical section without the key, after Redis refused its write.
func acceptsErrorReply(f findings.Finding) bool {
	if !f.Sequences || f.Run == nil || f.Invariant != oracle.Exclusion {
		return false
	}
	refused := map[string]bool{}
	for _, e := range f.Run.Trace {
		switch reply := e.Command.Reply; {
		case e.Kind == trace.Entered && refused[e.Actor] && e.Owner != e.Actor:
			return true
		case reply.Error && (reply.Text == "READONLY" || reply.Text == "OOM"):
			refused[e.Actor] = true
		}
	}
	return false
}

// acceptsFailedTry reports whether the process that failed-try cuts off from Redis has entered the critical section.
func acceptsFailedTry(f findings.Finding) bool {
	return f.Race == races.FailedTry.Name && f.Conflict().Conflict.Kind == trace.NeverAcquired && f.HasEvent(trace.Lost)
}

// missesLossDuringRenewal reports whether the holder in renewal-hangs, or in one of its slow variants, has sent a renewal that
// hangs, and was not told of its loss.
func missesLossDuringRenewal(f findings.Finding) bool {
	hangs := f.Race == races.RenewalHangs.Name || f.HasSlowReplies()
	return hangs && f.Invariant == oracle.Told && f.HasEvent(trace.Lost) && !f.HasEvent(trace.Told)
}

// missesLostKey reports whether the first holder in key-lost or key-taken was not told of its loss.
func missesLostKey(f findings.Finding) bool {
	return f.Invariant == oracle.Told && f.Conflict().Conflict.Kind == trace.LostKeyIgnored
}

// missesOtherLoss reports whether a holder was not told of any other loss, such as the expiry of its lease.
func missesOtherLoss(f findings.Finding) bool {
	return f.Invariant == oracle.Told && f.Conflict().Conflict.Kind == trace.LossNotReported
}

// lacksScript reports whether a sequence has emptied the script cache, and the lock has sent no script since it got NOSCRIPT.
func lacksScript(f findings.Finding) bool {
	if !f.Sequences || f.Run == nil {
		return false
	}
	missing := map[string]bool{}
	for _, e := range f.Run.Trace {
		for _, c := range append([]trace.Command{e.Command}, e.Command.Transaction...) {
			if c.Reply.Error && c.Reply.Text == "NOSCRIPT" {
				missing[e.Actor] = true
			} else if c.Name == "eval" || c.Name == "script" {
				delete(missing, e.Actor)
			}
		}
	}
	return len(missing) > 0
}

// unlockHasError reports whether Unlock has returned an error, or Redis has, which Unlock may ignore.
func unlockHasError(f findings.Finding) bool {
	return f.Run != nil && slices.ContainsFunc(f.Run.Trace, func(e trace.Event) bool {
		return e.Kind == trace.Failed && e.Call == "Unlock" || hasErrorReply(e)
	})
}

// hasErrorReply ignores NOSCRIPT, which only asks the client for the text of a script.
func hasErrorReply(e trace.Event) bool {
	return e.Command.Reply.Error && e.Command.Reply.Text != "NOSCRIPT"
}

// unlockWithEndedContext returns the Unlock that has left the key of a violation behind, because its context had ended.
func unlockWithEndedContext(f findings.Finding) (failed trace.Event, found bool) {
	owner := f.Conflict().Owner
	if f.Invariant != oracle.NoOrphan || owner == "" {
		return failed, false
	}
	for _, e := range f.Run.Trace {
		if e.Call == trace.UnlockWithEndedContext && e.Actor == owner && e.Owner == owner {
			return e, true
		}
	}
	return failed, false
}

// watchdogEndsWithWait reports whether the watchdog depends on the acquisition's context, and so keeps the lock after
// TryLock but not after Lock, whose context the races cancel.
func (c Conclusion) watchdogEndsWithWait() bool {
	afterWait, _ := c.Race("work-after-wait")
	_, kept := c.longWork()
	return c.BoundToContext && kept && afterWait.Verdict == verdict.Broken && afterWait.Invariant == oracle.Exclusion
}

// losesLeaseUndisturbed reports whether a holder keeps working after its lease has expired, although neither a fault
// nor a pause kept it from renewing.
func losesLeaseUndisturbed(f findings.Finding) bool {
	keepsWorking := f.Invariant == oracle.Exclusion || f.Invariant == oracle.Told
	return keepsWorking && f.HasEvent(trace.LeaseEnded) && findings.Undisturbed(f.Run.Trace)
}

// waitsIn reports whether a race or an exploration calls Lock.
func (c Conclusion) waitsIn(f findings.Finding) bool {
	race, _ := races.Find(f.Race)
	exploresLock := f.Bounds != nil && slices.Contains(c.Methods, "Lock")
	return race.Waits || exploresLock
}

// solutionOfBlocking blames the watchdog for a key that lasts too long, unless the acquisition is already wrong.
func (c Conclusion) solutionOfBlocking() string {
	byCrash := func(f findings.Finding) bool { return f.Race == racespec.CrashBeforeExpire && c.IsViolation(f) }
	if c.Renews == nil || slices.ContainsFunc(slices.Concat(c.Races, c.ServerRaces), byCrash) {
		return "1"
	}
	return "5"
}

// The names of rules on which a decision depends.
const (
	ruleNoConnection = "no connection" // the only rule in which a wrong success meets no other holder
	RuleRefusal      = "false while another process holds it"
)

// These are for violations that no race is about.
var (
	solutionByRule = map[string]string{
		RuleRefusal:         "2", // the races test all of it but an Unlock by the refused process
		"wait: a free lock": "4", "wait: woken by the release": "4",
	}
	solutionByPromise = map[oracle.Invariant]string{
		oracle.OwnerOnly: "3", oracle.NoOrphan: "4", oracle.BoundedWait: "4", oracle.Honest: "4",
		oracle.Exclusion: "5", oracle.Told: "5", oracle.Fenced: "fenced",
	}
)
