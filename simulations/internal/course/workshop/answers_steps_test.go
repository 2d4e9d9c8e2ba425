package workshop

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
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
	extendScript  = edit{"var unlock = ", "var extend = redis.NewScript(`if redis.call('GET', KEYS[1]) == ARGV[1] then\nreturn redis.call('PEXPIRE', KEYS[1], ARGV[2]) end return 0`)\nvar unlock = "}
	firstStep     = []edit{extendScript, {renewTodo, renewLoop}}
	stopsAndWaits = edit{stopTodo, "w.cancel(ErrNotHeld)\n<-w.done\n"}
	wakesAtStop   = edit{"time.Sleep(ttl / 3)", "select {\ncase <-time.After(ttl / 3):\ncase <-w.ctx.Done():\nreturn\n}"}
	reportsLoss   = edit{"body stop", "w.cancel(ErrNotHeld)\n<-w.done\nif err := context.Cause(w.ctx); err == ErrLost {\nreturn err\n}\nreturn nil\n"}

	thirdHintOf5 = hintSteps(5, 3, nil)
)

// stepByStep has the answers of a reader who does what each step of exercise 5 asks, and no more.
var stepByStep = []answer{
	{exercise: 5, name: "step 1", breaks: "the rules of step 2", edits: firstStep},
	{exercise: 5, name: "step 1 with a select", breaks: "the rules of step 2", edits: append(slices.Clone(firstStep), wakesAtStop)},
	{exercise: 5, name: "step 1 with a loop that never ends", breaks: "the rules of step 2", edits: append(slices.Clone(firstStep),
		edit{"err != nil || n == 0", "err == nil && n < 0"})},
	{exercise: 5, name: "step 1 with wg.Go", breaks: "the rules of step 2", edits: append(hintSteps(5, 1, nil),
		edit{"go func() {", "new(sync.WaitGroup).Go(func() {"}, edit{"}()\n\treturn w", "})\n\treturn w"})},
	{exercise: 5, name: "a renewal without the token check", breaks: "the rules of step 1", rule: "only if it still has our token",
		edits: append(slices.Clone(firstStep), edit{"if redis.call('GET', KEYS[1]) == ARGV[1] then\nreturn", "if true then return"})},
	{exercise: 5, name: "a leak that only the contract finds", breaks: "the rules of step 2", crash: "The lock leaves a goroutine behind",
		edits: append(slices.Clone(thirdHintOf5), edit{"return false, ErrHeld", "go func() { select {} }()\nreturn false, ErrHeld"})},
	waitingUnlock("a sleep"),
	waitingUnlock("a short sleep", edit{"Sleep(ttl / 3)", "Sleep(ttl / 20)"}),
	waitingUnlock("a sleep after a look at the context", edit{"for {\n\t\ttime.Sleep", "for w.ctx.Err() == nil {\n\t\ttime.Sleep"}),
	waitingUnlock("a ticker", edit{"for {\n\t\ttime.Sleep(ttl / 3)", "for range time.Tick(ttl / 3) {"}),
	{exercise: 5, name: "steps 1 and 2", breaks: "the rules of step 3", edits: append(slices.Clone(firstStep), wakesAtStop, stopsAndWaits)},
	{
		exercise: 5, name: "a Duration as the new TTL", breaks: "the rules of step 1", advice: "nanoseconds",
		edits: append(slices.Clone(thirdHintOf5), edit{"token, ttl.Milliseconds()", "token, ttl"}),
	},
	{
		exercise: 5, name: "a watchdog that renews once", breaks: "the rules of step 1",
		transcript: "A    EVAL", edits: append(slices.Clone(firstStep), edit{"err != nil || n == 0", "err != nil || n == 1"}),
	},
}

// lateMistakes has mistakes in step 3 of exercise 5, many of which fail an earlier check. Those without advice look like
// one with advice, but have another cause.
var lateMistakes = []answer{
	afterStep3("stop returns any cause", "the contract", "stop method returns", anyCause),
	afterStep3("stop returns any cause, and Unlock publishes", "the contract", "stop method returns", anyCause,
		edit{"\tif deleted == 0 {", "l.client.Publish(ctx, \"free\", \"\")\nif deleted == 0 {"}),
	afterStep3("stop returns another error", "the contract", "", edit{"body stop", "w.cancel(ErrNotHeld)\n<-w.done\nreturn w.ctx.Err()\n"}),
	afterStep3("a release that deletes nothing", "the contract", "", anyCause, edit{"redis.call('DEL', KEYS[1])", "1"}),
	afterStep3("a release that deletes the key but replies 0", "the contract", "", edit{"return redis.call('DEL'", "redis.call('DEL'"}),
	{exercise: 4, name: "a misread reply in a lock without a watchdog", solved: true, breaks: "the contract", advice: "the release's return value",
		edits: []edit{{"deleted == 0", "deleted != 0"}}},

	afterStep3("a renewal that deletes the key", "the rules of step 1", "", deletesKey),
	afterStep3("a successful renewal that replies 0", "the rules of step 1", repliedZero, edit{"return redis.call('PEXPIRE'", "redis.call('PEXPIRE'"}),
	afterStep3("EXPIRE with whole seconds", "the rules of step 1", inSeconds, usesExpire, renewsWith("int(ttl.Seconds())")),
	afterStep3("EXPIRE with a fraction", "the rules of step 1", inSeconds, usesExpire, renewsWith("ttl.Seconds()")),
	afterStep3("EXPIRE with seconds that are rounded up", "the rules of step 1", inSeconds, usesExpire, renewsWith("max(1, int(ttl.Seconds()))")),
	afterStep3("EXPIRE with milliseconds", "the rules of step 1", inSeconds, usesExpire),
	afterStep3("PEXPIRE with whole seconds", "overrun", inSeconds, renewsWith("int(ttl.Seconds())")),
	afterStep3("a renewal without arguments", "the rules of step 1", repliedZero, edit{"token, ttl.Milliseconds()", ""}),
	afterStep3("a renewal for twice the TTL", "the rules of step 1", "", renewsWith("2*ttl.Milliseconds()")),
	reachesNoRenewalBeforeStep1("a prompt Lock"),
	reachesNoRenewalBeforeStep1("a Lock that notices its context late", edit{"body Lock", sleepsBetweenAttempts}),

	afterStep3("a timer that is never reset", "the rules of step 1", "move the timer", neverReset),
	afterStep3("a misread reply to a renewal", "the rules of step 1", "reads the renewal's reply",
		edit{"\t\tdefault:\n", "\t\tcase extended == ttl.Milliseconds():\n"}),
	afterStep3("a timer that counts from SET", "the rules of step 1", "when that renewal was sent", edit{"\t\tsent = time.Now()\n", ""}),
	afterStep3("a new timer next to the old one", "the rules of step 1", "move the timer",
		edit{resetTimer, "defer time.AfterFunc(timeLeft(sent, ttl), func() { w.cancel(ErrLost) }).Stop()"}),
	afterStep3("a timer that is reset to a part of the lease", "the rules of step 1", "", edit{resetTimer, "expiry.Reset(ttl / 4)"}),
	afterStep3("a renewal that extends nothing", "the rules of step 1", "", neverReset, edit{"redis.call('PEXPIRE', KEYS[1], ARGV[2])", "1"}),
	afterStep3("a successful renewal that replies nil", "the rules of step 1", repliedNil, edit{renewalsEnd, "redis.call('PEXPIRE', KEYS[1], ARGV[2])\nend"}),

	afterStep3("a renewal without return 0", "the rules of step 3", repliedNil, edit{renewalsEnd, "return redis.call('PEXPIRE', KEYS[1], ARGV[2])\nend"}),
	afterStep3("a reply of 0 that is ignored", "the rules of step 3", "", edit{"extended == 0", "extended < 0"}),
}

const (
	inSeconds   = "PEXPIRE takes milliseconds"
	resetTimer  = "expiry.Reset(timeLeft(sent, ttl))"
	renewalsEnd = "return redis.call('PEXPIRE', KEYS[1], ARGV[2])\nend\nreturn 0"

	sleepsBetweenAttempts = `for ; ; time.Sleep(100 * time.Millisecond) {
if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
return err
}
}
`
)

var (
	anyCause   = edit{"body stop", "w.cancel(ErrNotHeld)\n<-w.done\nreturn context.Cause(w.ctx)\n"}
	neverReset = edit{resetTimer, ""}
	deletesKey = edit{"redis.call('PEXPIRE', KEYS[1], ARGV[2])", "redis.call('DEL', KEYS[1])"}
	usesExpire = edit{"'PEXPIRE'", "'EXPIRE'"}
)

func renewsWith(ttl string) edit { return edit{"token, ttl.Milliseconds()", "token, " + ttl} }

// reachesNoRenewalBeforeStep1 returns an answer that panics when a renewal reaches Redis. That must first happen in the race
// of step 1, or a wrong renewal could break a rule that is about something else.
func reachesNoRenewalBeforeStep1(name string, edits ...edit) answer {
	panics := edit{"\t\tswitch {\n", "if err == nil {\npanic(\"renewed\")\n}\nswitch {\n"}
	a := afterStep3("no renewal before step 1, with "+name, "overrun", "", append(edits, panics)...)
	a.crash = "renewed"
	return a
}

// afterStep3 returns the answer of exercise 5's third hint with a mistake.
func afterStep3(name, breaks, advice string, edits ...edit) answer {
	return answer{exercise: 5, name: name, breaks: breaks, advice: advice, edits: slices.Concat(thirdHintOf5, edits)}
}

// slowPolling has correct watchdogs, next to a Lock that polls too slowly.
var slowPolling = []answer{
	pollsSlowly("500ms", edit{"400 * time.Millisecond", "500 * time.Millisecond"}),
	pollsSlowly("2s", edit{"400 * time.Millisecond", "2 * time.Second"}),
	pollsSlowly("500ms, beginning with a tick", beginsWithTick("500")),
	pollsSlowly("900ms, beginning with a tick", beginsWithTick("900")),
}

func pollsSlowly(pause string, lock edit) answer {
	return afterStep3("an attempt every "+pause, everyPromise.String(), "The mistake is in Lock", lock)
}

func beginsWithTick(milliseconds string) edit {
	return edit{"body Lock", strings.Replace(tickFirst, "450", milliseconds, 1)}
}

// sharedMutex has watchdogs that need the mutex which Unlock holds while it waits for them.
var sharedMutex = []answer{
	needsMutex("before a renewal", "", mutexBeforeRenewal),
	needsMutex("after time.After", "", mutexBeforeRenewal, edit{"<-ticker.C", "<-time.After(time.Until(sent.Add(ttl / 3)))"}),
	needsMutex("after a renewal", "", edit{resetTimer, "l.busy.Lock()\n" + resetTimer + "\nl.busy.Unlock()"}),
	needsMutex("during a renewal", "still be holding it",
		edit{"sent = time.Now()", "l.busy.Lock()\nsent = time.Now()"}, edit{"switch {", "l.busy.Unlock()\nswitch {"}),
}

var mutexBeforeRenewal = edit{"sent = time.Now()", "l.busy.Lock()\nsent = time.Now()\nl.busy.Unlock()"}

func needsMutex(when, advice string, edits ...edit) answer {
	a := afterStep3("a watchdog that needs Unlock's mutex "+when, "the rules of step 2", advice, edits...)
	a.rule = "or for a mutex"
	return a
}

// waitingUnlock returns an answer with a correct stop, and a renew that does not notice it between two renewals.
func waitingUnlock(name string, edits ...edit) answer {
	return answer{
		exercise: 5, name: "Unlock waits for " + name, edits: slices.Concat(firstStep, []edit{stopsAndWaits}, edits),
		breaks: "the rules of step 2", story: "Unlock between two renewals", advice: "wait in a select",
	}
}

func TestEveryStepEndsWithACheckOfItsExercise(t *testing.T) {
	for _, e := range Exercises() {
		list := e.checklist()
		for i, step := range e.Steps {
			require.Contains(t, append(list.LastRaces, list.RuleGroups[i].Name), step.LastCheck)
		}
		require.Subset(t, slices.Concat(list.Races, list.LastRaces), e.Earlier)
	}
}

// A step counts as done once its last check holds, so whatever it states must be checked before that.
func TestStepsOfExercise4EndAfterTheirChecks(t *testing.T) {
	e := Exercises()[3]
	list := e.checklist()
	require.Contains(t, list.Races, "holder-crash", "the races come before the rules of step 1")
	require.Equal(t, list.LastRaces[len(list.LastRaces)-1], e.Steps[1].LastCheck, "the last races come after the explorations")
}

func TestLeakInTheLastRulesIsReported(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	e := Exercises()[4]
	e.Orders, e.After = nil, []string{"wait: already held"}
	const lock = "ttl time.Duration) error {\n"
	leak := edit{lock, lock + "if l.Context().Err() == nil {\ngo func() { select {} }()\n}\n"}
	files := answer{exercise: 5, edits: append(slices.Clone(thirdHintOf5), leak)}.files(t)
	judged, err := e.Run(t.Context(), root, Request{Files: files})
	require.NoError(t, err)
	require.Equal(t, "the rest of the contract", judged.Last().Step, judged.Compiler)
	require.Contains(t, judged.Crash, "leaves a goroutine behind")
}

// An error of Unlock means that the lock still counts as held, which is false once the key is deleted.
func TestHintOf4DoesNotReturnTheErrorOfPublish(t *testing.T) {
	hints, err := Exercises()[3].Hints(root)
	require.NoError(t, err)
	require.Contains(t, hints[2], "_ = l.client.Publish(")
}

// The exercise does not ask for this rule, but readers copy the answer.
func TestAnswerToExercise4ChecksItsInputBeforeItSubscribes(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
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
	testlevel.Long(t)
	t.Parallel()
	e := Exercises()[4]
	files, err := e.Solution(root)
	require.NoError(t, err)
	lock := userlock.Lock{Folder: e.Folder, Files: files, Bounds: userlock.DefaultBounds(), Offline: true}
	lock.Bounds.Check = []oracle.Invariant{oracle.OwnerOnly, oracle.Exclusion, oracle.Told}
	judged, err := lock.Run(t.Context(), root, nil)
	require.NoError(t, err)
	conclusion := lock.Conclude(judged)
	require.Equal(t, verdict.Holds, conclusion.Verdict, "%s %v", conclusion.Reason, conclusion.Broken)
}
