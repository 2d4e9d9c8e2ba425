// Package simulations defines the races, one in each file, with the locks that break in it. Play runs a race on a
// lock. Package world executes the steps of a race. Start with this file; then read misdelete.go or any other race,
// staircase.go (the list of the races) and stages.go.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package simulations

import (
	"testing"

	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// Play runs a race with the subject's lock and reports the verdict. If the race has a fault at an
// unspecified command of a call, Play runs it once for each command of the call, until a run breaks
// the promise. The verdict is about the promise of the race, and about those in also; other promises may
// break as well, and have races of their own. Play never fails t because of a verdict.
//
// All processes share the package variables of the lock, which real processes do not, and a sync.Mutex
// that is held while a command is running stops the clock. "make judge" has neither limitation: it builds
// the package once for each process, with other mutexes. See simulations/docs/judge-your-lock.md.
//
// To judge a lock of your own:
//
//	func TestOwnLock(t *testing.T) {
//		mine := locks.Subject{Name: "mine", New: func(client redis.UniversalClient, name string) locks.Locker {
//			return lua.New(client, name) // yours; its key is lock:{name}, or mine.Key says which
//		}}
//		for _, race := range simulations.Scenarios() {
//			want := simulations.Expected(race.Name, "stage3") // the stage that yours should match
//			report := simulations.Play(t, race, mine)
//			require.Equal(t, want, report.Verdict, "%s\n%s", race.Name, report)
//		}
//		require.Equal(t, verdict.Holds, explorer.Explore(t, mine, explorer.Bounds{Faults: 1}).Verdict)
//	}
func Play(t *testing.T, s world.Scenario, subject locks.Subject, also ...judge.Invariant) verdict.Report {
	t.Helper()
	return NewRunner(subject).Play(t, s, also...)
}

// ttl is the lease in every race.
const ttl = world.TTL
