// Package workshop defines the exercises, and judges the code that readers write in them. Start with the list
// in list.go, which adds those of package shopcheck.
// files.go reads and resets the files of an exercise, run.go judges them with package userlock,
// declarations.go checks them before they are built, and mistakes.go and timing.go find common mistakes.
//
// Each exercise is a package that only its own test imports, so that the lab works while it does not compile.
//
// # How a lock is checked
//
// The checks stop at the first failure, in this order:
//
//  1. The contract, which has the rules of the task.
//  2. The races in which the starter holds, and the race of the exercise.
//  3. Every interleaving, within bounds.
//  4. The rest of the contract, which ends with what the lock does after an error.
//
// The contract includes contract.ExerciseRules, which make judge does not check.
//
// Exercises 4 and 5 check their steps in order, and the races of the starter last. A watchdog that never ends fails only in step
// 2 of exercise 5. Some exercises end with another race or rule that the same bug breaks. What the reader's code prints is shown
// for the failing run only. Correct solutions for earlier starters must still pass.
//
// When an attempt succeeds after its context is done, a select can have two ready cases, and Go picks one at random. So
// an exercise runs the race wait-budget and the rule "wait: a reply after the deadline" up to 20 times, also with RACE=.
//
// # After a failed command
//
// Exercises 1 to 8 lose the reply to each of the first five commands of TryLock, Lock and (with an owner token) Unlock in turn,
// and exercise 5 loses up to five of its watchdog's replies in a row. Another holder's key must keep its value and its TTL, and
// only a renewal extends a lease. In exercises 3, 4, 5, 7 and 8, a cleanup or a fallback must also be atomic, whichever request or
// reply is lost. Exercises 9 to 13 lose any one reply while the next buyer arrives. It is safe to return the error, to repeat
// a command that checks the owner token, or to clean up with the release script. A waiter may not change a newcomer's key either.
//
// # What is not checked
//
// Exercises 2 and 7 accept an owner token made from the clock's nanoseconds.
//
// Exercises 4, 5 and 8 watch a waiter for a minute while the holder renews its lease, so they miss a waiter that evicts the
// holder only later. They limit it to 100 commands per second, so they also miss one that counts more than 6,000
// attempts first.
//
// Exercises 4 and 5 require less than their stages, and have shorter answers: a waiter need not recover from a lost reply.
// Polling solves step 1 of exercise 4, and passes exercise 5. Step 2 of exercise 4 allows 12 commands in a wait of 9 seconds, not
// counting PING and the handshake. Step 2 of exercise 5 can't pause a watchdog between two Go statements, so it misses the
// rare deadlock of one that checks its context just before it locks Unlock's mutex. Exercise 5 accepts an Unlock that
// doesn't wait for its watchdog, because stage 5's doesn't either.
//
// Exercise 8 accepts a Lock that finishes a short sleep after its context is done, or that retries after errors. It doesn't
// check which error Lock returns, a call of Lock on a *Lock that is held or busy, or a second key that expires. It never lets
// SUBSCRIBE hang. Exercises 4, 5 and 8 give a Lock that has given up one second to clean up, and miss a refused attempt in that time.
// Exercise 8 also accepts a goroutine that checks ctx.Err and then sends its result on a buffered channel, although the key
// stays behind if the context is cancelled between the check and Lock's select. A select with an unbuffered channel is safe.
//
// None of exercises 9 to 13 tries a database error or a cancelled request.
//
// # Adding an exercise
//
// simulations/README.md has the steps. The first line of a starter is "// Exercise 17: TITLE.", and the rest of that comment is
// the task, which must state every rule that is checked. "// TODO" marks the place to change. For a handler, the title and the
// task state a symptom, the TODO is the first line of the function, and the first hint names the mistake.
//
// The entry of a lock in list.go names the stage that it is based on, its races and explorations, and the rules of the contract
// that it is spared; an optional lock also has a Mistake. The entry of a handler in shopcheck/exercises.go names the
// first situation in which the starter fails, and the situations that it adds to the basic ones. Its folder must be
// shop/exercise with its number. An exercise that begins a new part of the course has a Heading.
//
// make check-postgres-tests also runs the starter and the answer of a handler on real servers.
package workshop

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
)

// Exercise is a lock that the reader corrects. In the ticket shop it is a handler, and handler.go replaces lock.go.
// Its texts are English, and are translated when they are printed.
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

	withRace []string // races that belong to the first step, like Race
	methods  []method // that the lock needs besides TryLock and Unlock

	Heading  string // of the part of the course that begins with this exercise
	Mistake  string // of the starter, for the table of that part; "": the reader has to find it
	Optional bool   // make next leaves it out, and make progress suggests the others first
}

// Step is a part of an exercise that can be solved before the next one is begun.
type Step struct {
	Title     string
	LastCheck string           // the step is done when this race, or this group of rules, holds
	Promise   oracle.Invariant // that its work is about; "": it has only rules
	rules     []string         // are checked after the race of the exercise, instead of with the contract
}

// All returns the exercises of both kinds, in their order.
func All() []Exercise {
	all := append(lockEntries(), handlerEntries()...)
	slices.SortStableFunc(all, func(a, b Exercise) int { return a.Number - b.Number })
	for i, e := range all {
		if e.Next == "" {
			all[i].Next = e.commandAfter(all[i+1:])
		}
	}
	return all
}

// commandAfter leads to the next of the later exercises that belongs with e, or else to the solution of its lesson.
func (e Exercise) commandAfter(later []Exercise) string {
	for _, next := range later {
		if next.Optional == e.Optional && next.Lesson() == e.Lesson() {
			return commands.Make("exercise", fmt.Sprint(next.Number))
		}
	}
	switch {
	case e.Optional:
		return commands.Make("progress")
	case e.Lesson() == "shop":
		return commands.Make("shop", "", "", "change")
	}
	return commands.Make(e.Lesson(), "change")
}

// Lesson returns the lesson that the exercise belongs to, as make next names it: "3", "shop" or "payment". It is
// "articles" for the locks of the articles, which have none.
func (e Exercise) Lesson() string {
	handler, _ := shopcheck.ExerciseIn(e.Folder)
	return cmp.Or(handler.Lesson, commands.Stage(path.Dir(e.Folder)))
}

// Exercises returns the exercises that are locks: one for each stage, in their order, and then those with the mistakes
// of the articles.
func Exercises() []Exercise { return slices.DeleteFunc(All(), Exercise.IsHandler) }

// Find returns the exercise with that number.
func Find(number string) (Exercise, error) {
	all := All()
	for _, e := range all {
		if fmt.Sprint(e.Number) == number {
			return e, nil
		}
	}
	return Exercise{}, i18n.Errorf("there is no exercise %q: choose one from 1 to %d", number, len(all))
}

// IsHandler reports whether the reader corrects a handler of the ticket shop, and not a lock.
func (e Exercise) IsHandler() bool {
	_, found := shopcheck.ExerciseIn(e.Folder)
	return found
}

// File returns the name of the file that the reader edits.
func (e Exercise) File() string {
	if e.IsHandler() {
		return shopcheck.HandlerFile
	}
	return "lock.go"
}
