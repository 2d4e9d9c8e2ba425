package workshop

import (
	"slices"
	"strings"
)

const (
	lockHead = "func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {\n"
	polls    = "Pub/Sub"

	tickFirst = `	ticker := time.NewTicker(450 * time.Millisecond)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
			if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
				return err
			}
		}
	}
`
)

// waiters has answers to exercise 4 on both sides of the limits of its two steps.
var waiters = []answer{
	pausing("pauses of 450ms", "the rules of step 2", "450 * time.Millisecond"),
	pausing("pauses that double up to 400ms", "the rules of step 2", "min(10*time.Millisecond<<min(n, 9), 400*time.Millisecond)"),
	pausing("pauses that double up to 640ms", "the rules of step 1", "10 * time.Millisecond << min(n, 6)"),
	pausing("pauses that grow slowly", "the rules of step 1", "time.Duration(n+1) * 15 * time.Millisecond"),
	pausing("pauses of 550ms", "the rules of step 1", "550 * time.Millisecond"),
	pausing("a pause of 9s", "handoff", "9 * time.Second"),
	{exercise: 4, name: "a tick before the first attempt", breaks: "the rules of step 2", advice: polls, edits: []edit{{"body Lock", tickFirst}}},
	{exercise: 5, name: "a tick before the first attempt", solved: true, edits: []edit{{"body Lock", tickFirst}}},
	{exercise: 4, name: "polling behind a PING", breaks: "the rules of step 2", advice: polls, edits: []edit{{waitLoop, `
	for {
		pipeline := l.client.Pipeline()
		pipeline.Ping(ctx)
		exists := pipeline.Exists(ctx, key(l.name))
		if _, err := pipeline.Exec(ctx); err != nil {
			return err
		}
		if exists.Val() == 0 {
			if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
				return err
			}
		}
		time.Sleep(50 * time.Millisecond)
	}
`}}},
	{exercise: 4, name: "polling after the first message", breaks: "the rules of step 2", advice: polls, edits: []edit{{waitLoop, `
	wake := l.client.Subscribe(ctx, key(l.name)+":free")
	defer wake.Close()
	events, pause := wake.ChannelWithSubscriptions(), time.Hour
	for {
		taken, err := l.TryLock(ctx, ttl)
		if taken || err != nil {
			return err
		}
		left, err := l.client.PTTL(ctx, key(l.name)).Result()
		if err != nil {
			return err
		}
		select {
		case event := <-events:
			if _, isMessage := event.(*redis.Message); isMessage {
				pause = 100 * time.Millisecond
			}
		case <-time.After(min(max(left, time.Millisecond), pause)):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
`}, {"\treturn nil\n}\n", "\treturn l.client.Publish(ctx, key(l.name)+\":free\", \"\").Err()\n}\n"}}},
	{exercise: 4, name: "BLPOP until the release", edits: []edit{
		{"\t\tselect {\n\t\tcase <-time.After(max(left, time.Millisecond)):\n\t\tcase <-ctx.Done():\n\t\t\treturn ctx.Err()\n\t\t}\n", `
		own, popped := key(l.name)+":"+rand.Text(), make(chan error, 1)
		go func() { popped <- l.client.BLPop(context.WithoutCancel(ctx), max(left, time.Second), own, key(l.name)+":free").Err() }()
		select {
		case <-popped:
			continue
		case <-time.After(max(left, time.Millisecond)):
		case <-ctx.Done():
		}
		if err := l.push(context.WithoutCancel(ctx), own); err != nil { // ends the BLPOP
			return err
		}
		<-popped
`},
		{"\treturn nil\n}\n", `	return l.push(ctx, key(l.name)+":free")
}

func (l *Lock) push(ctx context.Context, list string) error {
	return l.client.Eval(ctx, "redis.call('RPUSH', KEYS[1], '') return redis.call('PEXPIRE', KEYS[1], 60000)", []string{list}).Err()
}
`},
	}},
}

// lateReplies has solutions whose Lock can return before the reply to its last attempt has arrived.
var lateReplies = []answer{
	{exercise: 4, name: "an abandoned goroutine", solved: true, breaks: "the contract", rule: releaseAdvice, advice: keyLeft,
		story: "the key is still there", edits: wrapLock(abandons)},
	{exercise: 5, name: "an abandoned goroutine", solved: true, breaks: "the rest of the contract", rule: releaseAdvice, advice: keyLeft, edits: wrapLock(abandons)},
	{exercise: 4, name: "an abandoned goroutine, only for the wait", solved: true, breaks: "the contract", rule: releaseAdvice, advice: keyLeft,
		edits: wrapLock("if taken, err := l.TryLock(ctx, ttl); taken || err != nil {\nreturn err\n}\n" + abandons)},
	{exercise: 4, name: "an abandoned goroutine that begins with a sleep", solved: true, breaks: "the contract", rule: releaseAdvice, advice: keyLeft,
		edits: wrapLock(strings.Replace(abandons, "done <-", "time.Sleep(300 * time.Millisecond)\ndone <-", 1))},
	{exercise: 4, name: "an error instead of a late success", solved: true, breaks: "the contract", rule: releaseAdvice, advice: keyLeft,
		edits: wrapLock("return errors.Join(l.wait(ctx, ttl), ctx.Err())\n")},
	{exercise: 8, name: "a late success that is not released", solved: true, breaks: "wait-budget", advice: keyLeft, edits: []edit{{"_ = l.release(ctx) //", "//"}}},
	{exercise: 8, name: "a late Unlock that returns ErrBusy", solved: true, breaks: "wait-budget", advice: keyLeft,
		edits: []edit{{"_ = l.release(ctx) //", "_ = l.Unlock(ctx) //"}}},
	{exercise: 8, name: "a late release with the context of the wait", solved: true, breaks: "wait-budget", advice: keyLeft,
		edits: []edit{{"_ = l.release(ctx) //", "unlock.Run(ctx, l.client, []string{key(l.name)}, l.token) //"}}},
	{exercise: 8, name: "a late release with a mistake in its script", solved: true, breaks: "wait-budget", advice: "~= instead.\n\n" + keyLeft,
		edits: []edit{{"_ = l.release(ctx) //", `l.client.Eval(context.Background(), "return KEYS[1] != 1", nil) //`}}},
	{exercise: 4, name: "a release that keeps the token", solved: true, breaks: "the contract", rule: releaseAdvice, story: "on the same *Lock",
		edits: afterLateSuccess("l.release(context.Background(), l.token)")},
	{exercise: 5, name: "a release that keeps the token", solved: true, breaks: "the rest of the contract", rule: releaseAdvice, story: "on the same *Lock",
		edits: afterLateSuccess("l.watch.Load().stop()\nl.release(ctx, l.token)")},
	{exercise: 4, name: "a select with a buffered channel", solved: true, breaks: "the contract", rule: releaseAdvice, advice: keyLeft,
		transcript: "late reply", edits: wrapLock(strings.Replace(releasesLateSuccess, "chan error", "chan error, 1", 1))},
	{exercise: 8, name: "a select with a buffered channel", solved: true, breaks: "wait-budget", advice: keyLeft, onlyPrinted: "sent", edits: []edit{
		{"make(chan error)", "make(chan error, 1)"},
		{"case done <- err:", "case done <- err:\nprintln(\"sent\")"},
		{"_ = l.release(ctx) //", "println(\"released\")\n_ = l.release(ctx) //"},
	}},
	{exercise: 8, name: "a late release that keeps the token", solved: true, breaks: "the rest of the contract", rule: "even while a command is running",
		edits: []edit{{"_ = l.release(ctx) //", "defer func(token string) { l.token = token }(l.token)\n_ = l.release(ctx) //"}}},
	{exercise: 5, name: "a release when the wait's context is done", solved: true, breaks: "the contract", rule: "ctx limits only the wait",
		edits: wrapLock(releasesWithContext)},

	// These follow the rule's advice.
	{exercise: 4, name: "Unlock after a late success", solved: true, edits: afterLateSuccess("l.Unlock(ctx)")},
	{exercise: 5, name: "Unlock after a late success", solved: true, edits: afterLateSuccess("l.Unlock(ctx)")},
	{exercise: 4, name: "a goroutine that is awaited", solved: true, edits: wrapLock(strings.Replace(abandons, "return ctx.Err()", "return <-done", 1))},
	{exercise: 4, name: "a late success that is released", solved: true, edits: wrapLock(releasesLateSuccess)},
	{exercise: 5, name: "a late success that is released", solved: true, edits: wrapLock(releasesLateSuccess)},
}

const (
	releaseAdvice = "wait for the attempt and return its result, or call Unlock if it succeeds"
	keyLeft       = "Lock gave up but left its key behind"

	abandons = `done := make(chan error, 1)
go func() { done <- l.wait(ctx, ttl) }()
select {
case err := <-done:
	return err
case <-ctx.Done():
	return ctx.Err()
}
`
	releasesWithContext = `err := l.wait(ctx, ttl)
if token := l.token; err == nil {
	context.AfterFunc(ctx, func() {
		time.Sleep(time.Millisecond) // so that it can't race with an Unlock in another rule
		_, _ = l.release(context.Background(), token)
	})
}
return err
`
	releasesLateSuccess = `done := make(chan error)
go func() {
	err := l.wait(ctx, ttl)
	select {
	case done <- err:
	case <-ctx.Done():
		if err == nil {
			_ = l.Unlock(ctx)
		}
	}
}()
select {
case err := <-done:
	return err
case <-ctx.Done():
	return ctx.Err()
}
`
)

// afterLateSuccess makes Lock run this code and return an error if it acquires the lock after its context is done.
func afterLateSuccess(code string) []edit {
	return wrapLock("err := l.wait(ctx, ttl)\nif err == nil && ctx.Err() != nil {\n" + code + "\nreturn ctx.Err()\n}\nreturn err\n")
}

// wrapLock renames Lock to wait, and adds a Lock with this body.
func wrapLock(body string) []edit {
	return []edit{{lockHead, lockHead + body + "}\n\n" + strings.Replace(lockHead, ") Lock(", ") wait(", 1)}}
}

// pausing returns an answer that polls with this pause after attempt n.
func pausing(name, breaks, pause string) answer {
	a := answer{exercise: 4, name: name, breaks: breaks, edits: []edit{
		{"error {\n\tfor {\n", "error {\n\tfor n := 0; ; n++ {\n"}, attemptEvery(pause),
	}}
	if breaks == "the rules of step 2" {
		a.advice = polls
	}
	return a
}

var (
	ownPolling = []edit{{"func New(", lockHead + `for {
		if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
			return err
		}
		time.Sleep(100 * time.Millisecond)
	}
}

func New(`}}
	ignoresEndedContext = []edit{{checksCtx, "ctx = context.WithoutCancel(ctx)\n"}}

	ownWaiter = [][]edit{{{checksCtx, "hint 1"}}}
)

// ownWatchdog returns the edits with which the own lock follows the first steps of exercise 5's third hint.
func ownWatchdog(steps int) []edit {
	further := watchdogForOwnLock("free, err := ", "\t}\n\treturn free, err", "gone, err := ")
	further[2] = append(further[2], importing("errors"))
	return slices.Concat(ownPolling, ignoresEndedContext, hintSteps(5, steps, further))
}

// renamed has the answers of a reader who arrives with their own lock, and follows the hints with its names.
var renamed = []answer{
	{exercise: 4, own: true, name: "own lock, with the old rule for Unlock", breaks: "the contract", rule: "Unlock works even if", edits: ownPolling},
	{exercise: 4, own: true, name: "own lock, step 1", breaks: "the rules of step 2", advice: polls, edits: slices.Concat(ownPolling, ignoresEndedContext)},
	{exercise: 4, own: true, name: "own lock, the third hint for step 1", breaks: "the rules of step 2", advice: polls, edits: hintSteps(4, 1, ownWaiter)},
	{exercise: 4, own: true, name: "own lock, the third hint", edits: hintSteps(4, 2, ownWaiter)},
	{exercise: 5, own: true, name: "own lock, the third hint for step 1", breaks: "the rules of step 2", edits: ownWatchdog(1)},
	{exercise: 5, own: true, name: "own lock, the third hint for step 2", breaks: "the rules of step 3", edits: ownWatchdog(2)},
	{exercise: 5, own: true, name: "own lock that polls, the third hint", edits: ownWatchdog(3)},
	{exercise: 5, own: true, name: "own lock, Context with a value receiver", edits: append(ownWatchdog(3),
		edit{"func (l *Lock) Context()", "func (l Lock) Context()"})},
}
