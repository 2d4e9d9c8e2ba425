package contract

import (
	"context"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/resp"
)

// HandoffRules returns further rules for a lock with Lock(ctx, ttl). Rules omits them, because a correct lock may poll
// as rarely or as often as it likes. They need a simulated clock.
func HandoffRules() []Rule {
	return []Rule{
		{"handoff: after any wait", i18n.Mark("A waiter acquires the lock within half a second of a release, however long it has waited."), General, (*ruleTest).promptAfterAnyWait},
		{"handoff: without polling", i18n.Mark("A waiter waits until it has the lock. It sends at most 12 commands in a wait of 9s, not counting PING and the handshake."), General, (*ruleTest).waitsQuietly},
	}
}

const (
	handoffLimit = 500 * time.Millisecond
	handoffLease = 30 * time.Second // outlasts every wait, so that only the release ends it

	// In a shorter wait, a lock that polls slowly sends no more commands than one that is woken.
	quietWait     = 9 * time.Second
	quietCommands = 12

	// Without a latency, a lock with tiny pauses would take very long to check. The holder is slower, so that the waiter
	// reacts between two commands of Unlock: a lock that wakes it before it deletes the key then fails in every run.
	waiterLatency = time.Millisecond
	holderLatency = 3500 * time.Microsecond
)

// promptAfterAnyWait releases at the worst moment for a lock that polls: just after a command. So the result depends on
// the length of its pauses, and not on whether one happens to end at the release.
func (rt *ruleTest) promptAfterAnyWait() {
	for _, wait := range []time.Duration{200 * time.Millisecond, 2 * time.Second, 5 * time.Second, 12 * time.Second} {
		rt.handOver(wait, func(sent *commandCounter) {
			before := sent.total()
			for end := time.Now().Add(2 * time.Second); sent.total() == before && time.Now().Before(end); {
				time.Sleep(5 * time.Millisecond)
			}
		})
	}
}

func (rt *ruleTest) waitsQuietly() {
	rt.handOver(quietWait, func(sent *commandCounter) { rt.isQuiet(sent.total()) })
	rt.waitsQuietlyForTheNextHolder()
	rt.waitsQuietlyUntilExpiry()
}

// waitsQuietlyForTheNextHolder counts the commands of a waiter that has lost the released lock to another one.
func (rt *ruleTest) waitsQuietlyForTheNextHolder() {
	holder := rt.process()
	holder.client.AddHook(latency(holderLatency))
	rt.mustLock(holder, handoffLease)
	ctx, cancel := context.WithTimeout(rt.ctx, time.Minute)
	defer cancel()
	a, b := rt.startWaiter(ctx, handoffLease), rt.startWaiter(ctx, handoffLease)
	time.Sleep(time.Second)
	rt.mustUnlock(holder)
	time.Sleep(handoffLimit)
	winner, loser := rt.firstToLock(a, b, i18n.Sprintf("it to return within %s", handoffLimit))

	before := loser.sent.total()
	time.Sleep(quietWait)
	rt.stillWaits(loser.done)
	rt.isQuiet(loser.sent.total() - before)
	rt.mustUnlock(winner.process, "by a former waiter")
	rt.succeeds(handoffLimit, loser.done, "Lock of the second of two waiters")
	rt.mustUnlock(loser.process, "by a former waiter")
}

// waitsQuietlyUntilExpiry counts the commands of a waiter whose holder has crashed. The lease is no whole number of
// seconds, so a waiter that rounds it wakes up too early.
func (rt *ruleTest) waitsQuietlyUntilExpiry() {
	const ttl = quietWait - 600*time.Millisecond
	dead := rt.process()
	rt.mustLock(dead, ttl)
	dead.crash()
	waiter := rt.startWaiter(rt.ctx, handoffLease)
	time.Sleep(ttl - settleTime)
	rt.isQuiet(waiter.sent.total())
	rt.succeeds(longLease, waiter.done, "Lock after the holder has crashed")
	rt.mustUnlock(waiter.process, "by a former waiter")
	dead.restart(rt.ctx)
}

func (rt *ruleTest) isQuiet(commands int64) {
	if commands > quietCommands {
		rt.observed = cause.Polls
		rt.fail(i18n.Mark("commands of a waiter in 9s"), i18n.Sprintf("at most %s", fmt.Sprint(quietCommands)), fmt.Sprint(commands))
	}
}

// countedWaiter is a process in Lock, whose commands are counted.
type countedWaiter struct {
	*process
	sent *commandCounter
	done <-chan error
}

func (rt *ruleTest) startWaiter(ctx context.Context, ttl time.Duration) countedWaiter {
	client, sent := rt.connect(), new(commandCounter)
	client.AddHook(sent) // before New, which may open a connection
	p := rt.processWith(client, rt.name)
	p.client.AddHook(latency(waiterLatency))
	done := async(func() error { return p.Lock(ctx, ttl) })
	time.Sleep(apart)
	return countedWaiter{p, sent, done}
}

// firstToLock checks that exactly one of two waiters has acquired the lock by now. expected says by when it had to.
func (rt *ruleTest) firstToLock(a, b countedWaiter, expected string) (winner, loser countedWaiter) {
	if len(a.done) == 0 {
		a, b = b, a
	}
	rt.hasSucceeded(a.done, "Lock of the first of two waiters", expected)
	rt.stillWaits(b.done)
	return a, b
}

// handOver lets a new process wait, calls beforeRelease with its commands, and releases the lock. The waiter must then
// acquire it within handoffLimit.
func (rt *ruleTest) handOver(wait time.Duration, beforeRelease func(sent *commandCounter)) {
	holder := rt.process()
	holder.client.AddHook(latency(holderLatency))
	rt.mustLock(holder, handoffLease)

	ctx, cancel := context.WithTimeout(rt.ctx, time.Minute)
	defer cancel()
	start := time.Now()
	waiter := rt.startWaiter(ctx, handoffLease)
	time.Sleep(wait)
	beforeRelease(waiter.sent)
	rt.stillWaits(waiter.done)

	what := fmt.Sprintf("Lock after a release at the end of a wait of %s", time.Since(start).Round(100*time.Millisecond))
	rt.mustUnlock(holder)
	rt.succeeds(handoffLimit, waiter.done, what)
	rt.mustUnlock(waiter.process, "by a former waiter")
}

// latency returns a hook that delays each command.
func latency(d time.Duration) clienthook.Hook {
	return func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		time.Sleep(d)
		return send(ctx, cmds)
	}
}

// commandCounter is a hook that counts the commands of a client, except PING and HELLO, which is the whole handshake
// of a simulated client. It reads the connections, because a Wire sees neither subscriptions nor a pipeline that begins
// with PING.
type commandCounter struct{ commands atomic.Int64 }

func (c *commandCounter) total() int64 { return c.commands.Load() }

func (c *commandCounter) DialHook(next redis.DialHook) redis.DialHook {
	return func(ctx context.Context, network, addr string) (net.Conn, error) {
		conn, err := next(ctx, network, addr)
		if err != nil {
			return nil, err
		}
		return &countedConn{Conn: conn, counter: c}, nil
	}
}

func (*commandCounter) ProcessHook(next redis.ProcessHook) redis.ProcessHook { return next }

func (*commandCounter) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

type countedConn struct {
	net.Conn
	counter *commandCounter
	pending []byte // the beginning of a command whose end has not been written yet
}

func (c *countedConn) Write(data []byte) (int, error) {
	c.pending = append(c.pending, data...)
	for {
		command, rest, err := resp.CutCommand(c.pending)
		if err != nil {
			return c.Conn.Write(data)
		}
		c.pending = rest
		if !strings.EqualFold(command[0], "ping") && !strings.EqualFold(command[0], "hello") {
			c.counter.commands.Add(1)
		}
	}
}
