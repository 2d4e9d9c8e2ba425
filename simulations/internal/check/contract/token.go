package contract

import (
	"context"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/support/i18n"
)

// Stage 1 stores the same word for every holder, and no token. The rules about tokens do not apply to
// such a lock, or to one whose key is no string.

// tokenInKey returns the token that the key of the lock has. If there is none, the rule does not apply.
func (rt *ruleTest) tokenInKey() string {
	value := rt.observer.Get(rt.ctx, rt.key()).Val()
	rt.hasNoToken = len(value) < trace.LongTokenLength && !rt.isShortToken(value)
	return value
}

// isShortToken reports whether a lock with another name stores another value. The value alone can't show that, because
// a random token may consist of letters only, like the word "placeholder". The transcript omits these commands.
func (rt *ruleTest) isShortToken(value string) bool {
	const shortest = 8 // 63 random bits practically never need fewer characters
	if len(value) < shortest {
		return false
	}
	name := rt.name + " 2"
	other := rt.subject.New(rt.connect(), name)
	if taken, _ := other.TryLock(rt.ctx, lease); !taken {
		return false
	}
	defer func() { _ = other.Unlock(rt.ctx) }() // other rules check its result
	return rt.observer.Get(rt.ctx, rt.subject.KeyOf(name)).Val() != value
}

// wholeToken checks that Unlock compares the whole token: one that differs in its last letter is
// another holder's.
func (rt *ruleTest) wholeToken() {
	p := rt.process()
	rt.mustLock(p, lease)
	value := rt.tokenInKey()
	if rt.hasNoToken {
		_ = p.Unlock(rt.ctx)
		return
	}
	last := "A"
	if value[len(value)-1] == 'A' {
		last = "B"
	}
	other := value[:len(value)-1] + last
	rt.noError(rt.observer.Set(rt.ctx, rt.key(), other, lease).Err(), "SET")
	err := p.Unlock(rt.ctx)
	rt.hasValue(other, i18n.Mark("value of the key after Unlock with a token that differs in one letter"))
	rt.isError(err, rt.errs.NotHeld, "Unlock with a token that differs in one letter")
	rt.noError(rt.observer.Del(rt.ctx, rt.key()).Err(), "DEL")
}

// newToken checks that the token of one acquisition does not work for the next one. A short value is a token if
// that of another process, a second later, differs: it may be a process ID, or the time.
func (rt *ruleTest) newToken() {
	p := rt.process()
	first, second := rt.nextToken(p), rt.nextToken(p)
	if rt.hasNoToken {
		time.Sleep(time.Second)
		rt.hasNoToken = first == second && rt.nextToken(rt.process()) == second
	}
	if !rt.hasNoToken {
		random := i18n.Text("two random tokens, such as rand.Text() from crypto/rand") // "different" would invite a counter
		rt.check(first != second, i18n.Mark("tokens of two acquisitions"), random,
			i18n.Sprintf("the token %s twice, in A's first and second acquisitions", rt.transcript.show(first)))
		if len(second) < trace.LongTokenLength {
			rt.variesEnough(p, second)
		}
		other := rt.nextToken(rt.process()) // a counter begins with the same value in every process
		rt.check(other != first, i18n.Mark("first tokens of two processes"), random,
			i18n.Sprintf("the token %s twice, in A's and B's first acquisitions", rt.transcript.show(first)))
	}
}

// variesEnough checks that a short token has enough characters that change, unlike a process ID with a counter. Random
// tokens may be shorter or begin alike by chance, in fewer than one of three attempts, so a single success is enough.
func (rt *ruleTest) variesEnough(p *process, earlier string) {
	const attempts = 32
	var token string
	for range attempts {
		if token = rt.nextToken(p); changedLength(earlier, token) >= trace.MinTokenLength {
			return
		}
	}
	rt.fail(i18n.Mark("owner token"),
		i18n.Sprintf("a token with at least %d random characters, such as rand.Text() from crypto/rand", trace.MinTokenLength),
		i18n.Sprintf("the token %s, whose random part is too short. Another process can create the same token, "+
			"for example because two containers can have the same process ID", printable(token)))
}

// changedLength returns the length of token without the beginning and the end that it shares with earlier.
func changedLength(earlier, token string) int {
	for earlier != "" && token != "" && earlier[0] == token[0] {
		earlier, token = earlier[1:], token[1:]
	}
	for earlier != "" && token != "" && earlier[len(earlier)-1] == token[len(token)-1] {
		earlier, token = earlier[:len(earlier)-1], token[:len(token)-1]
	}
	return len(token)
}

// nextToken acquires the lock, and releases it again.
func (rt *ruleTest) nextToken(p *process) string {
	rt.mustLock(p, lease)
	value := rt.tokenInKey()
	rt.mustUnlock(p)
	return value
}

// sendTwice sends a single command again, as a client does that has lost the first reply.
func sendTwice(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
	if len(cmds) == 1 {
		_ = send(ctx, cmds)
	}
	return send(ctx, cmds)
}

// sentTwice checks that TryLock reports success when its command was sent twice: the first one took the
// lock, and the second one finds its own token.
func (rt *ruleTest) sentTwice() {
	client := rt.connect()
	client.AddHook(clienthook.Hook(sendTwice))
	rt.transcript.recordCommands("A", client) // after sendTwice, so that it sees both
	l := rt.lockOf(client, rt.name)
	taken, err := l.TryLock(rt.ctx, lease)
	value := rt.tokenInKey()
	if value == "" { // neither command has taken the lock
		rt.hasNoToken = false
	}
	if !rt.hasNoToken {
		rt.check(taken && err == nil, "TryLock whose command is sent twice", "true", describeTry(taken, err))
	}
	rt.noError(rt.observer.Del(rt.ctx, rt.key()).Err(), "DEL")
	_ = l.Unlock(rt.ctx)
}

func (rt *ruleTest) unlockEnded() {
	const what = "Unlock with a context that has ended"
	p := rt.process()
	rt.mustLock(p, lease)
	ended, cancel := context.WithCancel(rt.ctx)
	cancel()
	sent := p.wire.Sent()
	err := p.Unlock(ended)
	rt.isError(err, context.Canceled, what)
	rt.check(strings.Contains(err.Error(), "before anything was sent"), what, i18n.Text("an error saying that nothing was sent"), describe(err))
	rt.sendsNothing(p.wire, sent, what)
	rt.mustUnlock(p, "after one with a context that had ended")
}
