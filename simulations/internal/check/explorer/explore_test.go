package explorer

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/locks"
)

// testedStages returns the first three stages at the quick level, because the others have many more schedules.
func testedStages() []locks.Subject {
	if !testlevel.IsLong() {
		return simulations.Stages()[:3]
	}
	return simulations.Stages()
}

// The reported counterexamples are the simplest ones: an unlock after the lease has ended, and one that
// is paused between its GET and its DEL.
func TestExploreFindsTheSimplestViolation(t *testing.T) {
	for _, test := range []struct {
		stage    int
		schedule string
		last     string
	}{
		{1, "AAtBA", "DEL -> 1"},
		{2, "AAAtBA", "DEL -> 1"},
	} {
		for _, bounds := range []Bounds{{}, {Actors: 3, Expiries: 2}} {
			report := Explore(t, simulations.Stages()[test.stage-1], bounds)
			report.Require(t, verdict.Broken, oracle.OwnerOnly)
			require.Equal(t, test.schedule, report.Schedule)
			require.Equal(t, test.last, drawing.Words(report.Trace[len(report.Trace)-1]))

			again := Replay(t, simulations.Stages()[test.stage-1], bounds, report.Schedule)
			require.Equal(t, report.String(), again.String(), "a replay gives the same bytes")
		}
	}
}

func TestExploreHolds(t *testing.T) {
	for _, test := range []struct {
		stage     int
		bounds    Bounds
		schedules int // only if the bounds name their faults; the documentation checks the counts that it quotes
	}{
		{stage: 3},
		{stage: 3, bounds: Bounds{Actors: 3, Expiries: 2}},
		{stage: 3, bounds: Bounds{Faults: 1}},
		{stage: 3, bounds: Bounds{Faults: 1, OnlyFaults: "ckqrs"}, schedules: 992},
		{stage: 4},
		{stage: 5},
	} {
		report := Explore(t, simulations.Stages()[test.stage-1], test.bounds)
		require.Equal(t, verdict.Holds, report.Verdict, "%s\n%s", report.Schedule, report)
		require.Empty(t, report.Schedule)
		require.Positive(t, report.Schedules)
		if test.bounds.OnlyFaults != "" {
			require.Equal(t, test.schedules, report.Schedules)
		}
	}
}

func TestReductionsChangeNoResult(t *testing.T) {
	testlevel.Long(t)
	all := simulations.Stages()
	requireSameWithoutReductions(t, all[0], Bounds{})
	requireSameWithoutReductions(t, all[1], Bounds{})
	requireSameWithoutReductions(t, all[2], Bounds{Faults: 1})
	requireSameWithoutReductions(t, all[3], Bounds{Expiries: 2})
	requireSameWithoutReductions(t, all[4], Bounds{})
	requireSameWithoutReductions(t, all[3], Bounds{Check: []oracle.Invariant{oracle.Exclusion}})
	requireSameWithoutReductions(t, all[4], Bounds{Check: []oracle.Invariant{oracle.Fenced}})
}

// requireSameWithoutReductions explores twice, and compares the verdict, the violation and the number of
// schedules. Without reductions, every schedule is executed.
func requireSameWithoutReductions(t *testing.T, subject locks.Subject, bounds Bounds) {
	t.Helper()
	reduced := Explore(t, subject, bounds)
	all := newExplorer(t, subject, bounds, options{}).explore(t, nil)
	require.Equal(t, reduced.Verdict, all.Verdict)
	require.Equal(t, reduced.Schedule, all.Schedule)
	require.Equal(t, reduced.String(), all.String())
	require.LessOrEqual(t, reduced.Runs, all.Runs)
	if all.Verdict == verdict.Holds {
		require.Equal(t, reduced.Schedules, all.Runs)
	}
}

// The result does not depend on the machine, or on what runs at the same time.
func TestExploreIsReproducible(t *testing.T) {
	for _, stage := range testedStages() {
		first := Explore(t, stage, Bounds{Expiries: 2})
		require.Equal(t, first, Explore(t, stage, Bounds{Expiries: 2}), stage.Name)
	}
}

// Check can name promises that a stage does not make.
func TestExploreChecksTheRequestedPromises(t *testing.T) {
	for _, test := range []struct {
		stage int
		check oracle.Invariant
	}{
		{3, oracle.Exclusion}, {3, oracle.Told}, {4, oracle.Exclusion}, {4, oracle.Told}, {5, oracle.Fenced},
	} {
		bounds := Bounds{Check: []oracle.Invariant{test.check}}
		report := Explore(t, simulations.Stages()[test.stage-1], bounds)
		report.Require(t, verdict.Broken, test.check)
		require.Equal(t, report.String(), Replay(t, simulations.Stages()[test.stage-1], bounds, report.Schedule).String())
	}
	lostReply := Explore(t, simulations.Stages()[2], Bounds{Faults: 1, Check: []oracle.Invariant{oracle.NoOrphan}})
	require.Equal(t, verdict.Holds, lostReply.Verdict, "a lock that can't wait doesn't promise to handle a lost reply")
}

// A reply is lost, and Unlock is called again: stage 3 returns "not held", although its first call has
// released the lock. From stage 4 on, a receipt key records the release.
func TestExploreHonestAfterALostReply(t *testing.T) {
	testlevel.Long(t)
	bounds := Bounds{Expiries: -1, Faults: 1, Check: []oracle.Invariant{oracle.Honest}}
	for i, want := range []verdict.Verdict{verdict.Broken, verdict.Broken, verdict.Broken, verdict.Holds, verdict.Holds} {
		require.Equal(t, want, Explore(t, simulations.Stages()[i], bounds).Verdict, simulations.Stages()[i].Name)
	}
}

// auditedLock releases the lock, and then returns another error.
type auditedLock struct{ locks.Locker }

func (a auditedLock) Unlock(ctx context.Context) error {
	if err := a.Locker.Unlock(ctx); err != nil {
		return err
	}
	return errors.New("released, but the audit log is full")
}

// An error of Unlock is no violation of honest if the release was confirmed before.
func TestExploreAllowsOtherErrorsFromUnlock(t *testing.T) {
	subject := locks.Subject{Name: "audited", New: func(client redis.UniversalClient, name string) locks.Locker {
		return auditedLock{simulations.Stages()[2].New(client, name)}
	}}
	report := Explore(t, subject, Bounds{Check: []oracle.Invariant{oracle.Honest}})
	require.Equal(t, verdict.Holds, report.Verdict, "\n%s", report)
}

func TestReplayRenewsDuringTheWork(t *testing.T) {
	report := Replay(t, simulations.Stages()[4], Bounds{}, "ABBtAAA")
	require.NotEqual(t, verdict.Broken, report.Verdict, "\n%s", report)
	var events []string
	for _, e := range report.Trace {
		if e.Actor == "A" {
			events = append(events, drawing.Words(e))
		}
	}
	require.Equal(t, "lock.lua -> acquired, | working, extend.lua -> renewed, write accepted, unlock.lua -> released, PUBLISH -> 1 receiver", strings.Join(events, ", "))
}

// A waiter is paused after a reply that says how long the lease lasts. It must sleep from the time of its
// request, not from the end of the pause, and so it tries again at most a millisecond after the lease.
func TestReplayWaiterPausedBeforeAReply(t *testing.T) {
	report := Replay(t, simulations.Stages()[4], Bounds{Faults: 1}, "ABBstBtB")
	require.NotEqual(t, verdict.Broken, report.Verdict, "\n%s", report)
	next := func(from int, actor string, kind trace.Kind) int {
		i := slices.IndexFunc(report.Trace[from:], func(e trace.Event) bool { return e.Actor == actor && e.Kind == kind })
		require.NotEqual(t, -1, i, "%s: %s\n%s", actor, kind, report)
		return from + i
	}
	paused := next(0, "B", trace.Stopped)
	resumed := next(paused, "B", trace.WentOn)
	pause, leaseEnd := report.Trace[resumed].At-report.Trace[paused].At, report.Trace[paused].Ends
	require.Greater(t, pause, time.Millisecond, "a shorter pause would not show from when B sleeps")

	retry := report.Trace[next(resumed, "B", trace.Carried)]
	require.GreaterOrEqual(t, retry.At, leaseEnd, "\n%s", report)
	require.LessOrEqual(t, retry.At, leaseEnd+time.Millisecond, "\n%s", report)
	require.Equal(t, "B", retry.Owner, "\n%s", report)
}

func TestParseSchedule(t *testing.T) {
	steps, err := ParseSchedule("AAqtA2BsD")
	require.NoError(t, err)
	require.Equal(t, []string{"A", "Aq", "t", "A2", "Bs", "D"}, steps)
	for _, invalid := range []string{"E", "Ay", "xl", "a", "A B", "tt1", "AAA…"} {
		_, err := ParseSchedule(invalid)
		require.ErrorContains(t, err, invalid)
	}
}

func unlockWithDEL(ctx context.Context, l *lock) error {
	return l.Client.Del(context.WithoutCancel(ctx), l.Key).Err()
}

// The explorer must recognize random tokens of any type as such: otherwise no run can be repeated. The lock
// deletes keys of other processes.
func TestExploreWithAnyTypeOfToken(t *testing.T) {
	testlevel.Long(t)
	for name, token := range map[string]func() any{
		"hexadecimal":  func() any { return fmt.Sprintf("%016x%010x", rand.Uint64(), rand.Uint32()) },
		"number":       func() any { return rand.Int64() },
		"bytes":        func() any { return fmt.Appendf(nil, "%016x", rand.Uint64()) },
		"8 characters": func() any { return fmt.Sprintf("%08x", rand.Uint32()) },
		"4 characters": func() any { return fmt.Sprintf("%04x", rand.Uint32()%65536) },
		"JSON": func() any {
			return fmt.Sprintf(`{"owner":"worker-1@host.example.com","pid":17,"nonce":"%016x"}`, rand.Uint64())
		},
		"with a prefix": func() any { return fmt.Sprintf("order-%016x", rand.Uint64()) },
	} {
		t.Run(name, func(t *testing.T) {
			Explore(t, lock{Give: unlockWithDEL, Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
				return l.Client.SetNX(ctx, l.Key, token(), ttl).Result()
			}}.Subject(), Bounds{}).Require(t, verdict.Broken, oracle.OwnerOnly)
			Explore(t, lock{Give: unlockWithDEL, Take: func(ctx context.Context, l *lock, ttl time.Duration) (bool, error) {
				var set *redis.BoolCmd
				_, err := l.Client.TxPipelined(ctx, func(p redis.Pipeliner) error { set = p.SetNX(ctx, l.Key, token(), ttl); return nil })
				return err == nil && set.Val(), err
			}}.Subject(), Bounds{}).Require(t, verdict.Broken, oracle.OwnerOnly)
		})
	}
}

// A limit ends an exploration at the same point each time, whatever else the machine does.
func TestLimitsOfTheWork(t *testing.T) {
	testlevel.Long(t)
	subject := simulations.Stages()[2]
	all := Explore(t, subject, Bounds{Faults: 1})
	require.Equal(t, verdict.Holds, all.Verdict)
	for name, bounds := range map[string]Bounds{
		"commands": {Faults: 1, MaxCommands: all.Commands / 2},
		"states":   {Faults: 1, MaxStates: all.States / 2},
	} {
		first := Explore(t, subject, bounds)
		require.Equal(t, verdict.Stopped, first.Verdict, name)
		require.Less(t, first.Runs, all.Runs, name)
		require.Equal(t, first, Explore(t, subject, bounds), name)
	}
	require.Equal(t, all, Explore(t, subject, Bounds{Faults: 1, MaxCommands: all.Commands, MaxStates: all.States + 1}))
}

// A violation that was found is reported, even if the limit ends the search for a simpler one.
func TestLimitHidesNoViolation(t *testing.T) {
	subject := simulations.Stages()[0]
	broken := Explore(t, subject, Bounds{})
	require.Equal(t, verdict.Broken, broken.Verdict)
	early := false
	for commands := 10; commands < broken.Commands; commands += 10 {
		limited := Explore(t, subject, Bounds{MaxCommands: commands})
		foundSooner := limited.Verdict == verdict.Broken && limited.Runs < broken.Runs
		early = early || foundSooner
	}
	require.True(t, early)
}
