package workshop

import (
	"slices"
	"strings"
)

// Parts of the answers that several edits replace.
const (
	clearsToken   = "\tl.token = \"\"\n\tif deleted == 0 {\n"
	returnsResult = "if taken || err != nil {\n\t\t\treturn err\n" // of TryLock, in the Lock of exercises 4 and 8
	asksForLease  = "PTTL(ctx, key(l.name)).Result()\n\t\tif err != nil {\n\t\t\treturn err\n\t\t}\n"
	untilExpiry   = "time.After(max(left, time.Millisecond))"
	pollsOf5      = "if taken, err := l.TryLock(ctx, ttl); taken || err != nil && !errors.Is(err, ErrLost) {\n\t\t\treturn err\n"
	stopsOf5      = "\tlost := l.watch.Load().stop()\n"
	callsRelease  = "\tdeleted, err := l.release(ctx, l.token)\n"
)

// nearMisses returns the answers with one small mistake each, in every exercise whose task forbids it.
func nearMisses() []answer {
	all := slices.Concat(ttlMistakes(), unlockMistakes(), lockMistakes, watchdogMistakes)
	for i := range all {
		all[i].solved = true
	}
	return all
}

func ttlMistakes() (all []answer) {
	for _, exercise := range []int{1, 5} {
		all = append(all, answer{
			exercise: exercise, name: "a TTL in the wrong unit", breaks: "the contract", rule: "with the requested TTL",
			edits: []edit{{", ttl).Result()", ", 1000*ttl).Result()"}},
		})
	}
	for exercise := 2; exercise <= 4; exercise++ {
		for name, wrong := range map[string]string{"milliseconds for EX": `"EX", ttl.Milliseconds()`, "seconds for PX": `"PX", int(ttl.Seconds())`} {
			all = append(all, answer{
				exercise: exercise, name: name, breaks: "the contract", rule: "with the requested TTL", story: "TTL of the key: expected 5s",
				edits: []edit{{`"PX", ttl.Milliseconds()`, wrong}},
			})
		}
	}
	return all
}

func unlockMistakes() []answer {
	const contract, retry = "the contract", "whichever of its commands fails"
	all := []answer{
		{exercise: 2, name: "the error of DEL is ignored", breaks: contract, rule: retry, edits: []edit{
			{"Del(ctx, key(l.name)).Result()", "Del(ctx, key(l.name)).Val(), nil"},
		}},
		{exercise: 6, name: "the error of DEL is ignored", breaks: contract, rule: retry, edits: []edit{
			{"deleted, err = l.client.Del(ctx, key(l.name)).Result()", "deleted = l.client.Del(ctx, key(l.name)).Val()"},
		}},
		{exercise: 2, name: "the token is cleared before DEL", breaks: contract, rule: retry, edits: []edit{
			{"\treturn l.client.Del(", "\tl.token = \"\"\n\treturn l.client.Del("},
		}},
		{exercise: 3, name: "ErrNotHeld for a connection error", breaks: contract, rule: "cannot reach Redis", edits: []edit{
			{callsRelease, callsRelease + "if err != nil {\nreturn ErrNotHeld\n}\n"},
		}},
	}
	const keepsToken = "if deleted == 0 && l.client.Exists(ctx, key(l.name)).Val() == 1 {\nreturn ErrNotHeld\n}\n"
	staysHeld := edit{clearsToken, keepsToken + clearsToken}
	for exercise, breaks := range map[int]string{2: contract, 3: contract, 4: contract, 6: "the rest of the contract", 7: contract, 8: contract} {
		all = append(all, answer{
			exercise: exercise, name: "still held after another token", advice: countsAsHeld, breaks: breaks, rule: "can acquire the lock again",
			story: "already held", edits: []edit{staysHeld},
		})
	}
	const clearsTokenOf5 = "\tl.token = \"\"\n"
	return append(all, answer{
		exercise: 5, name: "still held after another token", advice: countsAsHeld, breaks: contract, rule: "can acquire the lock again", story: "already held",
		edits: []edit{{clearsTokenOf5, keepsToken + clearsTokenOf5}},
	})
}

var lockMistakes = []answer{
	nilWithoutLock(4, "TryLock", returnsResult),
	nilWithoutLock(4, "PTTL", asksForLease),
	nilWithoutLock(5, "TryLock", pollsOf5),
	nilWithoutLock(8, "TryLock", returnsResult),
	{exercise: 4, name: "nil if a later attempt fails", breaks: "the contract", rule: "returns nil only if", edits: []edit{
		{"\tfor {\n", "\tfor n := 0; ; n++ {\n"}, {returnsResult, "if err != nil && n > 0 && ctx.Err() == nil {\nreturn nil\n}\n" + returnsResult},
	}},

	{exercise: 4, name: "a fixed TTL", breaks: "the contract", rule: "the requested TTL", edits: []edit{{"l.TryLock(ctx, ttl)", "l.TryLock(ctx, 10*time.Second)"}}},
	{exercise: 8, name: "a fixed TTL", breaks: "the contract", rule: "the requested TTL", edits: []edit{{"l.poll(ctx, ttl)", "l.poll(ctx, 10*time.Second)"}}},
	{exercise: 5, name: "a longer TTL after a wait", breaks: "the rest of the contract", rule: "the requested TTL", edits: []edit{
		{"(400 * time.Millisecond):\n", "(400 * time.Millisecond):\nttl = max(ttl, 3*time.Second)\n"},
	}},

	{exercise: 4, name: "a timer that is set once", breaks: "the rules of step 1", rule: "the next holder crashes too", edits: []edit{
		{"\tfor {\n", "\tvar expiry <-chan time.Time\n\tfor {\n"},
		{untilExpiry, "expiry"},
		{"\t\tselect {\n", "if expiry == nil {\nexpiry = " + untilExpiry + "\n}\nselect {\n"},
	}},
	{exercise: 4, name: "a sleep of whole seconds", breaks: "the rules of step 1", rule: "when the lease ends", edits: []edit{
		{".PTTL(", ".TTL("}, {untilExpiry, "time.After(max(left, time.Second))"},
	}},
	{
		exercise: 4, name: "an attempt every second", breaks: "the rules of step 1", story: "half a second after the lease ended at 2.4s (A had crashed)",
		edits: []edit{{untilExpiry, "time.After(time.Second + 0*left)"}},
	},
	noTimerIf("left < 0", "-> -2\n"),
	noTimerIf("left == 0", "-> 0s\n"),
	{exercise: 5, name: "no attempt after a PTTL of 0", breaks: "the rest of the contract", rule: "between two of the waiter's commands", edits: []edit{
		{pollsOf5, pollsOf5 + "}\nif l.client.PTTL(ctx, key(l.name)).Val() == 0 {\n<-ctx.Done()\n"},
	}},
	{exercise: 4, name: "nil after the timer", breaks: "the rules of step 1", rule: "the others keep waiting", story: "an early return", edits: []edit{
		{untilExpiry + ":", "time.After(max(left, 0) + time.Millisecond):\n_, err := l.TryLock(ctx, ttl)\nreturn err"},
	}},
	{exercise: 4, name: "nil a second after the timer", breaks: "the rules of step 1", rule: "the others keep waiting", story: "an early return", edits: []edit{
		{untilExpiry + ":", "time.After(max(left, 0) + time.Millisecond):\nif taken, _ := l.TryLock(ctx, ttl); !taken {\ntime.Sleep(time.Second)\n}\nreturn nil"},
	}},
	{exercise: 4, name: "nil after a message", breaks: "handoff", edits: []edit{
		{"case <-events:", "case event := <-events:\nif _, ok := event.(*redis.Message); ok {\n_, err := l.TryLock(ctx, ttl)\nreturn err\n}"},
	}},
	{exercise: 5, name: "nil after the timer", breaks: "the rest of the contract", rule: "the others keep waiting", story: "an early return", edits: []edit{
		{"case <-time.After(400", "case <-time.After(l.client.PTTL(ctx, key(l.name)).Val() + time.Millisecond):\n_, err := l.TryLock(ctx, ttl)\nreturn err\ncase <-time.After(400"},
	}},
	{exercise: 4, name: "a sleep of one TTL", breaks: "holder-crash", edits: []edit{{untilExpiry, "time.After(ttl + 0*left)"}}},
	{exercise: 4, name: "TTL instead of PTTL", breaks: "the rules of step 2", rule: "at most 12 commands", advice: polls, edits: []edit{{".PTTL(", ".TTL("}}},

	{exercise: 4, name: "a subscription that lasts as long as ctx", breaks: "the contract", rule: "no subscription remains", edits: []edit{
		{"defer wake.Close()", "context.AfterFunc(ctx, func() { wake.Close() })"},
	}},
	{
		exercise: 4, name: "a goroutine that lasts as long as ctx", breaks: "the contract", rule: "No goroutine",
		crash: "leaves a goroutine behind", transcript: "Lock(10s) = nil", edits: []edit{waitsForContext},
	},
	{
		exercise: 5, name: "a goroutine that lasts as long as ctx", breaks: "the rest of the contract", rule: "No goroutine",
		crash: "leaves a goroutine behind", edits: []edit{waitsForContext},
	},
}

var waitsForContext = edit{lockHead, lockHead + "go func() { <-ctx.Done() }()\n"}

// noTimerIf returns an answer whose waiter waits only for a message if PTTL has given this reply.
func noTimerIf(condition, reply string) answer {
	return answer{
		exercise: 4, name: "no timer if " + condition, breaks: "the rules of step 1", rule: "between two of the waiter's commands", transcript: reply,
		edits: []edit{{untilExpiry, "expiry"}, {"\t\tselect {\n", "expiry := time.After(left + time.Millisecond)\nif " + condition + " {\nexpiry = nil\n}\nselect {\n"}},
	}
}

// givesUpAfter returns the edits for a watchdog that counts its failed renewals.
func givesUpAfter(failures, afterSuccess string) []edit {
	return []edit{
		{"defer ticker.Stop()\n", "defer ticker.Stop()\nfailures := 0\n"},
		{"case err != nil:", "case err != nil:\nif failures++; failures == " + failures + " {\nw.cancel(ErrLost)\n}"},
		{"expiry.Reset(", afterSuccess + "\nexpiry.Reset("},
	}
}

// nilWithoutLock returns an answer whose Lock drops the error that the code returns, unless its context is done.
func nilWithoutLock(exercise int, call, code string) answer {
	return answer{
		exercise: exercise, name: "nil if " + call + " fails", breaks: "the contract", rule: "returns nil only if", transcript: "Lock(800ms) = nil",
		edits: []edit{{code, strings.Replace(code, "return err", "return ctx.Err()", 1)}},
	}
}

var watchdogMistakes = []answer{
	{exercise: 5, name: "3 failures in total", breaks: "the rules of step 3", rule: "however often", edits: givesUpAfter("3", "")},
	{exercise: 5, name: "10 failures in total", breaks: "the rules of step 3", rule: "however often", edits: givesUpAfter("10", "")},
	{exercise: 5, name: "a renewal at half the TTL", breaks: "the rules of step 1", rule: "Every third of the TTL", edits: []edit{{"ttl / 3", "ttl / 2"}}},
	{exercise: 5, name: "a renewal after the whole TTL", breaks: "the rules of step 1", advice: "longer than a third of the TTL", edits: []edit{{"ttl / 3", "ttl"}}},
	{
		exercise: 5, name: "a stop after the release", breaks: "the rules of step 2", rule: "first cancels Context", transcript: "-> 1",
		edits: []edit{{stopsOf5 + callsRelease, callsRelease + stopsOf5}},
	},
	{exercise: 5, name: "no ErrLost if the key is deleted", advice: omitsLoss, breaks: "the rules of step 3", rule: "even if it deletes the key", edits: []edit{{"\treturn lost\n", "\treturn nil\n"}}},
	{exercise: 5, name: "no margin for the first lease", breaks: "the rules of step 3", rule: "99 percent", edits: []edit{{"AfterFunc(timeLeft(sent, ttl)", "AfterFunc(ttl"}}},
}

var retriesRelease = edit{callsRelease, callsRelease + "if err != nil {\ndeleted, err = l.release(ctx, l.token)\n}\n"}

// harmless has edits of the answers that depart from the hints, but do no harm.
var harmless = []answer{
	{exercise: 3, solved: true, name: "the release is retried", edits: []edit{retriesRelease}},
	{exercise: 4, solved: true, name: "the release is retried", edits: []edit{retriesRelease}},
	{exercise: 5, solved: true, name: "the release is retried", edits: []edit{retriesRelease}},
	{exercise: 5, solved: true, name: "2 failures in a row", edits: givesUpAfter("2", "failures = 0")},
	{exercise: 5, solved: true, name: "a renewal at a quarter of the TTL", edits: []edit{{"ttl / 3", "ttl / 4"}}},
	{exercise: 4, solved: true, name: "errors are retried", edits: []edit{
		{returnsResult, "if taken {\nreturn nil\n"}, {"taken, err := l.TryLock", "taken, _ := l.TryLock"},
		{asksForLease, "PTTL(ctx, key(l.name)).Result()\nif err != nil {\nleft = 100 * time.Millisecond\n}\n"},
	}},
	{exercise: 4, solved: true, name: "errors are retried at once", edits: []edit{
		{returnsResult, "if err != nil && ctx.Err() == nil {\ncontinue\n}\n" + returnsResult},
	}},
	{exercise: 5, solved: true, name: "errors are retried", edits: []edit{{pollsOf5, "if taken, _ := l.TryLock(ctx, ttl); taken {\nreturn nil\n"}}},
	{exercise: 4, solved: true, name: "a subscription that is closed in the background", edits: []edit{{"defer wake.Close()", "defer func() { go wake.Close() }()"}}},
	{exercise: 4, solved: true, name: "an attempt every 3s as a fallback", edits: []edit{attemptEvery("3*time.Second")}},
	{exercise: 3, solved: true, name: "a second key with a TTL", edits: []edit{
		{clearsToken, "l.client.Set(ctx, key(l.name)+\":released\", 1, time.Second)\n" + clearsToken},
	}},
	{exercise: 2, solved: true, name: "a redundant PEXPIRE", edits: []edit{{"\t\tl.token = token\n", "l.token = token\nl.client.PExpire(ctx, key(l.name), ttl)\n"}}},
	{exercise: 5, solved: true, name: "an Unlock that does not wait for the watchdog", edits: []edit{{"\t<-w.done\n", ""}}},
	{exercise: 5, solved: true, name: "time.After instead of a ticker", edits: []edit{{"<-ticker.C", "<-time.After(ttl / 3)"}}},
	{exercise: 5, solved: true, name: "a margin of 10%", edits: []edit{{"/100*99", "/100*90"}}},
}
