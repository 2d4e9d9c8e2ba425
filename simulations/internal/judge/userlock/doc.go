// Package userlock judges a lock in any folder, or a program. The lock runs in a child process, because it may panic,
// exit or never return. Lock.Run in userlock.go shows the whole flow.
//
// This package is the parent process: build.go builds the child, start.go runs it, crash.go explains how it ended, and
// position.go finds the lock's line. In the child, package examine tests the lock and reports its findings, from which
// package conclusion derives the verdict.
//
// # What the judge checks
//
// simulations/docs/judge-your-lock.md introduces the judge. It runs the races of the course, and tries every interleaving
// of two processes with up to one expiry and one fault. It also tries sequences of calls, which
// go doc ./simulations/internal/check/sequences describes. make report shows each violation next to the source code.
//
// Further races test everyday use: simultaneous calls, work for 100 leases (8 in real time), work after a wait, a missing
// wake-up, an attempt in a lease's last millisecond, and a TTL under a second. A lock may refuse that TTL, but must not
// leave a key that never expires. A watchdog must renew atomically, keep the TTL, and stop after Unlock. If the lock has
// Context, it must report a loss in time even if replies are slow or a renewal hangs. Unlock is also called without an
// acquisition. After Unlock, only commands that name the lock count, so a heartbeat on another key may go on.
//
// A renewal has succeeded only if the key still had the owner token. Two races delete the key just after the acquisition,
// and another process acquires the lock at once. In key-lost, it releases the lock again, so the holder's renewals find no key.
// In key-taken, it keeps the lock, so they find another token. One and a half leases later, the holder must have been told,
// whether at the first refused renewal or by its timer, and even if its watchdog has acquired the key again. Only a lock with a
// watchdog and Context (or "lost") runs these races. If the holder also misses another loss, such as an expiry, the result
// shows that run and its consequence instead, with the advice for both.
//
// Once a release has been sent for an owner token, or may still be sent, the lock must never acquire with that token again. In
// the race wait-again, Lock times out after Redis has granted the lock, but before the reply arrives. In try-again, a reply
// to TryLock is lost. The caller then repeats the call on the same object. That call may fail, but if it succeeds, the first
// call's release must not let another process in. The races delay that release until the repeated call has succeeded, for 1 s
// at most, even if Lock has waited for its last reply. In late-unlock, which every lock runs, a write of Unlock arrives only
// after the same object has acquired the lock again.
//
// If the holder's second TryLock succeeds and sends a command, the race reentry-pause pauses such a call before each of its
// commands until another process has the lock. Any other lock skips that race, and its result doesn't list it as not run.
//
// Once a violation has shown two holders or an unprotected one, plain make judge skips the remaining explorations: see
// Lock.StopsEarly. It continues if SHOW, FORMAT, PROMISES, ACTORS, EXPIRIES or FAULTS is set.
//
// General rules apply to every lock, and conventions are those of the stages. If the package does not define ErrNotHeld,
// ErrHeld, ErrBusy, ErrInvalid or ErrLost, any error is accepted in its place. These checks change the verdict only if
// they show a second holder, or a panic in ordinary use.
//
// A TryLock that retries until the holder's lease has expired is not a second holder, and a pass says that it waits. To
// see what it does when it runs out of retries, the judge then keeps the lock busy for two minutes. It also calls TryLock
// on a busy lock with a deadline of 150 ms. Going ahead or taking the lock by force is BROKEN in both cases. The judge
// misses a TryLock that returns before that deadline, but would go ahead if the deadline passed during a command.
//
// To learn the lease, the judge acquires the lock with two TTLs, and reads the TTL of the key. It accepts a constant (1 s
// to 15 min), a margin, rounding to seconds, or a factor of up to 4, and judges the lock with that lease. Any other
// difference, such as a wrong unit, breaks a promise. If a constant lease exceeds 15 minutes, shorten it for the test.
//
// # Verdicts
//
// A lock is BROKEN if it breaks one of its promises, or fails in a sequence of calls. It is also broken if it panics,
// claims a lock that Redis refused, or has two holders when nothing went wrong. A lock with a watchdog must keep its
// lease. The promise "sound" applies to every lock: a free lock can be acquired, nothing panics, every call returns, and
// nothing is left behind. A lock is not judged if a check that could have found a violation did not run, or if its fault
// was never injected.
//
// After a lost reply, the lock's key may stay until its TTL, even if the client has resent the command. The race lost-reply
// then gets an asterisk. With PROMISES=no-orphan, a lock that has Lock must recover at once. A wait that leaves its key without
// a lost reply is always BROKEN. So is a lock that has Lock if its watchdog keeps renewing the key after a lost reply.
//
// A violation has one of these consequences, the worst first:
//
//	two holders  In the run, two processes hold the lock, or believe that, at the same time.
//	unprotected  The lock does not protect a holder, for example after a loss, but the run has no second one.
//	blocked      The lock, or a waiter, stays blocked for longer than a TTL.
//	fails        The lock panics, does not work, or never stops sending commands.
//	gives up     Lock returns an error before its context ends, for example after its own number of tries.
//	delay        A process waits for one TTL at most. Most locks that poll get this.
//
// # Limits
//
//   - The judge cannot test a lock that needs several Redis servers. With REDIS_URL, the key of the lock must show which
//     process holds it, and every key must contain the lock's name. Otherwise, the races on that server are not judged.
//     If the embedded Redis can't run the acquisition, the key must be lock:{NAME}, or the one that Subject's Key returns.
//   - The explorer sends up to 100,000 commands, unless ACTORS or EXPIRIES is set. If a lock that polls needs more, it
//     tries every interleaving without a fault, and only some with one. If that is still too much, the lock is not judged.
//   - A search that stops at its limit can end differently next time, because Go picks at random among the ready cases of a
//     select.
//   - Lock may wait past its deadline for the reply to its last command, as long as it then gives up instead of reporting
//     success. Exercise 8 requires Lock to return on time.
//   - A pass doesn't cover a context that is cancelled or times out during an attempt of TryLock, so a lock that abandons
//     such an attempt and leaves its key or its watchdog behind can pass. If TryLock waits for a busy lock, the judge lets
//     its deadline pass, but only between two attempts.
//   - A pass covers an Unlock whose context is already done only for a lock in Go with Lock, and only if the explorer has
//     run. Any other lock can pass although such an Unlock leaves its key or its watchdog behind.
//   - For a lock in Go, some conventions do cancel these contexts, but they change the verdict only if the lock panics.
//     SHOW=all RULES=all shows their results. The protocol passes no context to a program's "try" and "unlock".
//   - A lock without Context may let its lease expire after a fault, so it passes even if its watchdog gives up after one
//     failed renewal. No watchdog may release the lock before it has reported the loss. The race renewal-gives-up checks
//     that by losing a renewal and every repetition of it, but it misses a release in the last fifth of the lease. A renewal
//     whose arguments change, such as a PEXPIREAT, fails only once. In real time, the rival can come more than a tenth of the
//     lease after the release, so the race can also miss a lock whose timer reports the loss in between.
//   - That race uses a TTL of 10 s, also for a program. If the watchdog renews after a third of it, the race therefore
//     misses a release after retries that take more than about 4.5 s in all.
//   - The judge sees a report of a loss only through Context or "lost". If a lock in Go has no Context, but another method
//     that returns a channel or a context, such as Done, its release in that race is not judged. With a flag or a callback,
//     the lock is BROKEN until its adapter passes the report on.
//   - After a failed Unlock, a lock object may refuse to acquire the lock until Unlock has been repeated. The judge accepts
//     that, although a caller that uses defer won't repeat it.
//   - A watchdog that never renews looks like no watchdog, so its lock can pass. The advice says that no renewal was seen.
//     With LOCK=, that includes a watchdog that stops with Lock's context, which the judge cancels once Lock has returned.
//   - A goroutine that each acquisition leaves behind can pass if its later commands don't name the lock. The result then
//     lists rules that seem unrelated, and SHOW=all RULES=all shows where the goroutine was started.
//   - A heartbeat counts as a watchdog if it has the owner token, extends a key that contains the lock's key, or has the
//     lock's name in a script or a missing key. The lock is then expected to keep its lease, so turn the heartbeat off.
//     The same goes for a goroutine that only reads the lock's key.
//   - A watchdog that renews just before the lease expires passes, although real latency would lose that lock. Renew every
//     third of the TTL.
//   - With LOCK=, the judge doesn't look for the shortest TTL that a lock accepts. If the lock refuses a TTL below
//     one second, a pass doesn't show that its watchdog keeps a lease of less than 10 s, and the result says so.
//   - The race renewal-hangs catches a watchdog that reports a loss only after its renewal returns. It asks for a TTL of
//     3 s, or 10 s if the judge chose that for a program, and is skipped if the lock refuses the TTL. A program's renewal
//     hangs for at least a whole lease, even a constant one of up to 10 s, unless its own client gives up first. With LOCK=,
//     the renewal fails after the simulated read timeout, so the race is skipped for a constant lease and can miss the bug
//     if the lock lengthens the lease. To get this check, let the lease follow the TTL. The simulated client doesn't set
//     ContextTimeoutEnabled, so a deadline on the renewal does not replace a timer.
//   - The races slow-renewal and slow-acquisition catch a watchdog that counts its lease from the reply to a renewal or to
//     the acquisition. They have the limits of renewal-hangs. Each request and each reply takes a sixth of the lease, so they
//     also miss a watchdog whose safety margin is at least that long, and a lock or a client that gives up before the reply
//     arrives. If it gives up on the acquisition, the result lists slow-acquisition as not run.
//   - The race slow-renewal misses a watchdog whose timer fires before the first slow renewal has finished. That happens if
//     its renewal period and its margin add up to two thirds of the lease or more, so with the advised margin of 10 percent,
//     it misses periods from 57 percent on. It can also happen if every renewal needs several round trips.
//   - The race slow-acquisition misses a watchdog that renews as soon as the acquisition returns, or up to about 100 ms later,
//     because that renewal can still succeed. That includes a watchdog that counts its period from the send, if the period
//     is no longer than the acquisition, which takes a third of the lease for each round trip.
//   - No lock prevents two holders just after Redis has lost its key, and a pass of key-lost and key-taken doesn't claim
//     that. They delete only the key that the result names. If another key keeps the second process out, they are listed as
//     not run, unless that process can enter one and a half leases later while the first still works. If the judge has
//     picked the wrong one of several keys, name the right one in Subject.Key: see "Locks in Go".
//   - Both races about a lost key have a rival, so they pass a watchdog that notices only another acquisition, for example by
//     the fencing counter. Such a watchdog misses a lost key that no other process has acquired.
//   - A watchdog may report a loss early after a failed renewal, until its next command on the lock's key is answered. A script
//     counts as such a command if it declares that key, or if it declares none and has the key as an argument. So a script
//     that only records a statistic can cause a false alarm.
//   - The judge masks a password only as part of an address, and not if the lock prints it by itself.
//   - The judge can miss a Lock that counts its lease from the reply only after a wait.
//   - The judge asks a program about a loss only 50 times per lease. A watchdog that counts from the send but leaves no margin
//     can therefore be BROKEN, because the judge learns of the loss too late.
//   - With PROMISES=no-orphan, a waiter has only half a second to recover from a lost reply. A lock that polls less often is
//     called "locked out by its own key", even if its next attempt would succeed.
//   - If a holder's second attempt fails with a fault, the sequences assume that it no longer relies on the lock. So they miss
//     a failed re-entry that releases the key or stops the watchdog.
//   - A late renewal never gets its reply in the simulation, so the judge can miss an old watchdog that reacts to that
//     reply by stopping a later acquisition's. A watchdog may only stop itself.
//   - With LOCK=, jitter from crypto/rand may keep a lock from being judged, so use math/rand.
//   - The race last-moment calls only TryLock in a lease's last millisecond, to catch a lock that takes a PTTL of 0 for
//     success. It is skipped in real time, and if the lock sleeps before its first command or has a lease that is far from
//     its TTL, so the bug can go unnoticed there. If the key lasts longer than the TTL, others may take it over once that
//     TTL has passed. The judge does not test that takeover, and says so. A lock that ignores the TTL must keep others out
//     until its key expires, so it may get a false alarm if it has an earlier deadline of its own.
//   - A call that needs more than five seconds to acquire a free lock counts as one that cannot acquire it. If TryLock
//     sleeps, the lock is judged only if its key shows its owner and its lease.
//   - The judge misses a TryLock that retries for more than two minutes before it takes the lock by force or goes ahead
//     without it. It can also miss one that does so only after it has seen the same holder for a whole lease, or only if its
//     context is cancelled before the deadline.
//   - If TryLock is still retrying after ten leases because a holder's watchdog keeps the lock, the lock is not judged, unless
//     it has another violation. Turn off the retries to get a verdict. The sequences slow polling down, so this can also happen
//     with a limited number of retries. If they have no limit, the judge doesn't get as far as the check with a deadline.
//     A TryLock that doesn't ask for the lock during the last five of those leases counts as hanging, and is BROKEN.
//   - If TryLock sleeps before its SET, the races overrun, stop-the-world and failover can end too early and show "holds".
//   - In real time, the judge reads the key just after each command. If the lease has expired by then, it doesn't blame the
//     command, so it can miss a wrong release in the lease's last round trip.
//   - In real time, the race lost-reply can be left not judged if the lock's first retry comes only after a whole lease.
//   - In real time, the race failed-try catches a program that takes an error for an acquisition, unless it first retries
//     for more than ten seconds. Programs receive a simulated network error as an error reply, so the judge also misses one
//     that makes this mistake only after a connection error or a timeout. Check that your lock returns those errors.
//   - The result mentions a script that is never sent after NOSCRIPT only if an ordinary acquisition, renewal or release runs it.
//   - The judge doesn't notice if a reentrant call with a shorter TTL shortens the outer lease. It pauses a re-entry only in
//     TryLock, not in Lock or in an inner Unlock.
//   - The judge can miss a bug in a reentrant lock that counts its acquisitions and has a watchdog, but no Lock. If the client
//     resends an acquisition, Unlock leaves a count of one, and the watchdog renews that key for as long as the process lives.
//   - The races wait-again and try-again miss a release that arrives more than three seconds after the second call has
//     returned. They also pass a lock that keeps its token after waiting for its release, although that release can time out
//     and still arrive. No race forks a process, and none holds back a transaction.
//   - These two races also miss a cleanup that times out before it sends its release, because an earlier command such as GET was
//     delayed. That can happen with a timeout of about 250 ms or less, or of up to 1 s if the second call is itself slow.
//   - The judge does not notice a queue in the lock's key if a waiter sends a thousand commands before it joins.
//   - The embedded Redis removes a key whose PXAT is the current millisecond, whereas Redis keeps it until that millisecond
//     is over. A lock that relies on less than a millisecond of its lease may get a false alarm.
//   - A program keeps its connection, and so its WATCH, after a simulated network error.
//   - A simulated READONLY or OOM fails a whole script, whereas Redis fails the write inside it. So the judge misses
//     `if redis.pcall("SET", …) then`, which takes that error for a success. Use redis.call instead.
//   - The embedded Redis lets a script add a function to a Lua library such as string, which Redis 7 rejects. Run your
//     scripts once on a real server.
//   - The judge misses two bugs that only cause a delay: a TryLock that returns false after a slow reply and leaves its
//     key behind, and a wake-up signal that expires before the waiter reads it.
//   - In a sequence of calls, the timeline shows the client waiting for a delayed release, but the lock's clock doesn't
//     advance during that wait. An owner token made from the time can therefore repeat, which can cause a false alarm.
//     The reported run can still happen if the client can give up at once, as it does on a broken connection.
//
// # Locks in Go
//
// The folder may have a go.mod, a go.work or a vendor folder, and needs none. The judge does not write into it, and uses
// the network only to download missing modules. The go command ignores an adapter in testdata/judge, so the project's
// go.mod need not require the lab. In place of New, the package can have a function Subject that returns a
// [locks.Subject]; simulations/peers/adapters/acquire shows one for a lock that takes its lease in the constructor. If
// the lock has several keys with a TTL, set that Subject's Key to a function that returns the lock's own key for a name.
//
// The judge ends a lock if a call uses three seconds of CPU time (two minutes with REDIS_URL), or 1 GB of memory. Where a
// lock waits for a random time, math/rand returns its largest value, so that runs are repeatable.
//
// A lock must run as a program (see package external) if it
//
//   - creates its own Redis client, or uses another one than go-redis v9;
//   - uses client.WithTimeout, or keeps a subscription open for the whole process;
//   - is in a package main, or starts a goroutine that runs until the process ends;
//   - uses cgo in a package that is copied for each process (see package gobuild);
//   - needs separate variables of a package that is not copied, such as the standard library. For example, each copy of
//     the lock's package would register the same flag in init.
//
// Before go-redis 9.24, client.WithTimeout drops the hooks through which the judge sees commands, so a lock that uses it is
// not judged, even with REDIS_URL. The judge looks for such commands only in a few runs without faults (see package
// preflight), so it misses one that the lock doesn't send there. It can also miss one if the key doesn't show the owner or
// the lease: the check is off while the judge probes such a lock, because the probing client has no hook either. Newer
// versions keep the hooks, but the simulation ignores the shorter timeout, which can cause a false alarm.
package userlock
