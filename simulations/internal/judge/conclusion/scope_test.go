package conclusion

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/ui/commands"
)

func TestReentryIsShownWithEveryVerdict(t *testing.T) {
	for _, v := range []verdict.Verdict{verdict.Holds, verdict.Broken, verdict.NotJudged} {
		c := Conclusion{Verdict: v, Judged: findings.Judged{Findings: []findings.Finding{}, Reentrant: true}}
		c.Assumptions = c.assumptions()
		require.Equal(t, 1, strings.Count(fmt.Sprint(c.Scope()), "can acquire the lock again"), v)
	}
}

// The judge fails a whole script, so it cannot see what the script does with the error of one command.
func TestAPassNamesErrorsInsideAScriptAsNotTested(t *testing.T) {
	for _, v := range []verdict.Verdict{verdict.Holds, verdict.Broken} {
		notTested := strings.Join(Conclusion{Verdict: v}.notTested(), " ")
		require.Equal(t, v == verdict.Holds, strings.Contains(notTested, "inside a script"), v)
	}
}

// "None of them leads to two holders" needs the same limits as a pass.
func TestDelayNamesSharedObjectsAsNotTested(t *testing.T) {
	c := Conclusion{Verdict: verdict.Broken, Violations: []findings.Finding{unreleased()}}
	require.Equal(t, Delay, ConsequenceOf(c.Violations[0]))
	require.Contains(t, strings.Join(c.notTested(), " "), "sharing one lock object")
}

func TestAPassNamesTheContextsThatItDidNotCancel(t *testing.T) {
	plain, waits := []string{"TryLock", "Unlock"}, []string{"TryLock", "Unlock", "Lock"}
	for name, lock := range map[string]struct {
		argument    string
		methods     []string
		exploration verdict.Verdict
		triesUnlock bool
	}{
		"without Lock":              {"mine", plain, verdict.Holds, false},
		"with only Context":         {"mine", append(plain, "Context"), verdict.Holds, false},
		"with Lock":                 {"mine", waits, verdict.Holds, true},
		"with Lock, on a server":    {"mine", waits, verdict.NotJudged, false},
		"a program that has a wait": {commands.Program("./mine"), waits, verdict.Holds, false},
	} {
		c := Conclusion{Verdict: verdict.Holds, Argument: lock.argument, Judged: findings.Judged{Methods: lock.methods}}
		c.Explorations = []findings.Finding{{Bounds: &explorer.Bounds{}, Verdict: lock.exploration}}
		notTested := strings.Join(c.notTested(), " ")
		require.Contains(t, notTested, "during TryLock", name)
		require.Equal(t, lock.triesUnlock, !strings.Contains(notTested, "before Unlock"), name)
	}
}

// Stage 4 shows how a wait cleans up, which is never the cause if the lock can't wait.
func TestUnreleasedKeyNamesALessonOnlyIfTheLockCanWait(t *testing.T) {
	for excuse, stage := range map[oracle.OrphanExcuse]string{
		oracle.NoExcuse: "4", oracle.AfterLostReply: "4", oracle.AfterFailedTryLock: "",
	} {
		c := Conclusion{Judged: findings.Judged{OrphanExcuse: excuse}}
		require.Equal(t, stage, c.lackedStage(unreleased()))
	}
}

// unreleased is an exploration in which a process finishes without releasing its lock.
func unreleased() findings.Finding {
	last := trace.Event{Actor: "A", Owner: "A", Ends: time.Second, Conflict: trace.Conflict{Kind: trace.NotReleased}}
	return findings.Finding{
		Verdict: verdict.Broken, Invariant: oracle.NoOrphan, Bounds: &explorer.Bounds{},
		Run: &verdict.Report{Trace: trace.Trace{last}},
	}
}

func TestUntestedInterleavingsAreNamed(t *testing.T) {
	for v, which := range map[verdict.Verdict]string{verdict.Stopped: "reached its limit", verdict.NotJudged: "other than those of the races"} {
		c := Conclusion{Verdict: verdict.Broken, Judged: findings.Judged{Findings: []findings.Finding{{Bounds: &explorer.Bounds{}, Verdict: v}}}}
		c.sortFindings()
		require.Contains(t, c.notTested()[0], which)
	}
}

func TestPassMentionsTheDeadlineOnlyIfBothRacesHeld(t *testing.T) {
	result := func(race string, v verdict.Verdict, onServer bool) findings.Finding {
		return findings.Finding{Race: race, Verdict: v, Invariant: oracle.Told, OnServer: onServer}
	}
	lost, taken := result("key-lost", verdict.Holds, false), result("key-taken", verdict.Holds, false)
	for name, test := range map[string]struct {
		races     []findings.Finding
		mentioned bool
	}{
		"both hold":              {[]findings.Finding{lost, taken}, true},
		"key-lost fails":         {[]findings.Finding{result("key-lost", verdict.Broken, false), taken}, false},
		"key-taken fails":        {[]findings.Finding{lost, result("key-taken", verdict.Broken, false)}, false},
		"key-taken is skipped":   {[]findings.Finding{lost, result("key-taken", verdict.NotOffered, false)}, false},
		"one fails in real time": {[]findings.Finding{lost, taken, result("key-lost", verdict.Broken, true)}, false},
	} {
		c := Of(findings.Judged{Promises: []oracle.Invariant{oracle.OwnerOnly}, Findings: test.races}, "mine", "mine", true)
		require.Equal(t, verdict.Holds, c.Verdict, name)
		require.Equal(t, test.mentioned, strings.Contains(strings.Join(c.Assumptions, " "), "is told within"), name)
	}
}
