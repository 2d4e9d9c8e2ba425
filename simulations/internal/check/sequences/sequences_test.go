package sequences_test

import (
	"encoding/json"
	"flag"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

var whole = flag.Bool("whole", false, "try the correct locks within the default bounds, which takes longer")

func upTo(length int) sequences.Bounds { return sequences.Bounds{Length: length, Faults: 1} }

const faultySteps = `cut|lost|noreply|unlock-resent|unlock-late|renewal-late|errors|readonly|oom|noscript`

// smallestFor returns the cheapest bounds that include these steps.
func smallestFor(steps string) sequences.Bounds {
	return sequences.Bounds{
		Length:    strings.Count(steps, ",") + 1,
		Faults:    len(regexp.MustCompile(faultySteps).FindAllString(steps, -1)),
		OneObject: !regexp.MustCompile(`a2|a3`).MatchString(steps),
	}
}

// conflictOf returns the first conflict. A later one only shows its consequence.
func conflictOf(r verdict.Report) trace.ConflictKind {
	for _, e := range r.Trace {
		if e.Conflict.Kind != "" {
			return e.Conflict.Kind
		}
	}
	return ""
}

func TestEachClassOfBugIsFoundAndRepeated(t *testing.T) {
	for name, want := range map[string]struct {
		traits   []trait
		steps    string
		promise  oracle.Invariant
		conflict trace.ConflictKind
	}{
		"held flag":            {[]trait{trustsHeldFlag}, "a1.try,wait,a1.try", oracle.Exclusion, trace.Overlap},
		"stale stop signal":    {[]trait{watchdog, staleStopSignal}, "a1.try,cut,a1.unlock,a1.try", oracle.Exclusion, trace.Overlap},
		"stop of package":      {[]trait{watchdog, stopOfPackage}, "a1.try,a3.try,a1.unlock", oracle.Exclusion, trace.Overlap},
		"the same, key hidden": {[]trait{watchdog, stopOfPackage, hiddenKey}, "a1.try,a3.try,a1.unlock", oracle.Exclusion, trace.Overlap},
		"first period":         {[]trait{watchdog, periodOfFirstTTL}, "a1.try-long,a1.unlock,a1.try", oracle.Exclusion, trace.Overlap},
		"inner Unlock":         {[]trait{watchdog, reentrant, innerUnlockStops}, "a1.try,a1.try,a1.unlock", oracle.Exclusion, trace.Overlap},
		"lease after a wait":   {[]trait{leaseFromStartOfWait}, "b1.try,a1.lock-late", oracle.Exclusion, trace.Overlap},
		"the same, polling":    {[]trait{leaseFromStartOfWait, pollsQuickly}, "b1.try,a1.lock-late", oracle.Exclusion, trace.Overlap},
		"old lease":            {[]trait{tells, keepsOldLease}, "a1.try-noreply,a1.try-long", oracle.Told, trace.LossNotReported},
		"token of process":     {[]trait{tokenOfProcess}, "a1.try,wait,a2.try,a1.unlock", oracle.OwnerOnly, trace.KeyDeleted},
		"cached fence":         {[]trait{fences, cachesFence}, "a1.try,a1.unlock,b1.try,a1.lock-late", oracle.Fenced, trace.StaleWrite},
		"late release":         {[]trait{tokenOfObject}, "a1.try,a1.unlock-resent,a1.try", oracle.Exclusion, trace.Overlap},
		"the same, repeated":   {[]trait{insists, tokenOfObject}, "a1.try,a1.unlock-resent,a1.try", oracle.Exclusion, trace.Overlap},
		"late renewal":         {[]trait{watchdog, renewalCreatesKey}, "a1.try,renewal-late,a1.unlock", oracle.NoOrphan, trace.NotReleased},
		"late renewal, hidden": {[]trait{watchdog, renewalCreatesKey, hiddenKey}, "a1.try,renewal-late,a1.unlock", oracle.NoOrphan, trace.NotReleased},
		"error reply":          {[]trait{watchdog, tells, errorCountsAsRenewal}, "a1.try,errors", oracle.Told, trace.LossNotReported},
		"counter expires":      {[]trait{fences, fenceExpires}, "a1.try,a1.unlock,year,b1.try", oracle.Fenced, trace.StaleWrite},
		"counter of the day":   {[]trait{fences, fenceOfTheDay}, "a1.try,a1.unlock,year,b1.try", oracle.Fenced, trace.StaleWrite},
		"failed Unlock":        {[]trait{watchdog, stopsAfterRelease}, "a1.try,a1.unlock-lost", oracle.NoOrphan, trace.NeverExpires},
		"busy after a loss":    {[]trait{staysBusyAfterLoss}, "a1.try,wait,a1.unlock,a1.try", oracle.Sound, ""},
		"panic":                {[]trait{secondUnlockPanics}, "a1.try,a1.unlock,a1.unlock", oracle.Sound, ""},
		"hang":                 {[]trait{secondUnlockHangs}, "a1.try,a1.unlock,a1.unlock", oracle.Sound, trace.EndlessCall},
		"endless wait":         {[]trait{watchdog, ignoresTimeLimit}, "b1.try,a1.lock", oracle.BoundedWait, trace.StillWaiting},
		"forgotten token":      {[]trait{refusalForgetsToken}, "a1.try,a1.try,a1.unlock", oracle.NoOrphan, trace.NotReleased},
		"Context after a wait": {[]trait{tells, contextFromStartOfWait}, "b1.try,a1.lock-late", oracle.Told, trace.FalseLoss},
		"old Context":          {[]trait{tells, contextOfFirstUse}, "a1.try,a1.unlock,a1.try", oracle.Told, trace.FalseLoss},
	} {
		t.Run(name, func(t *testing.T) {
			subject, bounds := subjectWith(want.traits...), smallestFor(want.steps)
			if bounds.Length > 2 {
				testlevel.Long(t)
			}
			found := sequences.Explore(t, subject, bounds, func(soFar sequences.Result) bool { return soFar.Verdict != verdict.Broken })
			found.Require(t, verdict.Broken, want.promise)
			require.Equal(t, "Seq:"+want.steps, found.Schedule, found.Report)
			require.Equal(t, want.conflict, conflictOf(found.Report))

			again, err := sequences.Replay(t, subject, bounds, found.Schedule)
			require.NoError(t, err)
			require.Equal(t, found.Violation, again.Violation)
			require.Equal(t, asJSON(t, found.Trace), asJSON(t, again.Trace))
		})
	}
}

func asJSON(t *testing.T, tr trace.Trace) string {
	text, err := json.Marshal(tr)
	require.NoError(t, err)
	return string(text)
}

func TestCorrectLocksAreNotAccused(t *testing.T) {
	for name, traits := range map[string][]trait{
		"reentrant":                   {watchdog, reentrant},
		"single use":                  {tells, singleUse},
		"bound to its context":        {watchdog, contextBound, reentrant},
		"releases by itself":          {endsWithCall, undoesAttempts},
		"blocks like a mutex":         {likeMutex},
		"pauses, insists, and fences": {watchdog, pausesAfterErr, insists, fences},
		"renews and tells":            {watchdog, tells},
		"hidden key":                  {hiddenKey, reentrant},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "single use" {
				testlevel.Long(t)
			}
			bounds := sequences.DefaultBounds()
			if !*whole {
				bounds.Length, bounds.OneObject = 3, !slices.Contains(traits, likeMutex)
			}
			found := sequences.Explore(t, subjectWith(traits...), bounds, nil)
			require.Equal(t, verdict.Holds, found.Verdict, "%s\n%s", found.Schedule, found.Report)
			require.Equal(t, bounds.Length, found.Length)
		})
	}
}

func TestAYearPassesForEveryKindOfLock(t *testing.T) {
	for name, test := range map[string]struct {
		traits []trait
		want   verdict.Verdict
	}{
		"counter from the clock": {[]trait{fences, fenceFromClock}, verdict.Holds},
		"still held":             {[]trait{fences, watchdog}, verdict.Holds},
		"ticker":                 {[]trait{fences, ticks, fenceFromClock}, verdict.Holds},
		"ticker, coarse clock":   {[]trait{fences, ticks, fenceFromStoppedClock}, verdict.Holds},
		"ticker, and a bug":      {[]trait{fences, ticks, fenceExpires}, verdict.Broken},
		"timer":                  {[]trait{repeatsTimer}, verdict.Holds},
		"timer, and a counter":   {[]trait{fences, repeatsTimer}, verdict.Holds},
		"timer, and the date":    {[]trait{fences, repeatsTimer, fenceOfTheDay}, verdict.Broken},
		"timer, and a bug":       {[]trait{fences, repeatsTimer, fenceExpires}, verdict.Broken},
	} {
		found, err := sequences.Replay(t, subjectWith(test.traits...), upTo(3), "Seq:a1.try,year,b1.try")
		require.NoError(t, err)
		require.Equal(t, test.want, found.Verdict, "%s\n%s", name, found)
		require.NotEqual(t, oracle.Sound, found.Violation.Invariant, name)
		require.Less(t, found.Trace[len(found.Trace)-1].At, time.Hour, name)
	}
}

// Only a lock with a Context can report that its watchdog has given up, so the others need not survive a fault.
func TestReentryKeepsTheExcuseOfAWatchdog(t *testing.T) {
	for _, fault := range []string{"renewal-late", "errors", "cut"} {
		found, err := sequences.Replay(t, subjectWith(watchdog, reentrant, stopsAtError), upTo(3), "Seq:a1.try,"+fault+",a1.try")
		require.NoError(t, err)
		require.Equal(t, verdict.Holds, found.Verdict, "%s", found)
	}
}

func TestTheYearDoesNotMoveTheClockOfAProgram(t *testing.T) {
	bounds := sequences.Bounds{Length: 3, OwnClock: true}
	for counter, want := range map[trait]verdict.Verdict{fenceFromStoppedClock: verdict.Holds, fenceExpires: verdict.Broken} {
		found, err := sequences.Replay(t, subjectWith(fences, counter), bounds, "Seq:a1.try,year,b1.try")
		require.NoError(t, err)
		found.Require(t, want, oracle.Fenced)
	}
}

// The witness that ends a timeline explains nothing, so the lines are those of the process that has lost or left its lock.
func TestAViolationNamesLinesOfTheLock(t *testing.T) {
	for schedule, traits := range map[string][]trait{
		"Seq:a1.try,wait,a1.unlock-late,a1.try": {tokenOfObject},
		"Seq:a1.try,a1.unlock-lost":             {watchdog, stopsAfterRelease},
	} {
		found, err := sequences.Replay(t, subjectWith(traits...), upTo(4), schedule)
		require.NoError(t, err)
		require.Regexp(t, `A sent .* at lock_test.go:\d+ and .* at lock_test.go:\d+`, found.String())
	}
}

// The run slows down a lock that polls, so the commands after its acquisition use up a part of its lease.
func TestALockIsNotBlamedForTheLatencyOfTheRun(t *testing.T) {
	for _, traits := range [][]trait{{}, {hiddenKey}, {watchdog}, {tells, watchdog, fences}} {
		found, err := sequences.Replay(t, subjectWith(append(traits, pollsQuickly, keepsRecords)...), upTo(2), "Seq:b1.try,a1.lock-late")
		require.NoError(t, err)
		require.Equal(t, verdict.Holds, found.Verdict, "%v\n%s", traits, found)
	}
}

// A real caller retries with the same TTL, after its client has waited for the reply.
func TestARetryMustGetAWholeLease(t *testing.T) {
	found, err := sequences.Replay(t, subjectWith(keepsOldLease), upTo(3), "Seq:a1.try-noreply,almost,a1.try")
	require.NoError(t, err)
	found.Require(t, verdict.Broken, oracle.Exclusion)
}

func TestTheWorstViolationIsReported(t *testing.T) {
	testlevel.Long(t)
	subject := subjectWith(watchdog, stopsAfterRelease, periodOfFirstTTL)
	bounds := sequences.Bounds{Length: 2, Faults: 1, OneObject: true}
	sequences.Explore(t, subject, bounds, nil).Require(t, verdict.Broken, oracle.NoOrphan)
	bounds.Length++
	sequences.Explore(t, subject, bounds, nil).Require(t, verdict.Broken, oracle.Exclusion)
}

func TestOnlyTheCheckedPromisesCount(t *testing.T) {
	testlevel.Long(t)
	for promise, want := range map[oracle.Invariant]verdict.Verdict{
		oracle.Told: verdict.Broken, oracle.Exclusion: verdict.Broken, oracle.OwnerOnly: verdict.Holds, oracle.NoOrphan: verdict.Holds,
	} {
		bounds := upTo(2)
		bounds.Check = []oracle.Invariant{promise}
		sequences.Explore(t, subjectWith(tells, keepsOldLease), bounds, nil).Require(t, want, promise)
	}
}

func TestTheScheduleHasTheEarlierSequencesThatABugNeeds(t *testing.T) {
	subject := subjectWith(watchdog, leaksSlots)
	found := sequences.Explore(t, subject, upTo(2), nil)
	found.Require(t, verdict.Broken, oracle.Exclusion)
	require.Regexp(t, `^[A-Za-z0-9:.,-]{1,100}$`, found.Schedule)

	again, err := sequences.Replay(t, subject, upTo(2), found.Schedule)
	require.NoError(t, err)
	require.Equal(t, found.Violation, again.Violation)

	rounds := strings.Split(strings.TrimPrefix(found.Schedule, "Seq:"), ",new,")
	require.Greater(t, len(rounds), 1)
	for i := range rounds {
		fewer, err := sequences.Replay(t, subject, upTo(2), "Seq:"+strings.Join(slices.Concat(rounds[:i], rounds[i+1:]), ",new,"))
		require.NoError(t, err)
		require.Equal(t, verdict.Holds, fewer.Verdict)
	}
}

func TestBoundsLimitTheSteps(t *testing.T) {
	var tried []string
	bounds := sequences.Bounds{Length: 3, OneObject: true}
	found := sequences.Explore(t, subjectWith(watchdog), bounds, func(soFar sequences.Result) bool {
		tried = append(tried, soFar.Schedule)
		return true
	})
	require.Len(t, tried, found.Schedules)
	require.Contains(t, tried, "Seq:b1.try,a1.lock,a1.unlock")
	require.NotRegexp(t, `a2|a3|new|`+faultySteps, strings.Join(tried, " "))
	require.IsNonDecreasing(t, lengths(tried))
}

func lengths(schedules []string) (all []int) {
	for _, schedule := range schedules {
		all = append(all, strings.Count(schedule, ","))
	}
	return all
}

func TestTheLimitOfCommandsStopsAtTheSameSequence(t *testing.T) {
	bounds := upTo(4)
	bounds.MaxCommands = 500
	found := sequences.Explore(t, subjectWith(watchdog), bounds, nil)
	require.Equal(t, verdict.Stopped, found.Verdict)
	require.Equal(t, 1, found.Length)
	require.Equal(t, found, sequences.Explore(t, subjectWith(watchdog), bounds, nil))
}

func TestAWaiterThatIsWokenHasTheSameTraceInEveryRun(t *testing.T) {
	traces := map[string]bool{}
	for range 20 {
		report, err := sequences.Replay(t, simulations.Stages()[4], upTo(3), "Seq:b1.try,a1.lock-late,cut")
		require.NoError(t, err)
		require.Equal(t, verdict.Holds, report.Verdict)
		traces[asJSON(t, report.Trace)] = true
	}
	require.Len(t, traces, 1)
}

func TestInvalidSchedulesAreRefused(t *testing.T) {
	for _, schedule := range []string{"Seq:", "Seq:a1.try,", "Seq:a1.steal"} {
		_, err := sequences.Replay(t, subjectWith(), upTo(1), schedule)
		require.Error(t, err, schedule)
	}
}
