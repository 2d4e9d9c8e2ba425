// Package appcheck checks an application: it runs the user's processes with every schedule, and the user's assertions
// decide. It knows nothing about locks. Package search keeps the schedules that are still to be tried, package faultsim runs
// the processes, and package locktest is what users call.
//
// # One run
//
// A Program creates its data, adds its processes and calls Run.Wait (run.go). A process stops before each of its steps:
// a Redis command, a Step or a Call (step.go, call.go). An execution then repeats three things until all processes have
// ended (execution.go). It lists what could happen next (choices.go), it picks one of these choices, and it carries that
// out. A choice is the step of a process, with or without a fault, or a pause. When no process has a step, the clock
// moves on to the next timer (time.go). In the end, the Program's assertions pass or fail.
//
// The choices of a run, written as letters, are its schedule. Package schedule has the letters.
//
// # The search
//
// The user's data is invisible, so a state cannot be saved or compared. Every run therefore starts from the beginning.
// It follows a planned schedule, and after that always takes the first choice, which disturbs nothing. The choices that
// it has passed over become the plans of later runs (search.go).
//
// A choice that interrupts a process is a preemption. The search tries all runs without one, then those with one, and
// so on, until no run is left or the work limit is reached. After a failure, it looks a little longer for a simpler one.
//
// A large program has too many runs for that. So a long search also tries random runs, and Bounds.Sample tries only
// those (random.go). A random run is a list of detours from the first choices (route.go). If it fails, those that the
// failure does not need are removed (simplify.go). Before the random runs, a few runs let all processes arrive together
// (head_start.go).
//
// # What keeps the number of runs small
//
// Time has infinitely many instants, so a pause ends only where something changes: at the end of a TTL or a deadline,
// when another process wakes up, or at its longest length (pause.go, long_pause.go). A process that polls wakes up
// again and again, so only its first polls and its last one offer choices (polling.go, poll_filter.go). A rare choice,
// such as the expiry of a key that the test has set up, is offered only after a run has shown that it can matter: here,
// that a process uses the key (facts.go). A process starts later than Bounds.MaxPause allows only if it succeeds a
// crashed holder (successor.go).
//
// # What can go wrong
//
// The search relies on a schedule always giving the same run. It checks that with a fingerprint of each run, removes the
// causes that it can, and names the others (repeat.go, wake_up.go, precautions.go). Goroutines that outlive their
// process are followed for a while (background.go, assertions.go). Code that cannot be simulated, such as a real network
// connection, is refused with a reason (guard.go).
package appcheck
