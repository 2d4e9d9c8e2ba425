// Package racespec has Race, the type in which all races of the lab are written, and derives their expected verdicts.
//
// # Adding a race
//
// simulations/README.md has the steps. The name of a race has at most 19 characters. In its steps, MustOwn names the processes
// of which one must hold the lock; if none does, the run ends there. If another library breaks in the race, and its documentation
// says that it makes no such promise, you can cite that in peers/limitations.go; the verdict stays the same.
//
// If a fault can happen at any command of a call, as in gc-pause, the race tries one command after the other, and shows the
// first run that breaks the promise. The steps after World.PointMade are shown only if the lock breaks.
//
// # Adding a lock
//
// To test a lock once, use make judge. To give it a column in the tables of verdicts:
//
//  1. Copy beyond/native to a new package next to it, and write your lock in lock.go. Keep TestContract and the call of
//     checkInput, because every lock in the tables must keep the contract and reject a redis.Ring. Put each script into an
//     embedded .lua file and add it to labScripts in trace/meaning.go, so that timelines can explain its replies.
//     "make judge LOCK=simulations/beyond/NAME SHOW=all RULES=all" prints its verdicts, and the rules that it breaks.
//  2. Append it to beyond.Subjects, and use its index in TestContract. Its runs must be repeatable, so if the lock waits for
//     random times, set a fixed time in its Subject.
//  3. Append its name to Columns, and add it to waiting, renewing and nodes where they apply. The name can have up to 6 letters,
//     and no underscore. Add it to Breaks in each race in which the lock breaks, and run "go test ./simulations".
//  4. Add a column to peers/features.go, whose table must fit into 80 columns. Run "go test -tags long ." in simulations/peers,
//     and then "make peers SAVE=1", which needs redis-server.
//  5. Append its errors to lockErrors in realredis/contract_test.go.
//  6. Add the package to "Packages to import" in simulations/README.md, and describe the lock in docs/beyond.md with a
//     command that has STAGE=NAME. Do the same in the Chinese pages.
//  7. Run make docs and "go test -tags long -run TestOutput ./simulations/internal/cli/lab -update", review the diff, and run make test.
//     With more than eight locks, the table of make matrix is wider than 80 columns.
package racespec

import (
	"cmp"
	"slices"
	"time"

	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// A Race is a scenario together with its description and expected verdicts. The
// course's races are in packages simulations and beyond. The extra races that
// only make judge runs are in package races.
type Race struct {
	world.Scenario

	// Set these fields for a course race. Wrap Summary and What in i18n.Mark.
	Summary string   // what happens, in a few words, for a reader who has not begun the lessons
	Cost    string   // the cost of a failure, such as TwoHolders
	Breaks  []string // the locks that break; "articles" stands for all locks of the articles

	// The judge reads these fields. For a race of the course, races.All sets Solution and RealTTL.
	Solution   string        // the first lock that holds in it: the number of a stage, or "fenced"; "": no stage is about it
	RealTTL    time.Duration // see Lease; 0: a tenth of the TTL
	Watchdog   bool          // only for locks that renew their lease
	EarlyLoss  bool          // the lock may report a loss while it still owns the key
	Sequence   bool          // a sequence of calls that every lock must pass, such as races.FixedSequences
	OneProcess bool          // its lock objects are in one process, and share the variables of the lock's package

	// An extra race sets one of these fields instead of Story.
	StoryFor func(*world.World, Traits) // see For
	Calls    string                     // a schedule of package sequences, which never runs in real time
}

// Traits describe the lock and the clock that a race runs with.
type Traits struct {
	Renews   []string // the methods after which the lock sends commands by itself: "TryLock", "Lock"
	Notifies bool     // it reports its loss
	Constant bool     // its lease does not depend on the TTL
	Program  bool     // it has its own client, with its own timeouts
	RealTime bool

	ShortestTTL time.Duration // that a program's watchdog needs in real time; 0: the usual TTLs will do
}

// Further reports whether the race is not one of the course.
func (r Race) Further() bool { return r.StoryFor != nil || r.Calls != "" }

// Lease returns how long one TTL of the race takes in real time.
func (r Race) Lease() time.Duration { return cmp.Or(r.RealTTL, world.TTL/10) }

// For returns the scenario for a lock with these traits.
func (r Race) For(traits Traits) world.Scenario {
	if r.StoryFor != nil {
		r.Story = func(w *world.World) {
			if r.Watchdog && traits.Renews == nil {
				w.Skip(i18n.Text("the lock has no watchdog"))
			}
			// In the simulation, the explorer and the sequences find a loss that is reported without cause. A race about the
			// watchdog gives it a cause.
			if traits.RealTime && traits.Notifies && r.About == oracle.Exclusion && !r.Watchdog && !r.EarlyLoss {
				w.Check(oracle.Told)
			}
			r.StoryFor(w, traits)
		}
	}
	return r.Scenario
}

// What it costs if a lock breaks in a race.
var (
	TwoHolders     = i18n.Mark("two holders")
	Blocked        = i18n.Mark("blocked forever")
	BlockedForATTL = i18n.Mark("blocked for up to one TTL")
	LateWait       = i18n.Mark("waiting too long")
	WrongError     = i18n.Mark("a wrong error or result")
	LostEarly      = i18n.Mark("an avoidable lock loss")
)

// The locks with expected verdicts, and what they offer. Columns has the order of beyond.Columns.
var (
	Columns  = []string{"stage1", "stage2", "stage3", "stage4", "stage5", "fenced", "quorum", "native"}
	articles = []string{"simple", "owner", "lua", "setnx-expire", "lua-acquire", "try", "block-forever", "block-budget"}
	lesson4  = []string{"sleeping", "waking"} // these have a verdict only in handoff

	waiting  = []string{"stage4", "stage5", "fenced", "block-forever", "block-budget", "sleeping", "waking"}
	renewing = []string{"stage5", "fenced", "quorum"}
	nodes    = map[string]int{"quorum": 3} // the others have one
)

// Verdict returns the verdict that the race must give on a lock; "": none is expected.
func (r Race) Verdict(lock string) verdict.Verdict {
	ofArticle := slices.Contains(articles, lock)
	ofLesson4 := slices.Contains(lesson4, lock) && r.Name == "handoff"
	known := slices.Contains(Columns, lock) || ofArticle || ofLesson4
	switch {
	case !known:
		return ""
	case r.Waits && !slices.Contains(waiting, lock), r.Renews && !slices.Contains(renewing, lock), r.Nodes > max(nodes[lock], 1):
		return verdict.NotOffered
	case slices.Contains(r.Breaks, lock), ofArticle && slices.Contains(r.Breaks, "articles"):
		return verdict.Broken
	}
	return verdict.Holds
}

// Races has the races that Add has received, by name.
var Races = map[string]Race{}

// Add adds races to Races, and returns their scenarios. Call it only while a package is initialized.
func Add(races ...Race) (scenarios []world.Scenario) {
	for _, r := range races {
		Races[r.Name] = r
		scenarios = append(scenarios, r.Scenario)
	}
	return scenarios
}

// The names of the races on which the advice of make judge depends.
const (
	CrashBeforeExpire = "crash-before-expire"
	Partition         = "partition"
	StopTheWorld      = "stop-the-world"
)
