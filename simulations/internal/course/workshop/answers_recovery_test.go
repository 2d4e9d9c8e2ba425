package workshop

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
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

// afterFailedRenewal returns exercise 5's answer whose watchdog counts its failures and runs this code after each one.
func afterFailedRenewal(name, code string) answer {
	return answer{exercise: 5, name: name, solved: true, edits: []edit{
		{"defer ticker.Stop()", "defer ticker.Stop()\nfailures := 0"},
		{"case err != nil: // try again in the next iteration", "case err != nil:\nfailures++\n" + code},
	}}
}

// failing expects the rule about recovery to fail with this story.
func failing(story string, a answer) answer {
	a.breaks, a.rule, a.story = "the rest of the contract", "After an error", story
	return a
}

// explored expects the exploration of errors to show a timeline, with the same advice as the rule.
func explored(a answer) answer {
	a.breaks, a.advice = afterError.String(), "It is enough to return the error"
	return a
}

// unsafe expects a timeline in the exercises that explore errors, and the rule in the others.
func unsafe(story string, a answer) answer {
	if slices.Contains(atomicExercises, a.exercise) {
		return explored(a)
	}
	return failing(story, a)
}

var atomicExercises = []int{3, 4, 5, 7, 8}

func TestUnsafeRecoveryFails(t *testing.T) {
	testlevel.Long(t)
	const (
		inTryLock    = "key after TryLock lost a reply: expected it to stay"
		inLock       = "key after Lock lost a reply: expected it to stay"
		inUnlock     = "key after Unlock lost a reply: expected it to stay"
		inWatchdog   = "key after a renewal lost its reply: expected it to stay"
		onlyOthers   = `l.client.Eval(w.ctx, "if redis.call('GET', KEYS[1]) ~= ARGV[1] then redis.call('DEL', KEYS[1]) end return 0", []string{key(l.name)}, token)`
		takesAnyKey  = "if l.client.Exists(ctx, key(l.name)).Val() == 1 { return true, nil }"
		inBackground = "time.AfterFunc(time.Millisecond, func() { " + deleteKey + " })"
	)
	all := []answer{
		failing(inTryLock, afterFailedSet(2, "a cleanup in the background", inBackground)),
		failing(inUnlock, afterFailedRelease(2, "a fallback in the background", inBackground)),
		failing("got an overwritten value",
			afterFailedSet(2, "a cleanup that overwrites", `l.client.Set(ctx, key(l.name), "", redis.KeepTTL)`)),
		failing("got a changed TTL",
			afterFailedSet(1, "a cleanup that shortens the lease", "l.client.PExpire(ctx, key(l.name), ttl)")),
		failing("got a changed TTL",
			afterFailedSet(2, "a cleanup that extends the lease", "l.client.Expire(ctx, key(l.name), time.Hour)")),
		failing(inUnlock, answer{exercise: 2, name: "only the DEL is repeated", solved: true, edits: []edit{
			{"return l.client.Del(", "if n, err := " + deleteKey + ".Result(); err == nil { return n, nil }\nreturn l.client.Del("},
		}}),
		failing(inUnlock, answer{exercise: 2, name: "a second Unlock that skips the check", solved: true, edits: []edit{
			{"type Lock struct {", "type Lock struct {\nchecked string"},
			{"owner, err := l.client.Get(", "if l.checked == token { return " + deleteKey + ".Result() }\nowner, err := l.client.Get("},
			{"// Stage 3 fixes this gap", "l.checked = token\n//"},
		}}),
		failing(inLock, answer{exercise: 4, name: "a cleanup after a failed PTTL", solved: true, edits: []edit{
			{"PTTL(ctx, key(l.name)).Result()", "PTTL(ctx, key(l.name)).Result()" + onError(deleteKey)},
		}}),
		failing(inWatchdog, afterFailedRenewal("DEL after two failed renewals", "if failures == 2 && ttl < time.Second { "+onlyOthers+" }")),
		failing(inWatchdog, afterFailedRenewal("DEL if a read succeeds after a failed renewal",
			`if ttl < time.Second && l.client.Get(w.ctx, key(l.name)).Val() == "another" { `+onlyOthers+" }")),
	}
	for exercise := 1; exercise <= 8; exercise++ {
		all = append(all,
			unsafe(inTryLock, afterFailedSet(exercise, "a cleanup with DEL", deleteKey)),
			unsafe("expected false, got true", afterFailedSet(exercise, "any key counts as ours", takesAnyKey)))
		if exercise > 1 {
			all = append(all, unsafe(inUnlock, afterFailedRelease(exercise, "a fallback to DEL", deleteKey)))
		}
	}
	for _, exercise := range []int{4, 5, 8} {
		all = append(all, failing(inLock, afterFailedWait(exercise, "a cleanup in Lock", deleteKey)))
	}
	for _, exercise := range atomicExercises {
		all = append(all,
			explored(afterFailedSet(exercise, "a cleanup with GET and DEL", ifKeyHasToken+"token { "+deleteKey+" }")),
			explored(afterFailedRelease(exercise, "a fallback to GET and DEL", ifKeyHasToken+"l.token { "+deleteKey+" }")))
	}
	checkAnswers(t, all)
}

func TestFallbackOfARenewalMustBeAtomic(t *testing.T) {
	testlevel.Long(t)
	var all []answer
	for name, write := range map[string]string{"PEXPIRE": "PExpire(w.ctx, key(l.name), ttl)", "SET": "Set(w.ctx, key(l.name), token, ttl)"} {
		a := afterFailedRenewal("GET and "+name, "if l.client.Get(w.ctx, key(l.name)).Val() == token { l.client."+write+" }")
		a.breaks, a.rule = "the rules of step 1", "One script must compare and renew"
		all = append(all, a)
	}
	checkAnswers(t, all)
}

func TestReadIsNoRenewal(t *testing.T) {
	testlevel.Long(t)
	var all []answer
	for name, found := range map[string]string{
		"GET": "l.client.Get(w.ctx, key(l.name)).Val() == token", "EXISTS": "l.client.Exists(w.ctx, key(l.name)).Val() == 1",
	} {
		a := afterFailedRenewal(name+" counts as a renewal", "if "+found+" { "+resetTimer+" }")
		a.breaks, a.rule = "the rules of step 3", "Only a successful renewal"
		all = append(all, a)
	}
	checkAnswers(t, all)
}

func TestResultNamesTheMistakeAfterAnError(t *testing.T) {
	testlevel.Long(t)
	noRetry := func(name, code string) answer {
		a := afterFailedRenewal(name, "if w.ctx.Err() == nil && !errors.Is(err, context.Canceled) { "+code+" }")
		a.breaks, a.advice = "the rules of step 3", "neither stop nor sleep"
		return a
	}
	fallback := afterFailedRenewal("a fallback to PEXPIRE", "l.client.PExpire(context.Background(), key(l.name), ttl)")
	fallback.breaks, fallback.advice = everyPromise.String(), "wait for the next renewal"
	checkAnswers(t, []answer{
		noRetry("a watchdog that gives up", "time.Sleep(timeLeft(sent, ttl))\nreturn"),
		noRetry("a watchdog that sleeps", "time.Sleep(600 * time.Millisecond)"),
		fallback,
		{
			exercise: 4, name: "a subscription that stays after an error", solved: true,
			crash: "leaves a subscription open", rule: "close its subscription on every return path",
			edits: []edit{
				{"defer wake.Close()", "failed := false\ndefer func() { if !failed { wake.Close() } }()"},
				{"PTTL(ctx, key(l.name)).Result()", "PTTL(ctx, key(l.name)).Result()\nfailed = err != nil && ctx.Err() == nil"},
			},
		},
	})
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
		run := func(a answer, schedule string) findings.Finding {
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
		afterFailedRenewal("a repeated renewal", "extend.Run(w.ctx, l.client, []string{key(l.name)}, token, ttl.Milliseconds())"),
		{exercise: 5, name: "a release when the lock is lost", solved: true, edits: []edit{
			{"w.cancel(ErrLost)\n\t})", "w.cancel(ErrLost)\n_, _ = l.release(context.Background(), token)\n})"},
		}},
	}
	for _, exercise := range atomicExercises {
		all = append(all, afterFailedSet(exercise, "a cleanup that checks the token", deleteIfOurs+"[]string{key(l.name)}, token)"))
	}
	checkAnswers(t, all)
}
