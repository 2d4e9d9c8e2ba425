package explorer

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/internal/ui/drawing"
)

func TestTimelinesOfTheDelays(t *testing.T) {
	for _, test := range []struct {
		stage    int
		schedule string
		events   []string // in this order, among others
	}{
		{3, "AlxA", []string{"0s A TryLock: no reply", "0s A late request arrives", "0s A SET NX PX 10s GET -> A's token"}},
		{4, "AlAAAx", []string{"0s A lock.lua -> delayed", "0s A unlock.lua -> released", "0s A late request arrives", "0s A lock.lua -> acquired"}},
		{4, "AAAlAcx", []string{"0s A unlock.lua -> delayed", "0s A crashes", "0s A unlock.lua -> released"}},
		{4, "AoBBt", []string{"0s A lock.lua -> acquired", "0s A : reply lost", "5s A : read timeout"}},
		{5, "ABBtAzt", []string{"3.333s A extend.lua -> renewed", "3.333s A : reply delayed", "7.333s A : reply arrives"}},
		{5, "AAz", []string{"3.333s A extend.lua -> renewed", "3.333s A : reply delayed"}},
		{4, "ABuAA", []string{"0s B SUBSCRIBE -> delayed", "0s A unlock.lua -> released", "0.01s B SUBSCRIBE"}},
	} {
		report := Replay(t, simulations.Stages()[test.stage-1], Bounds{}, test.schedule)
		require.NotEqual(t, verdict.Broken, report.Verdict, "%s\n%s", test.schedule, report)
		missing := test.events
		for _, e := range report.Trace {
			if len(missing) > 0 && missing[0] == trace.Seconds(e.At)+" "+e.Actor+" "+drawing.Words(e) {
				missing = missing[1:]
			}
		}
		require.Empty(t, missing, "%s\n%s", test.schedule, report)
	}
}

func TestDelaysAreOfferedOnlyWhereTheyMatter(t *testing.T) {
	for _, test := range []struct {
		stage          int
		schedule, want string
	}{
		{2, "", "Al Bl"},
		{2, "AA", "Bl"}, // A's next command is GET
		{2, "AAA", "Al Bl"},
		{4, "", "Al Ao Bl Bo"},
		{4, "A", "Bl Bo Bu"},
		{5, "A", "Az Bl Bo Bu"},
		{5, "ABB", ""},
		{5, "ABBt", "Al Ao Az"},
	} {
		at, err := NewReplayer(simulations.Stages()[test.stage-1]).Position(t, Bounds{Faults: 1, OnlyFaults: faults.Delays.Letters()}, test.schedule)
		require.NoError(t, err)
		var delays []string
		for _, step := range at.Steps {
			if schedule.HasFault(step) {
				delays = append(delays, step)
			}
		}
		require.Equal(t, test.want, strings.Join(delays, " "), "stage %d after %q", test.stage, test.schedule)
	}
}

// Redis executes a late pipeline or transaction as a whole, and the timeline shows all of it.
func TestLatePipelinesAndTransactions(t *testing.T) {
	for _, transaction := range []bool{false, true} {
		subject := toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
			commands := l.Client.Pipeline()
			if transaction {
				commands = l.Client.TxPipeline()
			}
			taken := commands.SetNX(ctx, l.Key, l.Token, 0)
			commands.ExpireNX(ctx, l.Key, ttl)
			_, err := commands.Exec(ctx)
			return taken.Val(), err
		}}.Subject()
		report := Replay(t, subject, Bounds{Check: []oracle.Invariant{oracle.NoOrphan}}, "Alx")
		require.NotEqual(t, verdict.Broken, report.Verdict, "\n%s", report)
		last := report.Trace[len(report.Trace)-1]
		require.Equal(t, []any{"A", ttl}, []any{last.Owner, last.Ends}, "\n%s", report)
	}
}

// The key of a late request is excused only if it expires within one TTL.
func TestKeyOfALateRequestMustExpire(t *testing.T) {
	for lease, breaks := range map[time.Duration]bool{ttl: false, 2 * ttl: true, 0: true} {
		subject := toy.Locker{Take: func(ctx context.Context, l *toy.Locker, _ time.Duration) (bool, error) {
			return l.Client.SetNX(ctx, l.Key, l.Token, lease).Result()
		}}.Subject()
		report := Replay(t, subject, Bounds{Check: []oracle.Invariant{oracle.NoOrphan, oracle.Honest}}, "AlxA")
		require.Equal(t, breaks, report.Verdict == verdict.Broken, "%s\n%s", lease, report)
	}
}

func TestStagesHoldWithDelays(t *testing.T) {
	testlevel.Long(t)
	for _, stage := range simulations.Stages()[2:] {
		report := Explore(t, stage, Bounds{Faults: 1, OnlyFaults: faults.Delays.Letters()})
		require.Equal(t, verdict.Holds, report.Verdict, "%s: %s\n%s", stage.Name, report.Schedule, report)
	}
}

// If a state lacks something that a late request depends on, equal states have different successors.
func TestLateRequestsLeadToTheExpectedStates(t *testing.T) {
	testlevel.Long(t)
	e := newExplorer(t, simulations.Stages()[2], Bounds{Faults: 2}, reduced)
	require.Equal(t, verdict.Holds, e.explore(t, nil).Verdict)
	require.True(t, e.cacheTransitions, "a path has led to another state than expected")
}

// With all faults together, most locks have too many schedules for TestReductionsHideNoViolation.
func TestReductionsWithDelays(t *testing.T) {
	testlevel.Long(t)
	subjects, maxSchedules := simulations.Stages()[1:], 300
	for n := range 6 {
		subjects = append(subjects, toy.Random(n))
	}
	for _, letter := range strings.Split(faults.Delays.Letters(), "") {
		compared := 0
		for _, subject := range subjects {
			for _, bounds := range []Bounds{{Expiries: -1, Faults: 1}, {Actors: 1, Faults: 1}, {Actors: 1, Expiries: -1, Faults: 2}} {
				if bounds.OnlyFaults = letter; letter == "l" && bounds.Faults > 1 {
					bounds.OnlyFaults = "lq" // their states merge when the late request has had no effect
				}
				if sameWithoutReductions(t, subject, bounds, maxSchedules) {
					compared++
				}
			}
		}
		require.GreaterOrEqual(t, compared, len(subjects), letter)
	}
}
