// Package explorer is a model checker for locks: Explore executes every interleaving within bounds, and
// Replay one of them. It does not know what a command means. simulations/docs/races.md introduces it to users.
//
// # What is tried
//
// Each process runs the program in program.go: it acquires the lock, writes once, and unlocks. After an error other than
// its timeout, it calls the method once more; if acquiring fails again, it calls Unlock. A lock with the method Lock is
// unlocked with a context that has ended, because a caller may reuse the context of its wait. In make judge, a lock with a
// watchdog gets no second Unlock, because few callers repeat it.
//
//   - Time passes only after the processes have sent their commands, except in an expiry. They can also be slow while the
//     lock is free and a waiter sleeps.
//   - If a watchdog's command is delayed in an expiry, the client gives up after 5s, the read timeout of go-redis.
//   - A pause lasts until the next step of the process. The reply to a holder's next renewal can be slow by 4s, and a
//     subscription can be late by 10ms.
//   - With q, r or l in a schedule, the client gets an error immediately. If the first request of a lock with a watchdog
//     is late, that attempt is a TryLock for 2s.
//
// # What is not tried
//
//   - A process that acquires the lock twice, or other TTLs. The sequences of calls in make judge have these.
//   - A failover of Redis.
//   - A lock on several servers with a fault or with three processes, except in random schedules, because there are too
//     many interleavings.
//   - Other delays that are shorter than the rest of the lease, unless the process is paused.
//   - Waiters that retry while only the holder is slow.
//   - A watchdog that renews once and then stops. Only a race of make judge finds that.
//   - A subscription that breaks, or a message that reaches a waiter late.
//
// # What is checked
//
// First, package preflight uses the lock without any fault. If that fails, the lock breaks the promise sound. The lock is
// not judged if the embedded Redis lacks a command, or if the lock has no key or creates its own client.
//
// Then every run must keep the lock's promises, and must end. It counts as endless after 1,000 steps, 50 steps of one
// process without a pause, or ten minutes without a step. For no-orphan, a finished process must have released its lock,
// and must send no more commands one TTL later.
//
// What no lock can prevent is not a violation:
//
//   - A paused holder is not told of a loss, and another process may enter (Excuses in world/steps.go).
//   - If a waiter crashes after it was woken, the others may wait for one TTL (maxFree in oracle/handoff.go).
//   - If the last request of a process was lost, its key may stay, unless it calls the lock again (LostOne in
//     oracle/holder.go).
//   - After a late or lost command or reply, a holder may be told of a loss too early, until its next command on the lock's
//     key is on time (Delayed there). So may a holder whose attempt to acquire the lock was late, however many commands
//     followed in that call.
//   - A request that arrives late may leave a key for one TTL (ExecutedLate in oracle/calls.go).
//   - A waiter that was paused or awaited a reply may give up after its timeout, but must not report success then
//     (oracle/calls.go).
//
// # One exploration
//
// The explorer shares its search and its runtime with locktest.Explore. It cannot save or restore the memory of a lock's
// code, so every run replays a path from the beginning.
//
//  1. explore.go starts with an empty graph. Its frontier, the list of paths to execute, contains only the empty path.
//  2. Package search takes up to 64 of the cheapest paths from the frontier, so that the simplest violation is reported:
//     the one with the fewest faults, then the fewest context switches, and then the fewest steps.
//  3. workers.go executes them in parallel, each with its own Redis and clock. run.go replays a path, and continues with
//     unexplored steps. After each step (execution.go), the oracle checks the promises, and state.go computes the new state.
//  4. The new states and transitions are added to the graph, and every unexplored step to the frontier.
//  5. If the frontier is empty, the lock holds. If every path in it costs more than a known violation, replay.go returns
//     the timeline of that violation.
//
// Random schedules (sample.go) use no graph. With n priorities and k steps, a random run finds a bug of depth d with a
// probability of at least 1 / (n k^(d-1)), or less if the bug also needs a fault.
//
// The number of states decides how long an exploration takes. make growth counts them, and make bench-explore measures the
// speed. Stage 5 has many, because neither Unlock nor the next renewal waits for a renewal that is in flight. Up to 150,000
// states, a search sets a soft memory limit of 400 MB. Beyond that, the heap may grow to twice the live data, because the
// garbage collector would otherwise run most of the time.
//
// # Why merging states is sound
//
// Between two commands, the code of a lock is deterministic, except as described under "When a run does not repeat". If a
// process has sent and received the same in two runs, equally long ago, its variables, goroutines and timers are the same
// in both. So if two runs have the same state, only one has to be continued.
//
// A state has these parts, which world/state.go, faultsim/history.go, State in oracle/steps.go and publicState in
// state.go compute:
//
//   - All keys, with their values and remaining TTLs, because every reply depends on them.
//   - The history of each running process, which represents its memory: its commands, replies, messages, lost requests and
//     pauses, with their age.
//   - The pending steps of each process, and the rest of its timeout, which decide what it can do next.
//   - Whether a watched key was written since WATCH, because EXEC then fails even if the key has its old value again.
//   - For bounded-wait, how long the lock has been free while a process waits, and how long it may be.
//   - For no-orphan, how long a waiter has owned the lock, the late requests, and whether one has left the key behind.
//   - For fenced, the order in which the last writer and the processes that may still write have acquired the lock.
//   - Whether a process has lost its lock, and whether it owned the lock during its call. Its history does not show this.
//   - The expiries and faults used so far, because the bounds limit their number.
//
// A state omits the following:
//
//   - Absolute time, unless the key does not show who holds the lock. All times are relative to the present. A lock that
//     stores a time has more states, but not wrong ones.
//   - The characters of a token, because only its owner matters. A#1 replaces the first token that A has sent.
//   - The history of a process that has crashed or finished, because it does nothing more.
//   - The acquisitions of a process that does not write any more, because only a write can break fenced.
//   - The order of replies from several servers, if the lock declares with Counts that it only counts them. The explorer
//     cannot verify this: if the order does matter, the verdict "holds" means nothing.
//   - Whether Redis knows a script, because the client sends the text of the script in the same step.
//   - Open subscriptions, which follow from the history. A process that leaves one open breaks sound.
//   - The number of steps so far, which only ends runs that would not end by themselves.
//   - The order in which clients wait in Redis. The embedded Redis wakes any of them, so a lock that depends on this order
//     is nondeterministic.
//   - Which process executed the last step. It only affects the cost, and each node stores the cheapest path for each last
//     process.
//
// Symmetry reduction omits more. Processes that have not started are equal, so only the first of them may start. Each choice
// has a multiplicity, so that the number of schedules is still exact. With Counts, equal schedules are counted only once.
//
// # Which transitions are reused
//
// Most steps are local: one process sends one command, no other process notices it, and no time passes. The result depends
// on the shared state, on this process, on the public state of the owner, and on a few flags of the other processes, but not
// on their histories. transitionKey contains exactly these parts. If a local transition with the same key was executed from
// another state, transition_cache.go predicts the result, and the flags in publicState give the enabled steps. A prediction
// is checked when a later run replays a path that contains it.
//
// These steps are always executed:
//
//   - Ticks, late requests, and steps after which time passes.
//   - Commands with which processes interact without a key: PUBLISH, PUBSUB, CLIENT and INFO.
//   - Every step while a process waits in Redis (BLPOP) or is between WATCH and EXEC, because the step may wake that
//     process or make its transaction fail.
//   - A step after which no step is enabled, unless a run has already ended in that state. The oracle has to check what is
//     left one lease later.
//
// # When a run does not repeat
//
// A replayed path can lead to a different state than expected. explore and runJob handle these cases:
//
//   - If the transition cache is in use, a prediction may be wrong. The search is repeated without the cache.
//   - If a process has a step after the end of its program, it has left a timer or a goroutine behind. The search is
//     repeated with the histories of finished processes in the state.
//   - If the path later leads to the expected state, a select probably had several ready cases. The search runs up to eight
//     times in all, until one has the same outcome throughout.
//   - If the path leads to a different state nine times, with the same enabled steps, the lock probably has a random pause,
//     or a random value that is not recognized as a token. From then on, only the enabled steps are compared.
//   - If the path does not lead to its state in 200 runs, the lock is not judged. It is random, or wrongly declares Counts.
//   - If a violation does not occur again when its schedule is replayed, two different states were merged. This is a bug in
//     the explorer, and the test fails.
//
// If a lock is nondeterministic, a violation that occurs in fewer than about half the runs of its schedule can be missed.
//
// # Replay
//
// A schedule does not contain its bounds, but the enabled steps depend on them. A higher limit on faults only adds steps, so
// a replay has none. It has no limit on expiries either, until the schedule takes a step that needs one (admit in
// execution.go). Time does not pass by itself while a process could start, so the printed command has ACTORS unless the
// schedule implies the number of processes.
//
// # After a change
//
// If a promise depends on something that neither the keys nor the history of a process show, add it to State in
// oracle/steps.go, or to publicState if it belongs to one process. Also add a new field of publicState to its appendTo and to
// transitionKey, and to worldView if the enabled steps depend on it.
//
// If a process can get information in a new way, add it to the history in faultsim/history.go. If another process can
// notice a command without a key, count it in Interactions (faultsim/take.go).
//
// Then compare explorations with and without reductions:
//
//	go test -tags long -run 'TestReductions|TestTransitionCache' ./simulations/internal/check/explorer
//
// If a part of the state is missing, the number of schedules differs, a violation is hidden, or a deterministic lock is not
// judged. These tests do not notice if a state lacks the pending steps, the rest of the timeout, or the processes that may
// still write.
//
// After a change of a lock, this test shows which schedules of earlier releases replay differently. Accept no more of them
// than a fix requires.
//
//	go test -tags long -run TestSavedSchedules ./simulations/internal/check/explorer
//
// The explorer must also find the bug of every mutant, which is a stage with deliberate edits. To add one, add its stage,
// promise, bounds and edits to mutants_list_test.go, and run:
//
//	go test -tags long -count=1 -v -run TestExplorerCatchesMutants ./simulations/internal/check/explorer
package explorer
