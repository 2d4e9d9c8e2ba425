package peers

import (
	"testing"
	"time"

	"github.com/redis/rueidis/rueidislock"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

func requireSnippetVerdict(t *testing.T, race world.Scenario, subject locks.Subject, broken bool) {
	t.Helper()
	want := verdict.Holds
	if broken {
		want = verdict.Broken
	}
	report := simulations.Play(t, race, subject)
	t.Logf("%s\n%s", report.Verdict, report)
	report.Require(t, want, race.About)
}

func TestSnippetOfRedsyncWhenAServerLosesItsKey(t *testing.T) {
	for name, broken := range map[string]bool{"restart-empty": true, "restart-late": false, "clock-jump": true} {
		t.Run(name, func(t *testing.T) {
			race, err := simulations.FindScenario(name, beyond.Scenarios())
			require.NoError(t, err)
			requireSnippetVerdict(t, race, redsyncSnippet("redsync", 3), broken)
		})
	}
}

// redsync deletes its key after a lost reply, but only if its wait outlasts the read timeout of the client.
func TestSnippetOfRedsyncWithALongWaitSurvivesALostReply(t *testing.T) {
	race := world.Scenario{About: oracle.NoOrphan, Story: func(w *world.World) {
		w.A.LoseReplySomewhere()
		w.A.Lock(world.TTL, time.Minute)
		w.Advance(6 * time.Second)
		require.True(t, w.A.Inside())
	}}
	requireSnippetVerdict(t, race, redsyncSnippet("redsync", 1), false)
}

func TestSnippetsReleaseALockThatComesTooLate(t *testing.T) {
	race := world.Scenario{About: oracle.BoundedWait, Story: func(w *world.World) {
		w.A.SlowDown(400 * time.Millisecond)
		w.A.Lock(world.TTL, 100*time.Millisecond)
		w.Advance(5 * time.Second)
		w.B.TryLock(world.TTL)
		w.MustOwn(w.B)
	}}
	requireSnippetVerdict(t, race, redislockSnippet(), false)
	requireSnippetVerdict(t, race, rueidislockSnippet(), false)
}

func TestSnippetOfRueidislockNeedsItsLimitForAReply(t *testing.T) {
	acquires := func(subject locks.Subject) (inside bool) {
		simulations.Play(t, world.Scenario{About: oracle.Exclusion, Story: func(w *world.World) {
			w.A.SlowDown(25 * time.Millisecond)
			w.A.Lock(world.TTL, time.Second)
			w.Advance(2 * time.Second)
			inside = w.A.Inside()
		}}, subject)
		return inside
	}
	require.True(t, acquires(rueidislockSnippet()))
	require.False(t, acquires(rueidislockSnippet(func(o *rueidislock.LockerOption) { o.TryNextAfter = 0 })), "the default, 20 ms")
}
