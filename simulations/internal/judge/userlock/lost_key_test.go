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
	stopsSilently   = []string{"cancel() // the key is gone, or has another token", "return"}
	waitsForTimer   = []string{"cancel() // the key is gone, or has another token", ""}
	retakesKey      = []string{"case renewed:", "case renewed || err == nil && l.client.SetNX(held, l.key, token, ttl).Val():"}
	retakesAndTells = []string{"default:", "default: l.client.SetNX(held, l.key, token, ttl)"}
	asksExists      = []string{"case renewed:", "case renewed || err == nil && l.client.Exists(held, l.key).Val() == 1:"}
	repliesMinusOne = []string{
		`ifOwner + "return redis.call('PEXPIRE'`,
		`"if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 - redis.call('EXISTS', KEYS[1]) end return redis.call('PEXPIRE'`,
	}
	acceptsOnlyOne = []string{".Milliseconds()).Bool()", ".Milliseconds()).Int()", "case renewed:", "case renewed == 1:"}
	constantLease  = []string{"token, sent :=", "ttl = 30 * time.Second; token, sent :="}
)

func TestWatchdogThatMissesALostKey(t *testing.T) {
	testlevel.Long(t)
	const both = "races key-lost and key-taken"
	for name, test := range map[string]struct {
		bug           []string
		failed        string // the races that the advice names
		reply, advice string
	}{
		"checks only the error":      {ignoresZero, both, "0", "must check that reply as well as the error"},
		"a script that returns 1":    {alwaysOne, both, "1", "return 1 only if it matches"},
		"stops without telling":      {stopsSilently, both, "0", "Stopping the watchdog is not enough"},
		"ignores 0, and the TTL too": {slices.Concat(ignoresZero, constantLease), both, "0", "must check that reply"},
		"acquires the key again":     {retakesKey, "race key-lost", "OK", "acquires the key again must still tell its holder"},
		"asks EXISTS":                {asksExists, "race key-taken", "1", "A key that merely exists may be another process's"},
		"takes -1 for true":          {repliesMinusOne, "race key-taken", "-1", "any other reply, such as 0 or -1, as a loss"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := conclude(t, timerLock(t, slices.Concat(correctTimer, test.bug)...))
			require.Equal(t, []oracle.Invariant{oracle.Told}, c.Broken)
			shown := c.Violations[0]
			require.Equal(t, strings.Fields(test.failed)[1], shown.Race)
			require.Equal(t, conclusion.TwoHolders, conclusion.ConsequenceOf(shown))
			require.Regexp(t, `(?s)\* Redis loses the key.* -> `+test.reply+` .*A sent .* at lock.go:5[79]`, shown.Story)
			require.Regexp(t, "^lock.go:5[79]$", shown.Conflict().Source, "the page marks the last step's line")
			require.Contains(t, adviceOf(c), "In the "+test.failed+", Redis loses the key")
			require.Equal(t, 1, strings.Count(adviceOf(c), test.advice), adviceOf(c))
			require.Equal(t, 1, strings.Count(adviceOf(c), "holder through Context"), "the advice is for this form only")
			require.NotContains(t, adviceOf(c), doNotWait, "the lock has a timer already")
		})
	}
}

func TestLostKeyDoesNotHideALateTimer(t *testing.T) {
	testlevel.Long(t)
	c := conclude(t, timerLock(t, slices.Concat(advisedMargin, ignoresZero)...))
	require.Equal(t, races.SlowRenewal.Name, c.Violations[0].Race)
	require.Contains(t, adviceOf(c), blamesTheReply)
	require.Contains(t, adviceOf(c), "In the races key-lost and key-taken")
}

func TestWatchdogThatNoticesALostKey(t *testing.T) {
	testlevel.Long(t)
	for name, design := range map[string][]string{
		"tells at once": nil, "waits for its timer": waitsForTimer, "a constant lease": constantLease,
		"acquires the key again and tells": retakesAndTells, "accepts only 1": slices.Concat(repliesMinusOne, acceptsOnlyOne),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := conclude(t, timerLock(t, slices.Concat(correctTimer, design)...))
			require.Equal(t, verdict.Holds, c.Verdict, "%s%v", c.Reason, c.Broken)
			for _, race := range []string{races.KeyLost.Name, races.KeyTaken.Name} {
				found, _ := c.Race(race)
				require.Equal(t, verdict.Holds, found.Verdict)
				require.NotContains(t, adviceOf(c), race)
			}
			require.Contains(t, strings.Join(c.Assumptions, " "), "If the key is lost anyway, there can be two holders")
		})
	}
}
