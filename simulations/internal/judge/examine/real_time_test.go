package examine

import (
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// The runs overlap, because they mostly sleep.
func TestSequencesInRealTime(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t)
	connect := realredis.Redis{Connect: func() redis.UniversalClient { return server.Client() }}
	play := func(t *testing.T, bug, name string, renews ...string) (findings.Finding, conclusion.Conclusion) {
		race, err := races.Find(name)
		require.NoError(t, err)
		// In other races, the report of a loss would make up for the bug.
		notifies := slices.Contains([]string{"work-after-wait", "renewal-hangs", "slow-renewal", "slow-acquisition"}, name)
		s := programSession(t, CommandFor(t, RenewingPrefix+bug))
		if notifies {
			s.Program = "OFFERS=lost " + s.Program
		}
		if (findings.Finding{Race: name}).HasSlowReplies() {
			s.Program = "ADVISED_MARGIN=1 " + s.Program
		}
		s.useKind()
		defer s.kind.(*program).processes.Close()
		s.traits = races.Traits{Renews: renews, Notifies: notifies, Program: true}
		step := s.serverStep(connect, race, InRealTime)
		found := step.run(step.Finding)
		if found.Reason == realredis.ErrSlow.Error() {
			t.Skip(found.Reason)
		}
		promises := []oracle.Invariant{oracle.OwnerOnly, oracle.NoOrphan, oracle.Told}
		judged := findings.Judged{Promises: promises, OrphanExcuse: oracle.AfterFailedTryLock}
		return found, conclusion.Conclusion{Judged: judged, ServerRaces: []findings.Finding{found}}
	}
	var all sync.WaitGroup
	defer all.Wait()
	for _, race := range []string{"try-after-loss", "use-after-loss"} {
		all.Go(func() {
			t.Run(race+" if only Lock renews", func(t *testing.T) {
				found, _ := play(t, "", race, "Lock")
				require.Equal(t, verdict.Holds, found.Verdict, "%s%s", found.Reason, found.Run)
			})
		})
	}
	for behaviour, want := range map[string]verdict.Verdict{"retries": verdict.Holds, "retries forever": verdict.NotOffered} {
		all.Go(func() {
			t.Run(behaviour, func(t *testing.T) {
				found, _ := play(t, behaviour, "failed-try", "TryLock", "Lock")
				require.Equal(t, want, found.Verdict, "%s%s", found.Reason, found.Run)
			})
		})
	}
	for _, test := range []struct {
		bug, race string
		want      conclusion.Consequence
	}{
		{"accepts errors", "failed-try", conclusion.TwoHolders},
		{"accepts errors in a wait", "failed-try", conclusion.TwoHolders},
		{"accepts errors after retries", "failed-try", conclusion.TwoHolders},
		{"goes ahead if PING fails", "failed-try", conclusion.TwoHolders},
		{"stops after the release", "failed-unlock", conclusion.Blocked},
		{"trusts its flag", "try-after-loss", conclusion.Unprotected},
		{"keeps the stop signal", "use-after-loss", conclusion.TwoHolders},
		{"keeps the first period", "two-ttls", conclusion.TwoHolders},
		{"counts from the start of the wait", "work-after-wait", conclusion.Failure},
		{"waits for the reply", "renewal-hangs", conclusion.Unprotected},
		{"counts from the reply", "slow-renewal", conclusion.Unprotected},
		{"starts its first timer at the reply", "slow-acquisition", conclusion.Unprotected},
		{"takes by force", "work-after-wait", conclusion.Unprotected},
	} {
		all.Go(func() {
			t.Run(test.bug, func(t *testing.T) {
				found, _ := play(t, "", test.race, "TryLock", "Lock")
				require.Equal(t, verdict.Holds, found.Verdict, "%s", found.Run)
				found, c := play(t, test.bug, test.race, "TryLock", "Lock")
				require.True(t, c.IsViolation(found), "%s", found.Run)
				require.Equal(t, test.want, conclusion.ConsequenceOf(found), "%s", found.Run)
				switch test.race {
				case "failed-try":
					require.Empty(t, c.Solution(found), "no lesson is about this bug")
					require.Contains(t, conclusion.Remark(found), "It must return the error")
				case "renewal-hangs", "slow-renewal", "slow-acquisition":
					advice := strings.Join(c.GuidanceInMarkdown(), " ")
					require.Contains(t, advice, "Count from just before you sent")
					require.Equal(t, test.race != "renewal-hangs", strings.Contains(advice, "A timer that starts at the reply is too late"), advice)
				}
			})
		})
	}
}
