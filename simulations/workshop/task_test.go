package workshop

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/contract"
)

// statedBy has, for each rule that an exercise checks, words with which a task states it. The rules without words are
// what makes something a lock.
var statedBy = map[string]string{
	"acquire, release and acquire again": "", "two names": "", "many locks on one client": "", "wait: a free lock": "",

	"acquire again after expiry":           "can acquire the lock again",
	"unlock after expiry":                  "If the key is gone",
	"false while another process holds it": "TryLock returns false",
	"the key and its TTL":                  "Do not use a second key",
	"almost the same token":                "has another token",
	"a new token":                          "a new, random token",
	"no connection":                        "cannot reach Redis",
	"unlock without a connection":          "cannot reach Redis",
	"lost reply to unlock":                 "Unlock can be called again",

	"invalid arguments": "checks and errors", "unlock without lock": "checks and errors", "lock twice": "checks and errors",
	"a shared lock": "checks and errors", "busy": "checks and errors", "many goroutines": "checks and errors",
	"many goroutines that unlock": "checks and errors", "unlock with an ended context": "checks and errors",
	"context: not held": "While no lock is held",

	"wait: time limit":                         "When ctx ends",
	"wait: cancelled":                          "When ctx ends",
	"wait: errors of the context":              "the error of ctx",
	"wait: crashed holder":                     "If the holder crashes",
	"wait: unlock after the context has ended": "even if its ctx has ended",

	"context: alive while held":            "Every third of the TTL",
	"context: independent of the wait":     "has the values of the ctx",
	"context: while held":                  "ends the context",
	"context: ends at unlock":              "No renewal may follow",
	"context: the key was deleted":         "finds no key",
	"context: acquired by another process": "or another token",
	"context: Redis cannot be reached":     "99 percent of the TTL",
	"context: one failed renewal":          "try again",
}

func TestTasksStateTheRulesThatAreChecked(t *testing.T) {
	task := func(number int) string {
		text, err := All()[number-1].Task(root)
		require.NoError(t, err)
		return text
	}
	for _, e := range Exercises() {
		text, stage := task(e.Number), simulations.Stages()[2]
		if strings.Contains(text, "rules of exercise 3") {
			text, stage = text+task(3), simulations.Stages()[3]
		} else if strings.Contains(text, "rules of exercises 3 and 4") {
			text, stage = text+task(3)+task(4), simulations.Stages()[4]
		}
		for _, rule := range contract.Rules(stage) {
			spared := slices.Contains(e.Spared, rule.Name) && !slices.Contains(e.After, rule.Name)
			if spared || e.Number == 1 && strings.Contains(rule.Name, "token") { // its lock has none
				continue
			}
			require.Contains(t, statedBy, rule.Name)
			require.Contains(t, text, statedBy[rule.Name], "exercise %d: %s", e.Number, rule.Name)
		}
	}
}

func TestEveryExerciseHasTheSameGoTest(t *testing.T) {
	first, err := os.ReadFile(Exercises()[0].path(root, testFile))
	require.NoError(t, err)
	for _, e := range All() {
		text, err := os.ReadFile(e.path(root, testFile))
		require.NoError(t, err)
		require.Equal(t, string(first), string(text), e.Folder)
	}
}

// make next carries every comment into the later exercises, except for the task and the TODO lines. So only those may
// describe a flaw that an exercise corrects.
func TestCarriedCommentsDescribeNoFlaw(t *testing.T) {
	for _, e := range Exercises()[:4] {
		text := starter(t, e.Number)
		require.NotRegexp(t, `//.*(owner|deletes the key\.|a moment ago|DEL|error of ctx or)`, string(withoutTask(text, text)), e.Number)
	}
}
