// Package workshop defines the exercises, and judges the locks that readers write in them. Start with the list
// in this file. files.go reads and resets the files of an exercise, run.go judges them with package userlock,
// and missing_unlocks.go and mistakes.go find common mistakes. task.go reads the task, and shop.go adds the exercises
// of the ticket shop.
//
// Each exercise is a package that only its own test imports, so that the lab works while it does not compile.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package workshop

import (
	"fmt"
	"slices"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/judge"
)

// Exercise is a lock that the reader corrects. In the ticket shop it is a handler, and handler.go replaces lock.go.
type Exercise struct {
	Number  int
	Title   string
	Folder  string            // from the root of the repository
	From    string            // the stage that the starter is based on
	Given   []string          // files of that stage, which the reader does not change
	Answer  string            // the stage with a correct lock; "": lock.go.answer in Folder
	Short   bool              // lock.go.answer in Folder is a shorter answer than that stage
	Spared  []string          // rules of the contract that are not checked
	Earlier []string          // races in which the starter holds
	Race    string            // the race that breaks the starter: the task
	After   []string          // races and rules that the same mistake breaks, checked after Race
	Orders  []explorer.Bounds // explorations, after the races
	Next    string            // the command to type after the exercise
	Steps   []Step            // into which a long exercise is divided
}

// Step is a part of an exercise that can be solved before the next one is begun.
type Step struct {
	Title     string
	LastCheck string   // the step is done when this race, or this group of rules, holds
	rules     []string // are checked after the race of the exercise, instead of with the contract
}

var watchdogSteps = []Step{
	{"renew", rulesOfStep(1), []string{"context: alive while held", "context: independent of the wait"}},
	// The last rule has a TTL of a minute: a watchdog that is not stopped outlives it.
	{"stop", rulesOfStep(2), []string{"context: while held", "context: ends at unlock", "the key and its TTL"}},
	{"report the loss", "partition", []string{
		"context: the key was deleted", "context: acquired by another process", "context: Redis cannot be reached",
		"context: one failed renewal",
	}},
}

// Exercises returns one exercise for each stage, in their order, and then those with the mistakes of the articles.
// Each of them is a lock. Find also returns the exercises of the ticket shop, whose numbers follow.
func Exercises() []Exercise {
	return []Exercise{
		{
			Number: 1, Title: "acquire the lock with one command",
			Folder: "stage1_setnx/exercise", From: "stage1_setnx", Given: []string{"input.go"}, Answer: "stage1_setnx",
			Spared: subtle, Race: "crash-before-expire",
			Orders: []explorer.Bounds{noExpiry},
			Next:   commands.Make("lesson", "1", "change"),
		}, {
			Number: 2, Title: "store an owner token",
			Folder: "stage2_owner_token/exercise", From: "stage1_setnx", Given: []string{"input.go"}, Answer: "stage2_owner_token",
			Spared: subtle, Earlier: []string{"crash-before-expire"}, Race: "misdelete",
			Orders: []explorer.Bounds{noExpiry},
			Next:   commands.Make("lesson", "2", "change"),
		}, {
			Number: 3, Title: "compare and delete atomically",
			Folder: "stage3_lua/exercise", From: "stage2_owner_token", Given: []string{"input.go"}, Answer: "stage3_lua",
			Spared: subtle, Earlier: []string{"crash-before-expire", "misdelete"}, Race: "gc-pause",
			Orders: []explorer.Bounds{noExpiry, ownerOnly},
			Next:   commands.Make("lesson", "3", "change"),
		}, {
			Number: 4, Title: "wake a waiter on release",
			Folder: "stage4_blocking/exercise", From: "stage3_lua", Given: []string{"input.go", "unlock.lua"}, Answer: "stage4_blocking", Short: true,
			Spared: slices.Concat(subtle, waitsPerfectly), Earlier: []string{"crash-before-expire", "misdelete", "gc-pause", "holder-crash"}, Race: "handoff",
			Orders: []explorer.Bounds{noExpiryWaiting, lateSubscription, ownerOnlyOfTwo},
			Next:   commands.Make("lesson", "4", "change"),
		}, {
			Number: 5, Title: "renew the lease, and report its loss",
			Folder: "stage5_renewal/exercise", From: "stage3_lua", Given: []string{"input.go"}, Answer: "stage5_renewal", Short: true,
			Spared: slices.Concat(subtle, waitsPerfectly), Earlier: []string{"crash-before-expire", "misdelete", "gc-pause", "holder-crash", "handoff"}, Race: "overrun",
			After: []string{"partition"}, Steps: watchdogSteps,
			Orders: []explorer.Bounds{everyPromise, slowRenewal},
			Next:   commands.Make("lesson", "5", "change"),
		}, {
			Number: 6, Title: "a release that compares with itself (article 2)",
			Folder: "simulations/articles/exercise_self_compare", From: "stage2_owner_token", Given: []string{"input.go"},
			Spared: subtle, Earlier: []string{"crash-before-expire"}, Race: "misdelete",
			Orders: []explorer.Bounds{noExpiry}, After: []string{"almost the same token"},
			Next: commands.Make("exercise", "7"),
		}, {
			Number: 7, Title: "a token that all processes share (article 2)",
			Folder: "simulations/articles/exercise_constant_token", From: "stage3_lua", Given: []string{"input.go", "unlock.lua"},
			Spared: subtle, Earlier: []string{"crash-before-expire"}, Race: "misdelete",
			Orders: []explorer.Bounds{noExpiry, ownerOnly},
			Next:   commands.Make("exercise", "8"),
		}, {
			Number: 8, Title: "a time limit for sleeps only (article 3)",
			Folder: "simulations/articles/exercise_wait_budget", From: "stage3_lua", Given: []string{"input.go", "unlock.lua"},
			Spared: slices.Concat(subtle, waitsPerfectly, waitsAtAll), Earlier: []string{"crash-before-expire", "misdelete", "gc-pause", "handoff", "holder-crash"}, Race: "wait-budget",
			Orders: []explorer.Bounds{noExpiryWaiting, ownerOnlyOfTwo}, After: []string{"wait: cancelled"},
			Next: commands.Make("progress"),
		},
	}
}

// Rules that some exercises do not check.
var (
	// A lock with SetNX is accepted, although it treats a key of another type as a lock, and does not recognize
	// its own token.
	subtle = []string{"a key of another type", "a command sent twice"}
	// These need a second goroutine, another attempt after an error, a release that wakes one waiter at once, or
	// a check of the input before the lock subscribes.
	waitsPerfectly = []string{
		"wait: woken by the release", "wait: cancelled while a command hangs", "wait: invalid arguments", "wait: busy",
		"wait: already held", "wait: acquired too late",
		"wait: no connection, with a time limit", "wait: no connection, without a time limit",
		"wait: connection interrupted", "wait: a key of another type", "wait: a lost reply",
		"wait: a lost reply and another owner", "wait: several waiters", "wait: one release wakes one waiter",
	}
	// The lock of article 3 does not keep these.
	waitsAtAll = []string{
		"wait: time limit", "wait: cancelled", "wait: errors of the context", "wait: crashed holder",
		"wait: unlock after the context has ended",
	}
)

// Bounds of the explorations. SUBSCRIBE is no step of a schedule: only with a pause can a release happen between
// the last attempt of a waiter and its subscription.
var (
	basicPromises   = []judge.Invariant{judge.OwnerOnly, judge.Exclusion, judge.NoOrphan}
	noExpiry        = explorer.Bounds{Actors: 3, Expiries: -1, Check: basicPromises}
	noExpiryWaiting = explorer.Bounds{Actors: 2, Expiries: -1, Faults: 1, OnlyPauses: true, Check: append(slices.Clone(basicPromises), judge.BoundedWait)}
	ownerOnly       = explorer.Bounds{Actors: 3, Expiries: 2, Check: basicPromises[:1]}
	ownerOnlyOfTwo  = explorer.Bounds{Actors: 2, Expiries: 2, Check: basicPromises[:1]}
	everyPromise    = explorer.Bounds{Actors: 2, Expiries: 1, Check: append(slices.Clone(basicPromises), judge.BoundedWait, judge.Told)}

	// A waiter must try again when Redis has confirmed its subscription, and a lease counts from before its request.
	lateSubscription = explorer.Bounds{Actors: 2, Expiries: -1, Faults: 1, OnlyFaults: "u", Check: noExpiryWaiting.Check}
	slowRenewal      = explorer.Bounds{Actors: 1, Expiries: 1, Faults: 1, OnlyFaults: "z", Check: everyPromise.Check}
)

// Find returns the exercise with that number.
func Find(number string) (Exercise, error) {
	all := append(Exercises(), shopExercises()...)
	for _, e := range all {
		if fmt.Sprint(e.Number) == number {
			return e, nil
		}
	}
	return Exercise{}, fmt.Errorf("there is no exercise %q: they are 1 to %d", number, len(all))
}
