// Package beyond has three locks that go beyond the stages. Two of them solve problems that no stage
// can: fenced has a fencing token, for a store that refuses late writes, and quorum locks a majority of
// several Redis servers. The third, native, is stage 3 without a script. simulations/docs/beyond.md describes them.
package beyond

import (
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond/fenced"
	"redislocklab/simulations/beyond/native"
	"redislocklab/simulations/beyond/quorum"
	"redislocklab/simulations/internal/check/racespec"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// Subjects returns the three locks. The quorum has three nodes.
func Subjects() []locks.Subject {
	return []locks.Subject{
		{
			Name:  "fenced",
			New:   func(c redis.UniversalClient, n string) locks.Locker { return fenced.New(c, n) },
			Keeps: ":fence",
		},
		{
			Name:   "quorum",
			Nodes:  3,
			NewOn:  func(c []redis.UniversalClient, n string) locks.Locker { return quorum.New(c, n) },
			Counts: true,
		},
		{
			Name: "native",
			New:  func(c redis.UniversalClient, n string) locks.Locker { return native.New(c, n) },
		},
	}
}

// Columns returns all locks with expected verdicts: the stages, and the three of this package.
func Columns() []locks.Subject { return slices.Concat(simulations.Stages(), Subjects()) }

// Rows returns all races: those of package simulations, and those of Scenarios.
func Rows() []world.Scenario { return slices.Concat(simulations.Scenarios(), Scenarios()) }

// ttl is the lease in every scenario.
const ttl = 10 * time.Second

// Scenarios returns the races that only fenced and quorum can take part in.
func Scenarios() []world.Scenario { return slices.Clone(scenarios) }

// In these races, Breaks considers only fenced and quorum.
var scenarios = racespec.Add([]racespec.Race{
	{
		Scenario: world.Scenario{
			Name: "fence-lost", About: oracle.Fenced, OwnServers: true, Story: fenceLost,
			What: i18n.Mark("a failover loses the lock and its fencing token counter"),
		},
		Breaks: []string{"fenced"},
	},
	{
		Scenario: world.Scenario{
			Name: "node-down", About: oracle.Exclusion, Nodes: 3, OwnServers: true, Story: nodeDown,
			What: i18n.Mark("a node crashes, and the lock keeps working on the others"),
		},
	},
	{
		Scenario: world.Scenario{
			Name: "restart-empty", About: oracle.Exclusion, Nodes: 3, OwnServers: true, Story: restartEmpty,
			What: i18n.Mark("a node loses its keys and restarts before the lease expires"),
		},
		Breaks: []string{"quorum"},
	},
	{
		Scenario: world.Scenario{
			Name: "restart-late", About: oracle.Exclusion, Nodes: 3, OwnServers: true, Story: restartLate,
			What: i18n.Mark("a node loses its keys and stays down for longer than any TTL"),
		},
	},
	{
		Scenario: world.Scenario{
			Name: "clock-jump", About: oracle.Exclusion, Nodes: 3, OwnServers: true, Story: clockJump,
			What: i18n.Mark("a node's clock jumps, so the lease expires too early there"),
		},
		Breaks: []string{"quorum"},
	},
}...)

// The failover loses the lock and the counter of its tokens, so that the same token is issued twice.
func fenceLost(w *world.World) {
	a, b := w.A, w.B
	w.Redis[0].Detach()
	a.TryLock(ttl)
	w.MustOwn(a)
	w.Redis[0].Failover()
	b.TryLock(ttl)
	b.Write()
	a.Write()
}

// One of three nodes crashes while A works, and is still down when B tries.
func nodeDown(w *world.World) {
	a, b := w.A, w.B
	a.TryLock(ttl)
	w.MustOwn(a)
	w.Redis[0].Crash()
	b.TryLock(ttl)
	w.Check(oracle.Honest)
	w.Advance(ttl + ttl/2)
	w.MustKeep(a) // A renews the lease on the other nodes
	a.Unlock()
	b.TryLock(ttl)
	w.MustOwn(b)
}

// A holds nodes 1 and 2. Node 2 restarts without its keys, and B acquires nodes 2 and 3.
func restartEmpty(w *world.World) {
	lockTwoNodes(w)
	w.Redis[1].Crash()
	w.Redis[1].Restart()
	w.B.TryLock(ttl)
}

// The same, but node 2 stays down for longer than the lease. A has been told of the loss by then.
func restartLate(w *world.World) {
	lockTwoNodes(w)
	w.Redis[1].Crash()
	w.Advance(ttl + time.Second)
	w.Redis[1].Restart()
	w.B.TryLock(ttl)
	w.MustOwn(w.B)
}

// A holds nodes 1 and 2. The clock of node 2 jumps past the end of the lease.
func clockJump(w *world.World) {
	lockTwoNodes(w)
	w.Redis[1].JumpClock(ttl)
	w.B.TryLock(ttl)
}

// lockTwoNodes lets A acquire the lock on nodes 1 and 2, while node 3 is down.
func lockTwoNodes(w *world.World) {
	w.Redis[2].Crash()
	w.A.TryLock(ttl)
	w.MustOwn(w.A)
	w.Redis[2].Restart()
	w.Advance(time.Second)
}
