// Package beyond has three locks that go beyond the stages. Two of them solve problems that no stage
// can: fenced has a fencing token, for a store that refuses late writes, and quorum locks a majority of
// several Redis servers. The third, native, is stage 3 without a script. simulations/docs/beyond.md describes them.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package beyond

import (
	"slices"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond/fenced"
	"redislocklab/simulations/beyond/native"
	"redislocklab/simulations/beyond/quorum"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/world"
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
