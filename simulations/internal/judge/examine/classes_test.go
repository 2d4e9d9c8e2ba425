package examine

import (
	"slices"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/golden"
	"redislocklab/simulations/internal/support/testlevel"
)

const noExpiry = -1

// sessionFor returns a session in this process, for a lock of flawedSubject.
func sessionFor(t *testing.T, words string, promises ...oracle.Invariant) *session {
	s := &session{t: t, subject: flawedSubject(strings.Split(words, "; ")...)}
	s.Folder, s.Offline, s.Bounds = "mine", true, explorer.Bounds{Expiries: noExpiry, Check: promises}
	s.useKind()
	return s
}

func (s *session) conclude(j findings.Judged) conclusion.Conclusion {
	return conclusion.Of(j, s.Name(), s.Argument(), s.Bounds.Check != nil)
}

// concludeWithoutRules leaves out the rules, because a broken one fails the test.
func concludeWithoutRules(s *session) conclusion.Conclusion {
	s.judge(slices.DeleteFunc(s.allSteps(), func(step step) bool { return step.RuleName != "" }), false)
	return s.conclude(s.results.Judged)
}

// classes has a lock for each class of bugs, with the race that must find it.
var classes = []struct {
	lock, race  string
	promise     oracle.Invariant
	consequence conclusion.Consequence
	solution    string
	realTime    bool // also test the race on a real server
}{
	{"looks, then sets", "simultaneous", oracle.OwnerOnly, conclusion.TwoHolders, "3", false},
	{"plain delete", "misdelete", oracle.OwnerOnly, conclusion.TwoHolders, "2", false},
	{"token of the process", "one-process", oracle.OwnerOnly, conclusion.TwoHolders, "2", false},
	{"token of the process; one client", "one-process", oracle.OwnerOnly, conclusion.TwoHolders, "2", false},
	{"token of the process; sleeps", "one-process", oracle.OwnerOnly, conclusion.TwoHolders, "2", false},
	{"token of the process; watchdog", "one-process", oracle.OwnerOnly, conclusion.TwoHolders, "2", false},
	{"hangs in a second use", "second-use", oracle.Sound, conclusion.Failure, "", false},
	{"hangs with a short TTL", "short-ttl", oracle.Sound, conclusion.Failure, "", false},
	{"takes 0 for success", "last-moment", oracle.Exclusion, conclusion.Unprotected, "", false},
	{"truncates", "short-ttl", oracle.NoOrphan, conclusion.Blocked, "1", true},
	{"sends a fraction", "short-ttl", oracle.NoOrphan, conclusion.Blocked, "1", true},
	{"refuses a short TTL too late", "short-ttl", oracle.NoOrphan, conclusion.Blocked, "1", true},
	{"watchdog; gives up", "long-work", oracle.Exclusion, conclusion.TwoHolders, "5", false},
	{"watchdog; too rarely", "long-work", oracle.Exclusion, conclusion.TwoHolders, "5", true},
	{"watchdog; releases", "long-work", oracle.Exclusion, conclusion.TwoHolders, "5", true},
	{"watchdog; renews only once", "second-use", oracle.Exclusion, conclusion.TwoHolders, "5", true},
	{"watchdog; plain expire", "renewal-pause", oracle.OwnerOnly, conclusion.TwoHolders, "5", true},
	{"watchdog; looks, then renews", "renewal-pause", oracle.OwnerOnly, conclusion.TwoHolders, "5", true},
	{"watchdog; drops the TTL", "renewal-crash", oracle.NoOrphan, conclusion.Blocked, "5", true},
	{"watchdog; wrong unit", "renewal-crash", oracle.NoOrphan, conclusion.Blocked, "5", true},
	{"watchdog; revives", "after-unlock", oracle.NoOrphan, conclusion.Blocked, "5", true},
	{"waits; watchdog; no watchdog after a wait", "work-after-wait", oracle.Exclusion, conclusion.TwoHolders, "5", true},
	{"waits; watchdog after a wait; gives up", "long-work", oracle.Exclusion, conclusion.TwoHolders, "5", false},
	{"waits; succeeds at the limit", "wait-limit", oracle.Exclusion, conclusion.TwoHolders, "4", true},
	{"waits; never tries again", "no-wake-up", oracle.BoundedWait, conclusion.Blocked, "4", false},
	{"waits; ten tries", "no-wake-up", oracle.BoundedWait, conclusion.GivesUp, "4", false},
	{"waits; polls fast; leaves a late key", "wait-budget", oracle.NoOrphan, conclusion.Delay, "4", false},
}

// meanings has some words of the advice for each consequence.
var meanings = map[conclusion.Consequence]string{
	conclusion.TwoHolders: "two processes can hold it", conclusion.Unprotected: "can fail to protect", conclusion.Failure: "fails in ordinary use",
	conclusion.Blocked: "can stay blocked", conclusion.GivesUp: "can fail before its timeout", conclusion.Delay: "only delay a process",
}

// quickClasses has one lock for each consequence.
var quickClasses = []string{"plain delete", "hangs in a second use", "truncates", "waits; polls fast; leaves a late key"}

func TestClassesOfBugs(t *testing.T) {
	for _, class := range classes {
		t.Run(class.lock, func(t *testing.T) {
			if !slices.Contains(quickClasses, class.lock) {
				testlevel.Long(t)
			}
			c := concludeWithoutRules(sessionFor(t, class.lock))
			require.Equal(t, verdict.Broken, c.Verdict, c.Reason)
			found, _ := c.Race(class.race)
			require.True(t, c.IsViolation(found), "%s: %s", class.race, found.Verdict)
			require.Equal(t, class.promise, found.Invariant, found.Run)
			worst := c.Violations[0]
			require.Equal(t, class.consequence, conclusion.ConsequenceOf(worst), worst.Run)
			require.Equal(t, class.solution, c.Solution(worst), worst.Run)
			if class.race == races.ShortTTL.Name {
				require.Contains(t, c.Guidance[0], "unsafe with a short TTL")
			} else if c.Reason == "" {
				require.Contains(t, c.Guidance[0], meanings[class.consequence])
			}
			requireModest(t, c)

			for _, violation := range c.Violations { // its command repeats it
				again := sessionFor(t, class.lock, violation.Invariant)
				again.Race = violation.Race
				if again.Race == "" {
					again.Schedule = violation.Replay()
				}
				require.Equal(t, violation.Sentence(), concludeWithoutRules(again).Last().Sentence())
			}
		})
	}
}

// requireModest checks that no sentence calls a lock safe.
func requireModest(t *testing.T, c conclusion.Conclusion) {
	for _, sentence := range slices.Concat(c.Tested, c.NotTested, c.Assumptions, c.Guidance) {
		require.NotRegexp(t, `\bsafe`, sentence)
	}
}

func TestCorrectTwins(t *testing.T) {
	testlevel.Long(t)
	text := ""
	for _, lock := range []string{
		"", "one client", "watchdog", "sleeps", "watchdog; sleeps", "watchdog; one client",
		"whole seconds only", "at most 15s", "single use", "other methods",
	} {
		c := concludeWithoutRules(sessionFor(t, lock))
		require.Equal(t, verdict.Holds, c.Verdict, "%s: %s %v", lock, c.Reason, c.Violations)
		requireModest(t, c)
		text += "# " + lock + "\n" + strings.Join(slices.Concat(c.Tested, c.NotTested, c.Guidance), "\n") + "\n\n"
	}
	golden.Require(t, "correct-twins", text)
}

// These locks poll, and a lost reply delays them. Nothing else is wrong.
func TestCorrectTwinsThatWait(t *testing.T) {
	testlevel.Long(t)
	for _, lock := range []string{"waits", "waits; watchdog", "waits; watchdog after a wait", "waits; loads its script"} {
		c := concludeWithoutRules(sessionFor(t, lock))
		require.Equal(t, verdict.Holds, c.Verdict, "%s: %s %v", lock, c.Reason, c.Violations)
		lost, _ := c.Race("lost-reply")
		require.True(t, c.ExcusesLostReply(lost), "%s\n%s", lock, lost.Run)
		for _, f := range c.Races {
			if race, _ := races.Find(f.Race); race.Further() && f.Verdict != verdict.NotOffered {
				require.Equal(t, verdict.Holds, f.Verdict, "%s: %s\n%s", lock, f.Race, f.Run)
			}
		}
	}
}

func TestAssumptionsAboutTheWatchdog(t *testing.T) {
	testlevel.Long(t)
	const useLock, keepContext = "use Lock for long work", "context passed to TryLock"
	for lock, assumed := range map[string][]string{
		"":                             nil,
		"watchdog":                     nil,
		"watchdog; keeps the context":  {keepContext},
		"waits; watchdog after a wait": {useLock},

		"watchdog; retries with the stored context": {keepContext},
	} {
		c := concludeWithoutRules(sessionFor(t, lock))
		for _, words := range []string{useLock, keepContext} {
			require.Equal(t, slices.Contains(assumed, words), strings.Contains(strings.Join(c.Assumptions, " "), words), "%s: %s", lock, words)
		}
		requireModest(t, c)
	}
}

func TestWorkThatEndsWithALossIsNotLongWork(t *testing.T) {
	c := concludeWithoutRules(sessionFor(t, "watchdog; tells"))
	found, _ := c.Race("long-work")
	require.Equal(t, verdict.Holds, found.Verdict, found.Run)
	require.NotContains(t, strings.Join(c.Tested, " "), "The watchdog")
	c.Verdict = verdict.Holds
	require.Contains(t, strings.Join(c.GuidanceInMarkdown(), " "), "within its lease")
}

func TestSkippedRaceIsListedOnlyIfTheLockHasItsFeatures(t *testing.T) {
	testlevel.Long(t)
	for lock, listed := range map[string]bool{"3s; watchdog; tells": true, "3s; watchdog": false, "3s; tells": false} {
		c := concludeWithoutRules(sessionFor(t, lock))
		require.Equal(t, listed, strings.Contains(strings.Join(c.NotTested, " "), "renewal-hangs"), lock)
	}
}

func TestPromisesLimitTheVerdict(t *testing.T) {
	c := concludeWithoutRules(sessionFor(t, "watchdog; releases", oracle.OwnerOnly))
	require.Equal(t, verdict.Holds, c.Verdict, "%s %v", c.Reason, c.Broken)
	require.Contains(t, c.NotTested[0], string(oracle.OwnerOnly))
	require.Empty(t, c.Guidance)
}

// A lease that is far too long makes the races about its end useless.
func TestRaceThatTestsNothingDoesNotHold(t *testing.T) {
	text := ""
	for _, lock := range []string{"watchdog; wrong unit", "watchdog; too rarely"} {
		c := concludeWithoutRules(sessionFor(t, lock, oracle.OwnerOnly))
		require.Equal(t, verdict.NotJudged, c.Verdict, lock)
		text += "# " + lock + "\n" + c.Reason + "\n\n"
	}
	golden.Require(t, "useless-races", text)
}

func TestClassesInRealTime(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t)
	play := func(t *testing.T, lock, name string) findings.Finding {
		s := sessionFor(t, lock)
		s.examine()
		race, err := races.Find(name)
		require.NoError(t, err)
		step := s.serverStep(realredis.Redis{Connect: func() redis.UniversalClient { return server.Client() }}, race, OnServer)
		found := step.run(step.Finding)
		if found.Reason == realredis.ErrSlow.Error() {
			t.Skip(found.Reason)
		}
		return found
	}
	twins := map[string]bool{}
	for _, class := range classes {
		if !class.realTime {
			continue
		}
		t.Run(class.lock, func(t *testing.T) {
			t.Parallel()
			found := play(t, class.lock, class.race)
			require.Equal(t, class.promise, found.Invariant, "%s %s\n%s", found.Verdict, found.Reason, found.Run)
		})
		if !twins[class.race] {
			twins[class.race] = true
			t.Run("correct in "+class.race, func(t *testing.T) {
				t.Parallel()
				found := play(t, "waits; watchdog", class.race)
				require.Equal(t, verdict.Holds, found.Verdict, found.Run)
			})
		}
	}
}

func only(promise oracle.Invariant) []oracle.Invariant { return []oracle.Invariant{promise} }
