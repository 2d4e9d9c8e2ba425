package workshop

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/contract"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// afterFailedSet returns an exercise's answer that runs this code when its SET has failed.
func afterFailedSet(exercise int, name, code string) answer {
	const acquire, setGet = "l.acquire(ctx, token, ttl)", `"GET").Err()`
	line := map[int]string{
		1: "l.acquire(ctx, ttl)", 2: acquire, 3: acquire, 4: acquire, 5: "token, ttl).Result()",
		6: setGet, 7: setGet, 8: `"GET").Text()`,
	}[exercise]
	return answer{exercise: exercise, name: name, solved: true, edits: []edit{{line, line + onError(code)}}}
}

// afterFailedRelease returns an exercise's answer that runs this code when its release has failed.
func afterFailedRelease(exercise int, name, code string) answer {
	const release, script = "l.release(ctx, l.token)", "l.token).Int64()"
	line := map[int]string{
		2: release, 3: release, 4: release, 5: release, 6: "l.client.Del(ctx, key(l.name)).Result()\n\t}", 7: script, 8: script,
	}[exercise]
	return answer{exercise: exercise, name: name, solved: true, edits: []edit{{line, line + onError(code)}}}
}

func onError(code string) string { return "\nif err != nil && err != redis.Nil {\n" + code + "\n}" }

const (
	deleteKey     = "l.client.Del(ctx, key(l.name))"
	ifKeyHasToken = "if l.client.Get(ctx, key(l.name)).Val() == "
)

// afterFailedWait returns an exercise's answer whose Lock runs this code after an error from Redis.
func afterFailedWait(exercise int, name, code string) answer {
	body := "err := l.wait(ctx, ttl)\nif ctx.Err() != nil { return err }" + onError(code) + "\nreturn err\n"
	return answer{exercise: exercise, name: name, solved: true, edits: wrapLock(body)}
}

// failing expects the rule about recovery to fail with this story. Exercises 3 and 7 show a timeline first.
func failing(story string, a answer) answer {
	a.breaks, a.rule, a.story = "the rest of the contract", "After an error", story
	if a.exercise == 3 || a.exercise == 7 {
		a.breaks, a.rule, a.story = afterError.String(), "", ""
	}
	return a
}

func TestUnsafeRecoveryFails(t *testing.T) {
	testlevel.Long(t)
	const (
		inTryLock    = "key after TryLock lost a reply: expected it to stay"
		inLock       = "key after Lock lost a reply: expected it to stay"
		inUnlock     = "key after Unlock lost a reply: expected it to stay"
		takesAnyKey  = "if l.client.Exists(ctx, key(l.name)).Val() == 1 { return true, nil }"
		inBackground = "time.AfterFunc(time.Millisecond, func() { " + deleteKey + " })"
	)
	all := []answer{
		failing(inTryLock, afterFailedSet(2, "a cleanup in the background", inBackground)),
		failing(inUnlock, afterFailedRelease(2, "a fallback in the background", inBackground)),
	}
	for exercise := 1; exercise <= 8; exercise++ {
		all = append(all,
			failing(inTryLock, afterFailedSet(exercise, "a cleanup with DEL", deleteKey)),
			failing("expected false, got true", afterFailedSet(exercise, "any key counts as ours", takesAnyKey)))
		if exercise > 1 {
			all = append(all, failing(inUnlock, afterFailedRelease(exercise, "a fallback to DEL", deleteKey)))
		}
	}
	for _, exercise := range []int{4, 5, 8} {
		all = append(all, failing(inLock, afterFailedWait(exercise, "a cleanup in Lock", deleteKey)))
	}
	for _, exercise := range []int{3, 7} {
		all = append(all,
			failing("", afterFailedSet(exercise, "a cleanup with GET and DEL", ifKeyHasToken+"token { "+deleteKey+" }")),
			failing("", afterFailedRelease(exercise, "a fallback to GET and DEL", ifKeyHasToken+"l.token { "+deleteKey+" }")))
	}
	checkAnswers(t, all)
}

// Other mistakes can break the rule about recovery too, but its sentence wouldn't explain them.
func TestRecoveryIsCheckedLast(t *testing.T) {
	const recovery = "recovery after a lost reply"
	for _, stage := range simulations.Stages() {
		rules := contract.ExerciseRules(stage)
		require.Equal(t, recovery, rules[len(rules)-1].Name, stage.Name)
	}
	for _, e := range Exercises() {
		require.Contains(t, e.checklist().LastRules, recovery, "exercise %d", e.Number)
	}
}

// A learner runs a failure's schedule again after correcting the lock.
func TestReplayOfAFaultBlamesOnlyAWrongLock(t *testing.T) {
	testlevel.Long(t)
	for _, exercise := range []int{3, 7} {
		run := func(a answer, schedule string) userlock.Finding {
			judged, err := All()[exercise-1].Run(t.Context(), root, Request{Files: a.files(t), Schedule: schedule})
			require.NoError(t, err)
			require.NotEmpty(t, judged.Last().Verdict, judged.Compiler)
			return judged.Last()
		}
		correct := answer{exercise: exercise, solved: true}
		for _, wrong := range []answer{
			afterFailedSet(exercise, "GET and DEL", ifKeyHasToken+"token { "+deleteKey+" }"),
			afterFailedRelease(exercise, "DEL", deleteKey),
		} {
			found := run(wrong, "")
			require.Equal(t, found.Run.Violation, run(wrong, found.Replay()).Run.Violation, found.Replay())
			require.NotEqual(t, verdict.Broken, run(correct, found.Replay()).Verdict, found.Replay())
		}
		require.Equal(t, verdict.Stopped, run(correct, "AAABBB").Verdict, "a saved schedule still has three processes")
	}
}

func TestSafeRecoveryPasses(t *testing.T) {
	testlevel.Long(t)
	const release = "deleted, err = l.release(ctx, l.token)"
	all := []answer{
		afterFailedSet(1, "a repeated SET", "taken, err = l.acquire(ctx, ttl)"),
		afterFailedSet(2, "a cleanup with GET and DEL", ifKeyHasToken+"token { "+deleteKey+" }"),
		afterFailedSet(3, "our token counts as acquired", ifKeyHasToken+"token { taken, err = true, nil }"),
		afterFailedSet(3, "a repeated SET", "taken, err = l.acquire(ctx, token, ttl)"),
		afterFailedSet(3, "a repeated SET after a pause", "time.Sleep(time.Second)\ntaken, err = l.acquire(ctx, token, ttl)"),
		afterFailedRelease(2, "a repeated release", release),
		afterFailedRelease(3, "a repeated release", release),
		afterFailedRelease(3, "a repeated release after a pause", "time.Sleep(300 * time.Millisecond)\n"+release),
		afterFailedRelease(4, "a repeated release", release),
		afterFailedRelease(5, "a repeated release", release),
		afterFailedWait(4, "a repeated wait", "return l.wait(ctx, ttl)"),
	}
	for _, exercise := range []int{3, 4, 5, 7, 8} {
		all = append(all, afterFailedSet(exercise, "a cleanup that checks the token", deleteIfOurs+"[]string{key(l.name)}, token)"))
	}
	checkAnswers(t, all)
}
