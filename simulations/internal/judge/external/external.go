// Package external judges a lock that is a program in another language, with its own Redis client. The program
// connects to a socket of the lab, and gets its calls, such as "try 10000", from a list in Redis. During a call, the
// lab sends each command of the program through the simulated client, so that it stops at the same points as a
// command of a lock in Go. Start with Program.
//
//   - program.go starts and ends the processes, and watch.go limits their time.
//   - holder.go makes the calls, and simulation.go and real_time.go wait for their results.
//   - refuse.go refuses programs that cannot be judged.
//   - server.go answers the connections of a program, with own_commands.go, databases.go, subscribe.go and request.go.
//   - execute.go makes the commands steps of a run, unless realredis.Guard rejects them.
//   - upstream.go gives each connection a link (link.go) to the server.
//   - between_runs.go keeps the locks and scripts that outlive a run, and isolation.go keeps runs independent.
//   - own_clock.go notices timestamps, replaces them, and finds out whether they matter.
//
// # Adapters
//
// "The protocol" in simulations/docs/judge-your-lock.md defines the calls and their results. make replay and make play
// accept an adapter too. adapter.py is written for redis-py 8.2, and adapter.mjs for node-redis 6.4. Options of the
// client, such as decode_responses, change the replies that the lock gets.
//
// The lab reuses processes, and refuses the commands of a destructor during "new". If it notices state from an earlier
// run, such as an open circuit breaker, it repeats the check with new processes. It calls "lost" 50 times in each lease.
// Sequences of calls have only "try" and "unlock", on one lock object in each process, and conventions do not apply.
//
// A refused "try" must not sleep, because the judge makes thousands of them. The progress warns of a sleep of more than
// 50 ms, unless the other calls are slow too. With a second or more, the program is not judged. The progress also warns
// if many runs need new processes. An error for a busy lock causes that, and so does a lock that outlives "new".
//
// # Adapters in Java
//
// The JDK must be in the PATH. The class can have these optional methods; an exception in isLost means true.
//
//	boolean lock(long ttlMillis, long limitMillis)
//	long token()
//	boolean isLost()
//
// The lab calls the constructor in every run, so keep the client in a static field. All calls come from one thread. To
// stop a watchdog, implement AutoCloseable: the lab calls close before it creates the next lock.
//
// With Redisson, copy the settings and the unlock method of the adapter RedissonLock to make runs repeatable: Redisson's
// commands contain a random time, and its own unlock doesn't wait for the last reply. If you use its watchdog, the default
// lease of 30 seconds is too long to be judged. That lease is a client setting (setLockWatchdogTimeout), so also copy
// prepareLease, which recreates the client when the TTL changes.
//
// To try one of the lab's adapters, with Maven and JDK 17 or later:
//
//	(cd simulations/adapters/java && mvn compile dependency:copy-dependencies)
//	make judge JAVA_LOCK=adapters.SpringLock JAVA_CP='.build/java/classes:.build/java/dependency/*'
//
// # Adapters in Go
//
// The lab builds a copy of simulations/adapters/program.go with the project's go.mod and Go version, and adds
// runner.go from the same folder. The project's own builds ignore the copy. Point the lock at labAddress (host and port),
// never at your application's server. In a package main, the adapter needs no import of the lock. The fields of labLock are:
//
//	Try     func(ctx, ttl) (bool, error)
//	Unlock  func(ctx) error       // without an acquisition, a panic counts as an error
//	Lock    func(ctx, ttl) error  // optional; waits until ctx ends
//	Token   func() int64          // optional
//	Lost    func() bool           // optional
//
// # The simulated server
//
// Replies arrive unchanged, in RESP2 or RESP3, but the lab itself answers HELLO, AUTH, CLIENT, PING, INFO, COMMAND and
// SELECT. A key that is used in a second database gets a prefix. A lost request or reply arrives as an error on an open
// connection, because many clients would otherwise resend the command after a random time. Only the race "resent" breaks
// the connection, and a lock passes it if its client never resends.
//
// If the previous request of the same call never reached Redis, the next PING fails too, so a lock that goes ahead when
// Redis seems to be down is BROKEN. On an existing connection, up to four more fail. The judge misses a lock that needs
// more failures before it goes ahead, or that asks with another command that the lab answers, such as INFO.
//
// Unlike Redis, the simulated server sorts the fields of a hash, and words errors differently. It rejects invalid options
// after MULTI at once, and returns scores in a transaction as text. Its Lua keeps more than 14 digits when it
// concatenates a number, and may not read 2e3.
//
// # Real time
//
// The simulated clock does not advance while a program computes or sleeps. So a race runs in real time if a process waits
// for the lock ("lock"), or must learn of its loss ("lost"). All races do if the lock sends commands between two calls,
// as a watchdog or a heartbeat does, depends on its own clock, or uses SUBSCRIBE or something that the embedded Redis lacks,
// such as #!lua or cmsgpack. The result names the reason.
//
// A lock depends on its clock if its results or TTLs change when the lab shifts the timestamps that it sends, as with
// PXAT. A timestamp in a random token changes nothing, so that lock is simulated, and its timelines may show a constant
// instead. The lab may not notice a clock whose time the program never sends. To check that, set REDIS_URL and SHOW=all,
// and compare the column "in real time".
//
// For races in real time, the lab starts redis-server. If that is missing, doesn't start or is older than 7.0, they are
// not judged. With REDIS_URL, all races run on that server. A lease takes one second instead of ten, except in try-again,
// in races in which a process waits, and in some about watchdogs, such as renewal-gives-up, key-lost and key-taken. A lock with
// a watchdog takes more than a minute in all, and longer with a longer lease.
//
// If all races run in real time, the judge tries neither other interleavings nor the general rules. Six fixed races then
// replace the generated sequences of calls: failed-try, failed-unlock, try-after-loss, use-after-loss (with an "unlock"
// after the loss), two-ttls and late-unlock. They also replace them for a reentrant lock that ends its lease by its own clock.
// None of them has a late renewal, a READONLY or OOM reply, a flushed script cache (NOSCRIPT), or a long idle time. They also
// miss an "unlock" that hangs only after a loss.
//
// In late-unlock, the network holds back a write of "unlock" until the same lock object has acquired the lock again. That
// breaks a lock that reuses its owner token, including Redisson's, whose owner is the thread. Every program runs this race. It is
// simulated, except in the two cases above, and unless the program has a watchdog or offers "lost".
//
// In failed-try, one process holds the lock, and another calls "try" while all its requests are lost. If "lock" starts a
// watchdog, the race calls that too. If a call is still retrying after ten seconds, the result lists the race as not run.
// Because the connection stays open, the race misses a lock that takes only connection errors or timeouts for a success.
//
// # The TTL in real time
//
// If a program has a watchdog, runs all its races in real time, or refuses a TTL of one second, the judge takes the first
// of 1, 3 and 10 seconds with which the watchdog works. That means that the lock sets the expected lease, extends it
// before seven eighths of it have passed, and sends at most 40 commands per second. If none works, it keeps one second,
// as it does for a lock without a watchdog. It leaves out a TTL whose lease would be longer than ten seconds. A longer
// TTL makes the races take longer, and a pass doesn't cover shorter ones. The race short-ttl always asks for less than a
// second, so refuse any TTL that your lock can't handle. Each TTL is tried once, so a very busy machine can change the choice.
//
// For any other program, the judge waits for a renewal only until a second after that short lease. It finds a slower
// watchdog only if that sends a command during the simulation. One race is too short for this, so if make replay
// doesn't reproduce a violation in a race, it waits up to nine more seconds for a watchdog.
//
// # Programs that are not judged
//
// A program is not judged if it
//
//   - does not send its commands to REDIS_URL, or waits for the lock in "try";
//   - takes more than 30 seconds for its first call, 10 seconds between two commands, or 30 seconds plus LIMIT for a
//     call (a lock in Java gets six times as long);
//   - sends more than 5,000 commands in a call other than "lock";
//   - keeps the end of its lease in the value, and not in the TTL of the key;
//   - needs real time, and has a lease of its own of more than 30 seconds (10 if all races need real time);
//   - uses client-side caching, sends FLUSHDB or a similar command to a real server, or names a key without the lock's
//     name on the server of your REDIS_URL (in any race in real time, the lock's own key needs that name);
//   - behaves differently in equal runs, even in new processes.
package external

import (
	"os"
	"sync"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/locks"
)

// Program is a command that starts a lock, such as "python3 adapter.py", or a value of commands.Java. Each simulated
// process has a process of its own, which later runs use again.
type Program struct {
	command string
	folder  string // in which it starts
	runner  string // the folder of the compiled LabRunner.java

	start   chan struct{} // asks for a new process
	started chan *process

	inRealTime map[int]*process // of the current run in real time, or of the last one

	isolation isolation
	clock     ownClock

	findOffersOnce sync.Once
	offers         offers

	mu   sync.Mutex
	idle map[int][]*process // by the number of the simulated process
}

// New returns a program that starts in the folder. Close it.
func New(command, folder string) *Program {
	p := &Program{command: command, folder: folder, start: make(chan struct{}), started: make(chan *process),
		idle: map[int][]*process{}, inRealTime: map[int]*process{}}
	go p.startProcesses()
	return p
}

// startProcesses starts processes outside of the bubbles that ask for them. It ends them after Close.
func (p *Program) startProcesses() {
	var all []*process
	for range p.start {
		one := p.startProcess()
		all = append(all, one)
		p.started <- one
	}
	for _, one := range all {
		one.kill()
	}
	if p.runner != "" {
		_ = os.RemoveAll(p.runner)
	}
	close(p.started)
}

// Close ends all processes.
func (p *Program) Close() {
	close(p.start)
	<-p.started
}

// Subject returns the lock of the program.
func (p *Program) Subject() locks.Subject {
	s := p.subjectOf(0)
	s.As = p.subjectOf
	return s
}

// subjectOf returns the lock of one simulated process.
func (p *Program) subjectOf(number int) locks.Subject {
	return locks.Subject{Name: p.command, New: func(client redis.UniversalClient, name string) locks.Locker {
		h := new(holder)
		if !bubble.AtEnd(func() { p.release(number, h.process) }) { // a sample
			return p.findOffers(client).locker(h)
		}
		stacktrace.AwaitProgram(func() { h.process = p.acquireFor(number, name) })
		h.execute = (&simulation{server: newUpstream(client, name), process: h.process}).execute
		if p.clock.use().harmless {
			h.process.shifted.set(reproducible)
		}
		h.create(name)
		return h.offers.simulated().locker(h)
	}}
}

// findOffers returns the optional calls of the program that also work in the simulation.
func (p *Program) findOffers(client redis.UniversalClient) offers {
	p.findOffersOnce.Do(func() {
		one := p.acquire(0)
		p.offers = newRealTimeHolder(client, one, "any").offers.simulated()
		p.release(0, one)
	})
	return p.offers
}

// acquire returns a process that is not used in another run.
func (p *Program) acquire(number int) *process {
	p.mu.Lock()
	defer p.mu.Unlock()
	if idle := p.idle[number]; len(idle) > 0 {
		p.idle[number] = idle[:len(idle)-1]
		return idle[len(idle)-1]
	}
	p.start <- struct{}{}
	return <-p.started
}

// Restart ends the processes, except those that a run uses. Later runs start new ones.
func (p *Program) Restart() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, idle := range p.idle {
		for _, one := range idle {
			one.kill()
		}
	}
	clear(p.idle)
}

// release ends the call that a run has left behind, and keeps the process for the next run.
func (p *Program) release(number int, one *process) {
	if one == nil || !one.finishRun() {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.idle[number] = append(p.idle[number], one)
}
