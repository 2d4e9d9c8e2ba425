package userlock

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

const noExpiry = -1

// expectedVerdicts has at least one entry for each folder in testdata/locks. The locks are of the kinds that people
// write, and that a judge can easily misunderstand.
var expectedVerdicts = []struct {
	folder           string
	promises         []oracle.Invariant // to check; Broken means all of them. nil: those that the lock makes
	expiries, faults int                // as in explorer.Bounds
	length           int                // of the sequences
	verdict          verdict.Verdict
	broken           oracle.Invariant       // for Broken without promises
	consequence      conclusion.Consequence // for Broken; "": any
	reason           string                 // for NotJudged: a part of it
	conflict         trace.ConflictKind     // for Broken: of the last event of the worst violation; "": any
	shows            string                 // for Broken: a part of the timeline

	short bool // judge the lock at the quick level, too
}{
	{folder: "lua", faults: 1, length: 2, verdict: verdict.Holds, short: true},
	{folder: "lua", faults: 1, length: 4, verdict: verdict.Holds},
	{folder: "lua", promises: []oracle.Invariant{oracle.NoOrphan, oracle.OwnerOnly}, faults: 1, verdict: verdict.Holds},
	{folder: "plain_delete", promises: only(oracle.OwnerOnly), verdict: verdict.Broken, conflict: trace.KeyDeleted, short: true},

	{folder: "polling", promises: only(oracle.NoOrphan), faults: 1, verdict: verdict.Broken, shows: "reply lost"},
	{folder: "separate_ttl", promises: only(oracle.NoOrphan), faults: 1, verdict: verdict.Broken, shows: "crashes"},
	{folder: "without_ttl", promises: only(oracle.NoOrphan), faults: 1, verdict: verdict.Broken, shows: "crashes"},
	{folder: "counter", promises: only(oracle.OwnerOnly), faults: 1, verdict: verdict.Holds},
	{folder: "counter", promises: only(oracle.NoOrphan), expiries: noExpiry, faults: 1, verdict: verdict.Broken, shows: "crashes"},
	{folder: "blocked_pop", promises: safety, faults: 1, verdict: verdict.Holds},
	{folder: "dead_waiter", promises: only(oracle.BoundedWait), expiries: noExpiry, faults: 1, verdict: verdict.Broken, conflict: trace.FreeTooLong, consequence: conclusion.Blocked},
	{folder: "nanoseconds", promises: only(oracle.OwnerOnly), verdict: verdict.Holds},
	{folder: "time_as_argument", promises: only(oracle.OwnerOnly), verdict: verdict.Holds},
	{folder: "redis_time", promises: only(oracle.OwnerOnly), verdict: verdict.Holds},
	{folder: "goroutine_number", promises: only(oracle.OwnerOnly), faults: 1, verdict: verdict.Holds},
	{folder: "pipeline", promises: only(oracle.Exclusion), expiries: noExpiry, verdict: verdict.Broken, shows: "HLEN"},
	{folder: "deadline_as_value", promises: only(oracle.OwnerOnly), verdict: verdict.Broken, conflict: trace.KeyDeleted},
	{folder: "deadline_in_field", promises: only(oracle.OwnerOnly), verdict: verdict.Holds},
	{folder: "deadline_in_nanoseconds", faults: 1, verdict: verdict.Holds},
	{folder: "process_id", promises: only(oracle.OwnerOnly), verdict: verdict.Broken, conflict: trace.KeyOverwritten},
	{folder: "renewed_deadline", verdict: verdict.Holds},
	{folder: "free_value", faults: 1, verdict: verdict.Holds},
	{folder: "claims", verdict: verdict.Holds},
	{folder: "token_in_list", promises: only(oracle.NoOrphan), expiries: noExpiry, faults: 1, verdict: verdict.Broken, shows: "crashes"},
	{folder: "semaphore", promises: only(oracle.OwnerOnly), verdict: verdict.Broken, conflict: trace.KeyDeleted, shows: "lets other processes"},
	{folder: "transaction", promises: only(oracle.OwnerOnly), verdict: verdict.Broken, shows: "EXEC SET NX, EXPIRE"},
	{folder: "equal_seeds", promises: only(oracle.OwnerOnly), verdict: verdict.Broken, conflict: trace.KeyDeleted, shows: "same token"},
	{folder: "ten_attempts", promises: only(oracle.BoundedWait), expiries: noExpiry, verdict: verdict.Broken, conflict: trace.GaveUpEarly, shows: "after 1s"},
	{folder: "fair_queue", promises: only(oracle.OwnerOnly), verdict: verdict.Holds},
	{folder: "fair_queue", promises: only(oracle.BoundedWait), expiries: noExpiry, faults: 1, verdict: verdict.Broken, shows: "reply lost"},
	{folder: "random_delay", promises: only(oracle.OwnerOnly), verdict: verdict.Holds},
	{folder: "late_subscription", promises: only(oracle.BoundedWait), expiries: noExpiry, faults: 1, verdict: verdict.Broken, conflict: trace.FreeTooLong, shows: "free for 10s", consequence: conclusion.Delay},
	{folder: "watchdog", verdict: verdict.Holds},
	{folder: "endless_watchdog", promises: only(oracle.NoOrphan), verdict: verdict.Broken, conflict: trace.SendsAfterEnd},
	{folder: "heartbeat", promises: only(oracle.OwnerOnly), faults: 1, verdict: verdict.Broken, conflict: trace.KeyDeleted},
	{folder: "second_unlock", verdict: verdict.Broken, broken: oracle.Sound, shows: "close of closed channel"},
	{folder: "fails_open", verdict: verdict.Broken, broken: oracle.Exclusion, shows: "TryLock without a connection"},
	{folder: "fails_open", promises: only(oracle.OwnerOnly), verdict: verdict.Holds},
	{folder: "without_key", length: 2, verdict: verdict.NotJudged, reason: "no key in Redis"},
	{folder: "abandoned_attempt", promises: safety, faults: 1, verdict: verdict.Holds},
}

var safety = []oracle.Invariant{oracle.OwnerOnly, oracle.NoOrphan}

func only(promise oracle.Invariant) []oracle.Invariant { return []oracle.Invariant{promise} }

func TestExpectedVerdicts(t *testing.T) {
	var locks []Lock
	for _, test := range expectedVerdicts {
		if lock := (Lock{Folder: lockFolder(test.folder)}); test.short || testlevel.IsLong() {
			locks = append(locks, lock)
		}
	}
	together, err := BuildTogether(t.Context(), root, locks)
	require.NoError(t, err)
	t.Cleanup(together.Remove)
	for _, test := range expectedVerdicts {
		t.Run(test.folder, func(t *testing.T) {
			if !test.short {
				testlevel.Long(t)
			}
			t.Parallel()
			lock := Lock{
				Folder: lockFolder(test.folder), Together: together, Length: test.length,
				Bounds: explorer.Bounds{Expiries: test.expiries, Faults: test.faults, Check: test.promises},
			}
			judged, err := lock.Run(t.Context(), root, nil)
			require.NoError(t, err)
			c := lock.Conclude(judged)
			story := ""
			for _, violation := range c.Violations {
				story += violation.Story
				require.NotEmpty(t, violation.Replay(), violation.Story)
				hasTrace := violation.Run != nil && len(violation.Run.Trace) > 0
				require.True(t, violation.Transcript != "" || hasTrace, "no run: %s", violation.Story)
			}
			require.Equal(t, test.verdict, c.Verdict, "%s\n%s", c.Reason, story)
			require.Contains(t, c.Reason, test.reason)
			require.Contains(t, story, test.shows)
			if test.conflict != "" {
				events := c.Violations[0].Run.Trace
				require.Equal(t, test.conflict, events[len(events)-1].Conflict.Kind, story)
			}
			if test.consequence != "" {
				require.Equal(t, test.consequence, conclusion.ConsequenceOf(c.Violations[0]), story)
			}
			if test.broken != "" {
				require.Equal(t, only(test.broken), c.Broken, story)
			} else if test.verdict == verdict.Broken {
				require.Equal(t, test.promises, c.Broken, story)
			}
		})
	}
}

func lockFolder(name string) string {
	return "simulations/internal/judge/userlock/testdata/locks/" + name
}

func TestEveryLockHasAnExpectedVerdict(t *testing.T) {
	folders, err := os.ReadDir("testdata/locks")
	require.NoError(t, err)
	expected := map[string]bool{}
	for _, test := range expectedVerdicts {
		expected[test.folder] = true
	}
	for _, folder := range folders {
		require.True(t, expected[folder.Name()], "%s is not in expectedVerdicts", folder.Name())
	}
}

// Without sequences, only a rule finds the second holder of these locks.
func TestViolationOfRuleHasRunAndStage(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	stages := map[string]string{"plain_delete": "2", "fails_open": "1"}
	together, err := BuildTogether(t.Context(), root, []Lock{{Folder: lockFolder("plain_delete")}, {Folder: lockFolder("fails_open")}})
	require.NoError(t, err)
	t.Cleanup(together.Remove)
	for folder, stage := range stages {
		lock := Lock{Folder: lockFolder(folder), Together: together, Offline: true, Bounds: explorer.Bounds{Expiries: noExpiry}}
		c := conclude(t, lock)
		violation := c.Violations[len(c.Violations)-1]
		require.Equal(t, oracle.Exclusion, violation.Invariant, folder)
		require.Equal(t, stage, c.Solution(violation), folder)
		require.NotEmpty(t, violation.Transcript, folder)

		lock.Schedule = violation.Replay()
		again := conclude(t, lock).Last()
		require.Equal(t, violation.RuleName, again.RuleName, folder)
		require.Contains(t, again.Story, violation.Transcript, folder)
	}
}
