// Package locktest tests a Redis lock, or code that uses one, in an ordinary Go
// test without a Redis server. [TestLock] finds the same bugs in a lock as make
// judge does. [Explore] runs your own processes in every interleaving and lets
// your assertions check the data.
//
// For an introduction, see simulations/docs/judge-your-lock.md (TestLock) and
// simulations/docs/test-your-code.md (Explore).
//
// # Adding the lab to a project
//
// The module path has no host name, so your project needs a replace directive
// that points to a clone of the lab. If your team hosts a copy, you can point
// to that instead and skip the clone:
//
//	go mod edit '-require=redislocklab@v0.0.0' '-replace=redislocklab=git.example.com/team/redislocklab@main'
//
// A go.work file and go mod vendor also work. Go compiles the lab with your
// project's version of go-redis.
//
// # Schedules
//
// A schedule such as AAtBBBBAA lists the steps of one run of Explore. Pass it
// to [Replay] to repeat that run.
//
//	A      Process A takes its next step.
//	A2     A takes the second of its possible steps, because it has several goroutines.
//	Ai     A starts but stops before its first step.
//	Av     A takes its step and stops before the SUBSCRIBE that follows.
//	Am     A's command or Call is not sent, because its context is done.
//	t, t2  All processes with a pending step are paused until the next TTL expires, or the one after that.
//	d, d2  They are paused until the next context deadline, or the one after that.
//	p, p2  Like t, but processes that wake up in the meantime keep running. Deadlines are numbered after the TTLs.
//	w      They are paused, or stay paused, until another process wakes up.
//	e      They are paused, or stay paused, for the full MaxPause. A replay needs that option too.
//	f, f2  In a failover, Redis loses the last write, or the last two.
//	x      A late request or a late Call takes effect.
//
// Any other letter after a step injects a [Fault] at that step:
//
//	Ac  Crash             The process crashes before it sends the command.
//	Ak  Crash             Redis executes the command, and then the process crashes.
//	Aq  LostRequest       The request is lost.
//	Ar  LostReply         Redis executes the command, but the reply is lost.
//	As  Pause             Redis executes the command, and then the process is paused.
//	Ag  Resend            Redis executes the command, and the client sends it again.
//	Al  LateRequest       The client gives up, and Redis executes the request later.
//	Ao  ReadTimeout       The client waits for a lost reply until its read timeout.
//	Az  SlowReply         The reply is slow.
//	Au  LateSubscription  The process's subscriptions take effect late.
//	An  FailedCall        A Call fails without taking effect.
//	Ah  FailedCall        A Call takes effect and then fails.
//	Ay  FailedCall        A Call fails but takes effect later.
//
// # Which runs are tried
//
// Normally, a process keeps running until it sleeps, waits or returns, and
// processes that poll at the same instant take turns in alphabetical order. Any
// other order interrupts a process, which is called a preemption. Explore tries
// runs with fewer preemptions first.
//
// Any process can be paused at any step. Without [MaxPause], a pause can
// outlast a TTL or a deadline. Explore tries the step p only in that case, for
// pauses of at least a second, and counts it as both an expiry and a
// preemption.
//
// With MaxPause, a pause can also last for exactly the maximum, which counts as
// a preemption.
//
// After a crash, a process can also start when the dead holder's lease has
// expired, as a retry would. That uses up an expiry, but it is not a pause, so
// MaxPause doesn't limit it. It does move the clock, so an assertion about a
// time window must allow for it.
//
// A TTL counts as a lease if the dead process has set it, it has at most 15
// minutes left, and its key is a lock or a claim:
//
//   - A lock is a key that your code deletes.
//   - A claim is a key whose TTL the same process replaces with a longer one or
//     none, as when "processing" becomes "done". Its first TTL must be the same
//     in every run.
//
// Any other key may be a record of finished work, so no process waits for it.
// If its TTL is shorter, it still expires while a process waits for a lease.
//
// Explore learns which keys are locks from the first run that shows one without
// a fault or a pause, and likewise for claims. The name may differ from run to
// run by a UUID, or by at least 20 random characters in base 16, 32 or 64. Keys
// that differ only in that part count as the same if their TTLs are equal.
//
// A process that has already begun, for example with a sleep, can't start
// later. If the holder sleeps before it crashes, the others have begun by then
// unless they were paused, which takes two preemptions and can't outlast
// MaxPause.
//
// Explore can therefore miss a crash bug, for example if a lock is left to
// expire. So also write a test with a retry of its own: let the second process
// sleep for longer than the work plus the lease, and pass Expiries(0),
// Preemptions(0) and Faults(1, Crash, NetworkError). That also tests a retry
// after a failed call. simulations/docs/test-your-code.md has an example. Such a
// test misses a repeat that overlaps with a late write, so write another one,
// without options, in which both processes start the same request at once.
//
// A paused process can also resume whenever another process wakes up, for up to
// 200 wake-ups. Polling is an exception. A process is polling if it repeats a
// command, gets the same reply and changes nothing in Redis. Explore tries
// pauses, faults and other orders at its first two attempts, at its last one,
// and again after anything changes, so a paused process does not resume at the
// polls in between. Because a Step or a Call could change anything, it counts
// as a poll only after the tenth wake-up within a pause. A passing test reports
// whether polls were skipped.
//
// Keys that your test creates but your code never uses do not slow down the
// search. After KEYS, SCAN, DBSIZE, RANDOMKEY or SORT, all keys count as used.
//
// Requests often arrive together, so Explore tries eight runs in which each
// process takes its first one to eight steps before the next one starts. They
// come after 2,000 steps of a search, or after the first run of a [Sample].
// They have no pauses or faults, and they respect [Preemptions].
//
// After 20,000 steps, Explore also tries random runs, spending one step on them
// for every ten in the search. They respect the options, and the nth random run
// is always the same. If one fails, Explore removes the pauses, faults and
// preemptions that the failure does not need and looks briefly for a failure
// with fewer pauses and faults. It stops looking after 100,000 steps, so a
// simpler run may exist.
//
// When the search finds a failing run, Explore spends another 5,000 to 30,000
// steps looking for a simpler one. It prefers the run with the fewest faults
// and pauses (a fault counts twice), then the fewest switches between
// processes, and then the fewest steps. To measure the speed of the search, run
// this in the lab's folder:
//
//	go test -run '^$' -bench . -benchtime 1x ./simulations/internal/check/appcheck
//
// # Limits of the simulation
//
//   - The client speaks RESP2 to a single server. Expiries and failovers affect
//     only database 0 and never interrupt a pipeline. HyperLogLogs and consumer
//     groups do not survive a failover.
//   - The simulated client doesn't set ContextTimeoutEnabled, so a deadline
//     never stops a command on a Tx's connection after its WATCH.
//   - While a process has a WATCH, none of its commands is resent or arrives
//     late.
//   - Add hooks to the client. After AddHook on a Tx or Conn, its commands are
//     simulated as if they used the pool.
//   - Use client.Watch. A WATCH in the pool, such as one sent with Do, loses its
//     connection only if that WATCH gets a network error. Unlike on a real
//     connection, it survives a network error in a later command.
//   - Pub/Sub messages are delivered immediately. BLPOP serves clients in the
//     order in which they started waiting.
//   - Steps take no time. Explore does not try pauses that last until one of
//     the paused process's own timers fires, or until a deadline that is only
//     stored as a value.
//   - Processes start together. If the holder's work sleeps, the others can give
//     up before its lease expires, so let one of them sleep for longer than the
//     lease before it begins.
//   - If go test's timeout cuts a report short, its timeline can point into a
//     copied lock instead of at its caller. A replay shows the caller.
//   - A timeline also points into a copied lock if you rename its files, other
//     than by adding a prefix.
//   - A process that gets the same reply more than ten times at one instant is
//     put to sleep for 100 ms so that time can pass.
//   - If several cases of a select are ready, Go picks one at random. Explore
//     repeats the search when it notices this, and it repeats a small search up
//     to 30 times, but it can still miss a case.
//   - If one schedule produces two different runs and the code uses math/rand,
//     Explore fixes the seed, so only one sequence of delays is tried. The seed
//     affects the whole test binary, so such runs execute one at a time, even
//     with t.Parallel.
//   - A rare random delay goes unnoticed if it occurs in none of the runs that
//     Explore compares, or only after several random choices of a select.
//     Conversely, a very rare outcome of such choices can be refused as a
//     random delay.
//   - A client stored in a package variable cannot be used with the Crash fault
//     or in a later run.
//   - A panic in a goroutine started by your code crashes the test binary.
//   - Goroutines that wake up together from a sleep or a wait run in parallel.
//     So do a process's unfinished goroutines when the run ends, even if the
//     process has crashed. Call Step before such code touches shared memory, or
//     use a mutex and unlock it before the next step, sleep or wait.
//
// # Background goroutines
//
// After your processes return, background goroutines get up to one simulated
// second or ten wake-ups, and the assertions wait for them. You should
// therefore measure elapsed time inside a process, not after [Run.Wait].
// Background goroutines get no extra time with Expiries(0), or if the wait
// alone would break an assertion, such as one about a TTL.
//
// Explore can miss a goroutine that only some runs start, if it takes no step or
// if your test stops it. The same goes for a timer that only some runs start and
// that your test stops.
package locktest
