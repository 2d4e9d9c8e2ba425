package userlock

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/races"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/verdict"
)

const (
	countFromTheSend = "a separate timer that counts from just before you sent the acquisition or the last successful renewal"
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

func TestFollowingTheAdviceAboutATimer(t *testing.T) {
	testlevel.Long(t)
	for name, test := range map[string]struct {
		design []string
		race   string // of the worst violation; "": the explorer finds it
	}{
		"stops at an error": {nil, races.SlowRenewal.Name},
		"keeps trying":      {[]string{"cancel() // the renewal has failed", ""}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := concludeLock(t, timerLock(t, test.design...))
			require.Contains(t, c.Broken, judge.Told)
			require.Equal(t, test.race, c.Violations[0].Race)
			require.Equal(t, 1, strings.Count(adviceOf(c), countFromTheSend), adviceOf(c))
			require.Contains(t, adviceOf(c), "after 90 percent of the lease")

			advised := append(test.design, "Reset(valid)", "Reset(valid - time.Since(sent))", "valid := ttl", "valid := ttl * 90 / 100")
			c = concludeLock(t, timerLock(t, advised...))
			require.Equal(t, verdict.Holds, c.Verdict, "%s%v", c.Reason, c.Broken)
			require.NotContains(t, adviceOf(c), countFromTheSend)
		})
	}
}

func TestNoAdviceAboutATimerIfPromisesOmitsTold(t *testing.T) {
	testlevel.Long(t)
	lock := timerLock(t)
	lock.Race = races.SlowRenewal.Name
	c := concludeLock(t, lock)
	require.Contains(t, adviceOf(c), countFromTheSend)
	c.Promises, c.selected = only(judge.OwnerOnly), true
	require.Empty(t, c.timerAdvice())
}

// make replay prints only the story.
func TestReplayOfSlowRenewalMentionsTheSlowReplies(t *testing.T) {
	testlevel.Long(t)
	for want, replacements := range map[verdict.Verdict][]string{
		verdict.Broken:     nil,
		verdict.Holds:      {"Reset(valid)", "Reset(valid - time.Since(sent))"},
		verdict.NotOffered: {"token, sent :=", "ttl = 10 * time.Second; token, sent :="},
	} {
		lock := timerLock(t, replacements...)
		lock.Race = races.SlowRenewal.Name
		found := concludeLock(t, lock).Last()
		require.Equal(t, want, found.Verdict, found.Story)
		require.Equal(t, found.hasVerdict(), strings.Contains(found.Story, slowReplies), found.Story)
	}
}
