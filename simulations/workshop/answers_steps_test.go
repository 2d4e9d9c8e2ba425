package workshop

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/judge"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

const (
	renewTodo = "// TODO step 1: renew the lease in a loop.\n"
	stopTodo  = "// TODO step 2: end w.ctx, and wait for renew.\n"

	renewLoop = `for {
		time.Sleep(ttl / 3)
		n, err := extend.Run(w.ctx, l.client, []string{key(l.name)}, token, ttl.Milliseconds()).Int64()
		if err != nil || n == 0 {
			return
		}
	}
`
)

var (
	extendScript  = edit{"var unlock = ", "var extend = redis.NewScript(`if redis.call('GET', KEYS[1]) == ARGV[1] then\nhint 0end return 0`)\nvar unlock = "}
	firstStep     = []edit{extendScript, {renewTodo, renewLoop}}
	stopsAndWaits = edit{stopTodo, "w.cancel(ErrNotHeld)\n<-w.done\n"}
	wakesAtStop   = edit{"time.Sleep(ttl / 3)", "select {\ncase <-time.After(ttl / 3):\ncase <-w.ctx.Done():\nreturn\n}"}
)

// stepByStep has the answers of a reader who does what each step of exercise 5 asks, and no more.
var stepByStep = []answer{
	{exercise: 5, name: "step 1", breaks: "the rules of step 2", edits: firstStep},
	{exercise: 5, name: "step 1 with a select", breaks: "the rules of step 2", edits: append(slices.Clone(firstStep), wakesAtStop)},
	{exercise: 5, name: "steps 1 and 2", breaks: "the rules of step 3", edits: append(slices.Clone(firstStep), wakesAtStop, stopsAndWaits)},
	{
		exercise: 5, name: "a Duration as the new TTL", breaks: "the rules of step 1", advice: "nanoseconds",
		edits: []edit{extendScript, {renewTodo, "hint 1"}, {stopTodo + "\treturn nil\n", "hint 2"}, {"token, ttl.Milliseconds()", "token, ttl"}},
	},
	{exercise: 5, name: "the third hint of 5", edits: []edit{extendScript, {renewTodo, "hint 1"}, {stopTodo + "\treturn nil\n", "hint 2"}}},
}

// The exercise does not ask for this rule, but readers copy the answer.
func TestAnswerToExercise4ChecksItsInputBeforeItSubscribes(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	e := Exercises()[3]
	e.Spared = slices.DeleteFunc(e.Spared, func(rule string) bool { return rule == "wait: invalid arguments" })
	files, err := e.Solution(root)
	require.NoError(t, err)
	judged, err := e.Run(t.Context(), root, Request{Files: files})
	require.NoError(t, err)
	require.True(t, judged.Done(), "%s %+v", judged.Crash, judged.Last())
}

// The exercise tries no faults, but make judge does.
func TestAnswerToExercise5PassesTheJudge(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	e := Exercises()[4]
	files, err := e.Solution(root)
	require.NoError(t, err)
	lock := userlock.Lock{Folder: e.Folder, Files: files, Bounds: userlock.DefaultBounds(), Offline: true}
	lock.Bounds.Check = []judge.Invariant{judge.OwnerOnly, judge.Exclusion, judge.Told}
	judged, err := lock.Run(t.Context(), root, nil)
	require.NoError(t, err)
	conclusion := judged.Conclude(lock)
	require.Equal(t, verdict.Holds, conclusion.Verdict, "%s %v", conclusion.Reason, conclusion.Broken)
}
