package userlock

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// These are replacements for timerLock.
var (
	correctTimer = slices.Concat(renewalsFromSend, advisedMargin)
	ignoresZero  = []string{"case renewed:", "case renewed || err == nil:"}
	alwaysOne    = []string{
		`ifOwner + "return redis.call('PEXPIRE', KEYS[1], ARGV[2])"`,
		`"if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('PEXPIRE', KEYS[1], ARGV[2]) end return 1"`,
	}
	stopsSilently = []string{"cancel() // the key is gone, or has another token", "return"}
	waitsForTimer = []string{"cancel() // the key is gone, or has another token", ""}
	constantLease = []string{"token, sent :=", "ttl = 30 * time.Second; token, sent :="}
)

func TestWatchdogThatMissesALostKey(t *testing.T) {
	testlevel.Long(t)
	for name, test := range map[string]struct {
		bug           []string
		reply, advice string
	}{
		"checks only the error":      {ignoresZero, "0", "must check that reply as well as the error"},
		"a script that returns 1":    {alwaysOne, "1", "return 1 in that case and 0 otherwise"},
		"stops without telling":      {stopsSilently, "0", "Stopping the watchdog is not enough"},
		"ignores 0, and the TTL too": {slices.Concat(ignoresZero, constantLease), "0", "must check that reply"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := conclude(t, timerLock(t, slices.Concat(correctTimer, test.bug)...))
			require.Equal(t, []oracle.Invariant{oracle.Told}, c.Broken)
			shown := c.Violations[0]
			require.Equal(t, races.KeyLost.Name, shown.Race)
			require.Equal(t, conclusion.TwoHolders, conclusion.ConsequenceOf(shown))
			require.Regexp(t, `(?s)\* Redis loses the key.* -> `+test.reply+` .*A sent .* at lock.go:57`, shown.Story)
			require.Contains(t, adviceOf(c), test.advice)
			require.NotContains(t, adviceOf(c), doNotWait, "the lock has a timer already")
		})
	}
}

func TestLostKeyDoesNotHideALateTimer(t *testing.T) {
	testlevel.Long(t)
	c := conclude(t, timerLock(t, slices.Concat(advisedMargin, ignoresZero)...))
	require.Equal(t, races.SlowRenewal.Name, c.Violations[0].Race)
	require.Contains(t, adviceOf(c), blamesTheReply)
	require.Contains(t, adviceOf(c), "In the race key-lost")
}

func TestWatchdogThatNoticesALostKey(t *testing.T) {
	testlevel.Long(t)
	for name, design := range map[string][]string{
		"tells at once": nil, "waits for its timer": waitsForTimer, "a constant lease": constantLease,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := conclude(t, timerLock(t, slices.Concat(correctTimer, design)...))
			require.Equal(t, verdict.Holds, c.Verdict, "%s%v", c.Reason, c.Broken)
			found, _ := c.Race(races.KeyLost.Name)
			require.Equal(t, verdict.Holds, found.Verdict)
			require.NotContains(t, adviceOf(c), races.KeyLost.Name)
			require.Contains(t, strings.Join(c.Assumptions, " "), "If the key is lost anyway, there can be two holders")
		})
	}
}
