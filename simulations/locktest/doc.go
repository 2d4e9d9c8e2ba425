// Package locktest tests a lock on Redis, or the code that uses one, inside an ordinary go test and without a Redis
// server. TestLock finds the same errors in a lock as make judge. Explore runs your own processes in every interleaving,
// and your own assertions check the data.
//
// simulations/docs/judge-your-lock.md introduces TestLock, and simulations/docs/test-your-code.md introduces Explore.
//
// # Adding the lab to a project
//
// The module name has no host name, so a project needs a replace directive that points to a clone of the lab. If your
// team hosts a copy, this one needs no clone:
//
//	go mod edit -require=redislocklab@v0.0.0 -replace=redislocklab=git.example.com/team/redislocklab@main
//
// A go.work file and go mod vendor work too. Go compiles the lab with the project's version of go-redis.
//
// # Schedules
//
// A schedule, such as AAtBBBBAA, lists the steps of one run of Explore. [Replay] repeats that run.
//
//	A      Process A takes its next step.
//	A2     A takes the second of its possible steps, because it has several goroutines.
//	Ai     A only begins, and stops before its first step.
//	Av     A takes its step, and stops before the SUBSCRIBE that follows.
//	Am     A's command or Call is not sent, because its context has ended.
//	t, t2  The processes that have a step are paused until the next TTL ends, or the one after that.
//	d, d2  They are paused until the next deadline of a context, or the one after that.
//	p, p2  Like t, but processes that wake up meanwhile go on. The deadlines are numbered after the TTLs.
//	w      They are paused, or stay paused, until another process wakes up.
//	e      They are paused, or stay paused, for the whole length of [MaxPause], which a replay needs, too.
//	f, f2  In a failover, Redis loses the last write, or the last two.
//	x      A late request or a late Call takes effect.
//
// The other letters after a step are a [Fault] at that step:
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
//	Au  LateSubscription  The subscriptions of the process take effect late.
//	An  FailedCall        A Call fails, and has no effect.
//	Ah  FailedCall        A Call has its effect, and then fails.
//	Ay  FailedCall        A Call fails, and has its effect later.
//
// # Which runs are tried
//
// Normally, a process keeps running until it sleeps, waits or ends, and processes that poll at the same instant take
// turns in alphabetical order. Any other order interrupts a process, which is called a preemption. Runs with fewer
// interruptions are tried first.
//
// Any process can be paused at any step. Without [MaxPause], a pause can outlast a TTL or a deadline. The step p is
// tried only then, for pauses of at least a second, and counts as an expiry and a preemption.
//
// With MaxPause, a pause can also have that whole length, which counts as a preemption.
//
// A pause can also end whenever another process wakes up, for up to 200 wake-ups. A process polls if it repeats a command,
// gets the same reply, and changes nothing in Redis. Pauses, faults and other orders are tried at its first two attempts
// and its last one, and again after anything has changed. So a pause does not end at the polls in between. A Step or a
// Call may change anything, so it counts as a poll only after the tenth wake-up in a pause. A pass says if polls were skipped.
//
// Keys that your test creates, but your code never uses, do not slow the search. After KEYS, SCAN, DBSIZE, RANDOMKEY or
// SORT, all keys count as used.
//
// After 20,000 steps, Explore also tries random runs, and gives them one step for every ten of the search. They respect
// the options, and the nth random run is always the same. If one fails, Explore removes the pauses, faults and
// preemptions that the failure does not need, and looks briefly for a failure with fewer pauses and faults. It stops
// after 100,000 steps, and a different run may still be simpler.
//
// When a run of the search has failed, Explore spends 5,000 to 30,000 more steps on looking for a simpler one. The
// simplest run has the fewest faults and pauses (a fault counts twice), then the fewest switches between processes, and
// then the fewest steps. In the lab's folder, this command measures the speed of the search:
//
//	go test -run '^$' -bench . -benchtime 1x ./simulations/internal/appcheck
//
// # Limits of the simulation
//
//   - The client speaks RESP2 to one server. Expiries and failovers cover only database 0, and do not interrupt a
//     pipeline. A failover keeps neither HyperLogLogs nor consumer groups.
//   - Messages of Pub/Sub are delivered at once. BLPOP serves clients in the order in which they began to wait.
//   - Steps take no time. No pause lasts until a timer of the paused process fires, or until a deadline that is only
//     stored as a value.
//   - A process that gets the same reply more than ten times at one instant sleeps for 100 ms, so that time passes.
//   - If several cases of a select are ready, Go chooses one. Explore repeats a search in which it notices that, and
//     repeats a small search up to 30 times, but it can still miss a case.
//   - If a schedule gives two different runs while math/rand is used, it gets a fixed seed, so one sequence of delays is
//     tried. The seed affects the whole test binary, so such runs execute one at a time, also with t.Parallel.
//   - A client in a package variable cannot be used with the fault Crash, or in a later run.
//   - A panic in a goroutine that your code starts ends the test binary.
//
// # Background goroutines
//
// Background goroutines get up to one simulated second, or ten wake-ups, after your processes end, and the assertions
// wait for them. So measure elapsed time inside a process, and not after [Run.Wait]. They get no time with Expiries(0),
// or if the waiting alone would break an assertion, such as one about a TTL.
//
// Explore can miss a goroutine that takes no step, or a timer that your test stops, if only some runs start it.
package locktest
