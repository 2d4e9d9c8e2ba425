package workshop

import (
	"fmt"
	"strings"
	"testing"

	"redislocklab/simulations/internal/support/testlevel"
)

func TestWaiterLeavesAnotherHoldersKeyAlone(t *testing.T) {
	testlevel.Long(t)
	const (
		inLock   = "key after Lock lost a reply: expected it to stay"
		detached = "ctx = context.WithoutCancel(ctx)\n"
	)
	var all []answer
	for _, exercise := range []int{4, 5, 8} {
		// It takes a key with a fresh lease for its own.
		notAtomic := afterFailedWait(exercise, "a cleanup in Lock with two commands",
			"if left := l.client.PTTL(ctx, key(l.name)).Val(); left > ttl/2 && left <= ttl { "+deleteKey+" }")
		notAtomic.transcript = "PTTL lock:{stock} -> 800ms"
		late := afterFailedSet(exercise, "a cleanup only after the deadline",
			"if _, limited := ctx.Deadline(); limited && ctx.Err() != nil && err != ctx.Err() {\n"+detached+deleteKey+"\n}")
		late.transcript = "gets that error only now"
		all = append(all, failing(inLock, notAtomic),
			afterFailedWait(exercise, "a cleanup in Lock with the release script", deleteIfOurs+`[]string{key(l.name)}, "mine")`),
			afterFailedWait(exercise, "the same, later", "ctx := context.WithoutCancel(ctx)\ntime.AfterFunc(150*time.Millisecond, func() { "+deleteIfOurs+`[]string{key(l.name)}, "mine") })`))
		all = append(all, failing(inLock, late))
	}
	for _, write := range []string{deleteKey, "l.client.PExpire(ctx, key(l.name), ttl)"} {
		all = append(all, answer{
			exercise: 4, name: "after a negative PTTL, " + write, solved: true,
			edits:  []edit{{"PTTL(ctx, key(l.name)).Result()", "PTTL(ctx, key(l.name)).Result()\nif left < 0 { " + write + " }"}},
			breaks: "the rest of the contract", rule: "has just seen that the lock is free",
			transcript: "PTTL lock:{stock} -> -2\n    0s test SET", // in the order in which Redis saw them
		})
	}
	all = append(all, answer{
		exercise: 5, name: "a waiter that polls on after it has set a TTL", solved: true,
		edits: []edit{{pollsOf5, pollsOf5 + "} else if l.client.PTTL(ctx, key(l.name)).Val() < 0 {\n" +
			"l.client.PExpire(ctx, key(l.name), time.Minute)\n"}},
		breaks: "the rest of the contract", rule: "has just seen that the lock is free",
		transcript: "PEXPIRE lock:{stock} 60000 -> true",
	})
	checkAnswers(t, all)
}

func TestWaiterLeavesARenewedKeyAlone(t *testing.T) {
	testlevel.Long(t)
	// The timer fires just after the lease that the waiter has seen, so it does no harm unless the holder renews that lease.
	// The limit on the TTL keeps it out of the explorations.
	const clearsExpired = `if left := l.client.PTTL(ctx, key(l.name)).Val(); left > 0 && ttl < time.Second {
			defer time.AfterFunc(left+time.Millisecond, func() {
				const script = "if redis.call('GET', KEYS[1]) == 'another' then redis.call('DEL', KEYS[1]) end"
				l.client.Eval(ctx, script, []string{key(l.name)})
			}).Stop()
		}
		return l.wait(ctx, ttl)
	`
	deletes := edit{untilExpiry + ":", untilExpiry + ":\nif left > 0 { " + deleteKey + " }"}
	all := []answer{{exercise: 4, name: "DEL when the timer fires", edits: []edit{deletes}}}
	for _, exercise := range []int{5, 8} {
		all = append(all, answer{exercise: exercise, name: "DEL after the first lease", edits: wrapLock(clearsExpired)})
	}
	for _, exercise := range []int{4, 5, 8} {
		// The extra millisecond keeps the timer from firing together with a poll, which could then overwrite the key.
		afterAMinute := wrapLock(strings.Replace(clearsExpired, "left+time.Millisecond", "time.Minute+time.Millisecond", 1))
		all = append(all, answer{exercise: exercise, name: "DEL after a minute", edits: afterAMinute})
	}
	for i := range all {
		all[i].solved, all[i].breaks, all[i].rule = true, "the rest of the contract", "may have renewed its lease"
		all[i].story, all[i].transcript = "expected it to stay, got no key", "the other holder renews its lease for 1s"
	}
	checkAnswers(t, all)
}

func TestTryLockMayTryAFewTimes(t *testing.T) {
	testlevel.Long(t)
	var all []answer
	for exercise, acquire := range map[int]string{1: "l.acquire(ctx, ttl)", 2: "l.acquire(ctx, token, ttl)", 3: "l.acquire(ctx, token, ttl)"} {
		for tries, pause := range map[int]string{3: "100 * time.Millisecond", 5: "20 * time.Millisecond"} {
			again := fmt.Sprintf("\nfor try := 1; try < %d && err == nil && !taken; try++ {\ntime.Sleep(%s)\ntaken, err = %s\n}", tries, pause, acquire)
			all = append(all, answer{exercise: exercise, name: fmt.Sprint(tries, " tries"), solved: true, edits: []edit{{acquire, acquire + again}}})
		}
	}
	checkAnswers(t, all)
}

// Each piece of advice leads back to the exercise's answer.
func TestAdviceAfterAFailedCommand(t *testing.T) {
	testlevel.Long(t)
	returns, resets := afterFailedRenewal("a watchdog that returns", "return"), afterFailedRenewal("an error moves the timer", resetTimer)
	returns.breaks, returns.advice = "the rules of step 3", "try again at the next third"
	resets.breaks, resets.advice = "the rules of step 3", "Only a successful renewal moves it"
	forgets := afterFailedRelease(4, "Unlock forgets its token", `l.token = ""`)
	forgets.breaks, forgets.story, forgets.advice = "the contract", "a second Unlock", clearsLater
	checkAnswers(t, []answer{returns, resets, forgets})
}

const clearsLater = "Clear your held flag or token only after the release has returned without an error"

// Each wrong answer clears its state before the release. Its twin follows the advice and moves that line behind the error check.
func TestAdviceAfterAFailedUnlockFitsAFlagAndAToken(t *testing.T) {
	testlevel.Long(t)
	const checksError = "if err != nil {\nreturn err\n}\n"
	var all []answer
	for exercise, c := range map[int]struct{ checksState, release, clears string }{
		1: {"if !l.held {\nreturn ErrNotHeld\n}\n", "deleted, err := l.release(ctx)\n", "l.held = false\n"},
		3: {"token := l.token\nif token == \"\" {\nreturn ErrNotHeld\n}\n",
			"deleted, err := l.release(ctx, token)\n", "l.token = \"\"\n"},
	} {
		unlock := func(middle string) []edit {
			return []edit{{"body Unlock", "if !l.busy.TryLock() {\nreturn ErrBusy\n}\ndefer l.busy.Unlock()\n" + c.checksState +
				"if err := checkContext(ctx); err != nil {\nreturn err\n}\n" + middle +
				"if deleted == 0 {\nreturn ErrNotHeld\n}\nreturn nil\n"}}
		}
		all = append(all, answer{
			exercise: exercise, name: "cleared first", solved: true, edits: unlock(c.clears + c.release + checksError),
			breaks: "the contract", advice: clearsLater,
		}, answer{exercise: exercise, name: "as advised", solved: true, edits: unlock(c.release + checksError + c.clears)})
	}
	checkAnswers(t, all)
}
