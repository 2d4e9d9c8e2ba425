package examine

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// resultOf returns the result of one race, or of one schedule with a fault.
func resultOf(t *testing.T, lock, race, schedule string, promises ...oracle.Invariant) findings.Finding {
	s := sessionFor(t, lock, promises...)
	s.Race, s.Schedule, s.Bounds.Expiries, s.Bounds.Faults = race, schedule, 1, 1
	return concludeWithoutRules(s).Last()
}

// A is paused during TryLock until B holds the lock.
func TestHolderWhoseContextHasEndedWasTold(t *testing.T) {
	for lock, overlaps := range map[string]bool{"tells": true, "tells; ends with its lease": false} {
		found := resultOf(t, lock, "", "AstBA", oracle.Exclusion)
		require.NotNil(t, found.Run, found.Message)
		require.Equal(t, overlaps, found.Verdict == verdict.Broken, found.Run)
		require.Equal(t, !overlaps, found.HasEvent(trace.Told), found.Run)
	}

	// The process still calls Unlock, because its key may outlast the Context.
	s := sessionFor(t, "tells; ends at once", oracle.NoOrphan)
	s.Bounds.Actors = 1
	found := s.explore(explorationOf(s.Bounds))
	require.Equal(t, verdict.Holds, found.Verdict, found.Run)
}

func TestAdviceAboutTheContextOfUnlock(t *testing.T) {
	for lock, advice := range map[string]string{"releases with the context": "WithoutCancel", "checks the context": "instead of returning early"} {
		s := sessionFor(t, "waits; "+lock, oracle.NoOrphan)
		s.Bounds.Actors = 1
		require.Contains(t, conclusion.Remark(s.explore(explorationOf(s.Bounds))), advice)
	}

	// After two lost replies, this lock refuses Unlock because it knows of no acquisition.
	s := sessionFor(t, "waits", oracle.NoOrphan)
	s.Bounds.Actors, s.Bounds.Faults = 1, 2
	s.Schedule = "ArAr"
	found := concludeWithoutRules(s).Last()
	require.Equal(t, oracle.NoOrphan, found.Invariant, found.Run)
	require.Empty(t, conclusion.Remark(found), found.Run)
}

func TestTwoHoldersNeedsARunWithTwo(t *testing.T) {
	for _, test := range []struct {
		lock, race string
		want       conclusion.Consequence
	}{
		{"plain delete", "misdelete", conclusion.TwoHolders},
		{"always sets the TTL", "misdelete", conclusion.Unprotected},
		{"tells", "partition", conclusion.Unprotected},
		{"token of the process", "one-process", conclusion.TwoHolders},
	} {
		found := resultOf(t, test.lock, test.race, "")
		require.Equal(t, verdict.Broken, found.Verdict, test.lock)
		require.Equal(t, test.want, conclusion.ConsequenceOf(found), found.Run)
	}
	sequence := resultOf(t, "token of the process", "one-process", "").Run.Trace
	require.Equal(t, trace.Overlap, sequence[len(sequence)-1].Conflict.Kind, "it goes on until the second holder enters")
}

func TestExplorationIsSkippedOnlyForAnUnsafeLock(t *testing.T) {
	testlevel.Long(t)
	for lock, worst := range map[string]conclusion.Consequence{"plain delete": conclusion.TwoHolders, "always sets the TTL": conclusion.Unprotected, "truncates": "", "": ""} {
		s := sessionFor(t, lock)
		s.StopsEarly = true
		c := concludeWithoutRules(s)
		skipped := worst != ""
		require.Equal(t, skipped, c.Explorations[0].Cause == cause.KnownUnsafe, lock)
		require.Equal(t, skipped, strings.Contains(strings.Join(c.NotTested, " "), "SHOW=all"), lock)
		if skipped {
			require.Equal(t, worst, conclusion.ConsequenceOf(c.Violations[0]), lock)
			require.Empty(t, c.Kept)
		}
	}
}

func TestProgramIsToldThatItIsReentrant(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	for behaviour, reentrant := range map[string]bool{"correct": true, "refuses its holder": false, "blocks its holder": false} {
		s := programSession(t, CommandFor(t, behaviour))
		p := startProgram(s)
		t.Cleanup(p.processes.Close)
		p.withRedis(p.findReentry)
		require.Equal(t, reentrant, s.results.Reentrant, behaviour)
		require.Empty(t, p.runTrial(trial{method: "TryLock", ttl: firstTTL}).problem, "%s: the next trial", behaviour)
	}
}

func TestUnlockThatDoesNotRelease(t *testing.T) {
	for lock, isForJobs := range map[string]bool{"keeps the key": true, "wrong script": false, "wrong script; ignores the error": false} {
		c := concludeWithoutRules(sessionFor(t, lock))
		require.Equal(t, cause.DoesNotRelease, c.Violations[0].Cause, lock)
		require.Equal(t, isForJobs, strings.Contains(c.Guidance[0], "make job"), lock)
		require.Equal(t, isForJobs, conclusion.Remark(c.Violations[0]) != "", "%s: an error reply explains itself", lock)

		run := c.Violations[0].Run
		for i, e := range run.Trace {
			if e.Kind == trace.Carried {
				run.Trace[i].Source = "lock.go:1"
			}
		}
		require.NotContains(t, run.String(), "B sent", lock)
		require.Equal(t, !isForJobs, strings.Contains(run.String(), "A sent"), run)
	}
}

func TestAdviceAboutALateRequest(t *testing.T) {
	const lateRelease = "Seq:a1.try,wait,a1.unlock-late,a1.try"
	for _, test := range []struct{ lock, sequence, advice string }{
		{"token of the process", lateRelease, "new owner token"},
		{"plain delete", lateRelease, "^$"},
		{"looks, then deletes", "Seq:a1.try,a1.unlock-late,wait", "^$"},
		{"watchdog; renewal sets the key", "Seq:a1.try,renewal-late,a1.unlock", "created the key"},
	} {
		found := resultOf(t, test.lock, "", test.sequence)
		require.True(t, found.HasEvent(trace.ArrivedLate), "%s: %s", test.lock, found.Reason)
		require.Regexp(t, test.advice, conclusion.Remark(found), found.Run)
	}
}

func TestLateReleaseHasItsOwnGuidance(t *testing.T) {
	late := resultOf(t, "token of the process", "", "Seq:a1.try,wait,a1.unlock-late,a1.try")
	c := conclusion.Conclusion{Verdict: verdict.Broken, Violations: []findings.Finding{late}}
	require.Equal(t, conclusion.TwoHolders, conclusion.ConsequenceOf(late))
	require.Empty(t, c.Solution(late))
	text := strings.Join(c.GuidanceInMarkdown(), " ")
	require.Regexp(t, "delayed in the network.*same lock object", text)
	require.Equal(t, 1, strings.Count(conclusion.Remark(late)+text, "new owner token"), "the remedy appears once")
	require.NotRegexp(t, "Do not use|make stage|other violations", text)

	c.Violations = append(c.Violations, resultOf(t, "waits", "lost-reply", ""))
	require.Contains(t, strings.Join(c.GuidanceInMarkdown(), " "), "other violations")
}

func TestLateUnlockNamesTheRemedyForEachRelease(t *testing.T) {
	for lock, stage := range map[string]string{"plain delete": "3", "looks, then deletes": "3", "token of the process": ""} {
		found := resultOf(t, lock, "late-unlock", "")
		require.Equal(t, verdict.Broken, found.Verdict, lock)
		require.Equal(t, stage, conclusion.Conclusion{}.Solution(found), lock)
		require.Equal(t, stage == "", strings.Contains(conclusion.Remark(found), "new owner token"), lock)
	}
}

func TestLateUnlockHidesNoCommonerBug(t *testing.T) {
	late, common := resultOf(t, "token of the process", "late-unlock", ""), resultOf(t, "watchdog; gives up", "long-work", "")
	judged := findings.Judged{Promises: only(oracle.Exclusion), Findings: []findings.Finding{late, common}}
	require.Equal(t, "long-work", conclusion.Of(judged, "mine", "mine", false).Violations[0].Race)
}

func TestLockThatNeverReloadsItsScriptFails(t *testing.T) {
	found := resultOf(t, "loads its script once", "", "Seq:a1.try,a1.unlock,noscript,a1.try")
	require.Equal(t, verdict.Broken, found.Verdict, found.Run)
	require.Equal(t, conclusion.Failure, conclusion.ConsequenceOf(found))
	require.Empty(t, conclusion.Conclusion{}.Solution(found))
	require.Contains(t, conclusion.Conclusion{Verdict: verdict.Broken, Violations: []findings.Finding{found}}.GuidanceInMarkdown()[0], "restarts")

	for i, e := range found.Run.Trace {
		found.Run.Trace[i].Command = trace.Command{Name: "exec", Transaction: []trace.Command{e.Command}}
	}
	require.Equal(t, conclusion.Failure, conclusion.ConsequenceOf(found), "the same commands in transactions")

	reloads := resultOf(t, "loads its script", "", "Seq:a1.try,a1.unlock,noscript,a1.try")
	require.Equal(t, verdict.Holds, reloads.Verdict, reloads.Run)
	require.Empty(t, conclusion.Remark(reloads), reloads.Run)
}

func TestAdviceAboutAnErrorReply(t *testing.T) {
	for _, sequence := range []string{"Seq:a1.try-readonly", "Seq:a1.try-oom"} {
		require.Contains(t, conclusion.Remark(resultOf(t, "accepts errors", "", sequence)), "replied with an error")
		require.Empty(t, conclusion.Remark(resultOf(t, "", "", sequence)))
	}
}

func TestFalseLossIsADelayOnlyIfSomethingWentWrong(t *testing.T) {
	found := resultOf(t, "tells; ends at once", "", "A", oracle.Told)
	require.Equal(t, trace.FalseLoss, found.Conflict().Conflict.Kind, found.Run)
	require.Equal(t, conclusion.Failure, conclusion.ConsequenceOf(found))
	require.Contains(t, conclusion.Remark(found), "Context")

	plain := found.Run.Trace
	for _, kind := range []trace.Kind{trace.Stopped, trace.Lost, trace.ReplyLost, trace.CutOff} {
		found.Run.Trace = append(trace.Trace{{Kind: kind}}, plain...)
		require.Equal(t, conclusion.Delay, conclusion.ConsequenceOf(found), kind)
	}
}

func TestAdviceNamesThePartOfTheLesson(t *testing.T) {
	for _, test := range []struct {
		lock, race, command string
	}{
		{"waits", "lost-reply", "make stage4 SHOW=more"},
		{"waits; polls fast", "wait-budget", "make stage4 SHOW=more"},
		{"waits; never tries again", "handoff", "make stage4"},
	} {
		c := conclusion.Conclusion{Verdict: verdict.Broken, Violations: []findings.Finding{resultOf(t, test.lock, test.race, "")}}
		require.Equal(t, verdict.Broken, c.Violations[0].Verdict, test.race)
		require.Contains(t, c.GuidanceInMarkdown()[1], "`"+test.command+"`", test.race)
	}
}
