package userlock

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

const (
	countFromTheSend = "Count from just before you sent the acquisition or the last successful renewal"
	doNotWait        = "a separate timer that doesn't wait for the renewal, or for a mutex that the renewal holds"
	blamesTheReply   = "A timer that starts at the reply is too late"
	resetsTimer      = "Reset the timer only if the renewal's reply says that the key still had your token"
	slowReplies      = "each request and each reply takes"
)

// timerLock returns the lock in testdata/timer after these replacements, which are pairs of an old and a new text.
func timerLock(t *testing.T, replacements ...string) Lock {
	source, err := os.ReadFile("testdata/timer/lock.go")
	require.NoError(t, err)
	for i := 0; i < len(replacements); i += 2 {
		require.Contains(t, string(source), replacements[i])
	}
	edited, folder := strings.NewReplacer(replacements...).Replace(string(source)), t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "lock.go"), []byte(edited), 0o600))
	return Lock{Folder: folder, Bounds: DefaultBounds(), Length: DefaultLength()}
}

// These are replacements for timerLock.
var (
	renewalsFromSend = []string{"Reset(valid)", "Reset(valid - time.Since(sent))"}
	advisedMargin    = []string{"valid := ttl", "valid := ttl * 90 / 100"}
	firstFromReply   = []string{"AfterFunc(valid-time.Since(sent),", "AfterFunc(valid,"}
	keepsTrying      = []string{"cancel() // the renewal has failed", ""}
	renewsAtHalf     = []string{"NewTicker(ttl/3)", "NewTicker(ttl/2)"}
	timerTakesMutex  = []string{ // a channel, because the simulation can't wait for a sync.Mutex
		"expiry, ticker :=", "mutex := make(chan bool, 1); expiry, ticker :=",
		", cancel), time", ", func() { mutex <- true; cancel(); <-mutex }), time",
		"sent = time.Now()", "sent = time.Now(); mutex <- true",
		"switch {", "<-mutex; switch {",
	}
)

func TestFollowingTheAdviceAboutATimer(t *testing.T) {
	testlevel.Long(t)
	hangs, slow, first := races.RenewalHangs.Name, races.SlowRenewal.Name, races.SlowAcquisition.Name
	for name, test := range map[string]struct {
		design, bug []string // the advice removes the bug and keeps the design
		race        string   // that the advice names
		explored    bool     // the result shows the explorer's run instead
	}{
		"stops at an error":    {race: slow},
		"keeps trying":         {design: keepsTrying, race: slow, explored: true},
		"renews at half":       {design: renewsAtHalf, bug: advisedMargin, race: slow},
		"a late first timer":   {bug: slices.Concat(renewalsFromSend, advisedMargin, firstFromReply), race: first},
		"a timer with a mutex": {bug: slices.Concat(renewalsFromSend, advisedMargin, timerTakesMutex), race: hangs},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := conclude(t, timerLock(t, slices.Concat(test.design, test.bug)...))
			require.Contains(t, c.Broken, oracle.Told)
			shown := c.Violations[slices.Index(c.Broken, oracle.Told)]
			require.Equal(t, test.explored, shown.Race != test.race, shown.Story)
			advice := adviceOf(c)
			require.Contains(t, advice, resetsTimer)
			for _, part := range []string{"In the race " + test.race, doNotWait, countFromTheSend, "after 90 percent of the lease"} {
				require.Equal(t, 1, strings.Count(advice, part), advice)
			}
			require.Equal(t, test.race != hangs, strings.Contains(advice, blamesTheReply), advice)

			c = conclude(t, timerLock(t, slices.Concat(test.design, renewalsFromSend, advisedMargin)...))
			require.Equal(t, verdict.Holds, c.Verdict, "%s%v", c.Reason, c.Broken)
			require.NotContains(t, adviceOf(c), countFromTheSend)
		})
	}
}

func TestRefusingASlowAcquisitionKeepsTheVerdict(t *testing.T) {
	testlevel.Long(t)
	refuses := []string{"l.token = token", `if time.Since(sent) > ttl/4 {
		return false, errors.Join(errors.New("too slow"), l.client.Eval(ctx, release, []string{l.key}, token).Err())
	}
	l.token = token`}
	c := conclude(t, timerLock(t, slices.Concat(renewalsFromSend, advisedMargin, refuses)...))
	require.Equal(t, verdict.Holds, c.Verdict, "%s%v", c.Reason, c.Broken)
	require.Contains(t, c.NotTested, "Not run (slow-acquisition): the lock or its client gives up on a slow acquisition.")
}

func TestNoAdviceAboutATimerIfPromisesOmitsTold(t *testing.T) {
	testlevel.Long(t)
	lock := timerLock(t)
	lock.Race = races.SlowRenewal.Name
	c := conclude(t, lock)
	require.Contains(t, adviceOf(c), countFromTheSend)
	c.Promises, c.Selected = only(oracle.OwnerOnly), true
	require.NotContains(t, strings.Join(c.GuidanceInMarkdown(), " "), countFromTheSend)
}

// make replay prints only the story.
func TestReplayMentionsTheSlowReplies(t *testing.T) {
	testlevel.Long(t)
	for _, race := range []string{races.SlowRenewal.Name, races.SlowAcquisition.Name} {
		for want, replacements := range map[verdict.Verdict][]string{
			verdict.Broken:     firstFromReply,
			verdict.Holds:      renewalsFromSend,
			verdict.NotOffered: {"token, sent :=", "ttl = 10 * time.Second; token, sent :="},
		} {
			lock := timerLock(t, replacements...)
			lock.Race = race
			found := conclude(t, lock).Last()
			require.Equal(t, want, found.Verdict, found.Story)
			story := strings.Join(strings.Fields(found.Story), " ")
			require.Equal(t, found.HasVerdict(), strings.Contains(story, slowReplies), found.Story)
			for line := range strings.SplitSeq(strings.TrimSuffix(found.Story, found.Run.String()), "\n") {
				require.LessOrEqual(t, len(line), 68, "TestLock's subtests have no more room: %s", line)
			}
		}
	}
}

func TestAdviceFixesAConstantRenewalInterval(t *testing.T) {
	testlevel.Long(t)
	source, err := os.ReadFile("testdata/every_3s/lock.go")
	require.NoError(t, err)
	concludeAfter := func(replacements ...string) conclusion.Conclusion {
		lock := Lock{Folder: "simulations/internal/judge/userlock/testdata/every_3s", Bounds: DefaultBounds(), Length: DefaultLength(), Offline: true}
		lock.Files = findings.Files{"lock.go": []byte(strings.NewReplacer(replacements...).Replace(string(source)))}
		return conclude(t, lock)
	}

	original := concludeAfter()
	require.Equal(t, verdict.Broken, original.Verdict, original.Reason)
	require.Contains(t, adviceOf(original), "renew it every third of the TTL")

	fixed := concludeAfter("3 * time.Second", "ttl / 3")
	require.Equal(t, verdict.Holds, fixed.Verdict, fixed.Reason)
	short, _ := fixed.Race("short-ttl")
	require.Equal(t, verdict.Holds, short.Verdict)
	require.NotContains(t, strings.Join(fixed.NotTested, " "), "Shorter leases")

	withMinimum := concludeAfter("ttl < time.Millisecond", "ttl < time.Second") // still loses a lease of two seconds
	require.Equal(t, verdict.Holds, withMinimum.Verdict, withMinimum.Reason)
	require.Contains(t, strings.Join(withMinimum.NotTested, " "), "shorter than the judge's TTL of 10s")
}
