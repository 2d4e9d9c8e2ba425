package appcheck

// These are the reasons why a program cannot be explored.
const (
	negativeBound   = "the options Expiries, Faults and Preemptions must not be negative"
	missingLimit    = "the options TimeLimit and MaxSteps must be positive"
	unknownKind     = "the kinds of faults are %s"
	wrongCalls      = "the test must call run.Process one to four times, and then run.Wait once"
	notRepeatable   = "the same schedule does not lead to the same run; likely causes are data that outlives a run, the order of a map, and choices from math/rand/v2; create all data in the test's function, sort the keys, and use math/rand"
	sharedClient    = "the command at %s uses the client of another process or run, as happens with a client in a package variable; pass the client of run.Process as an argument, or keep it in a struct of each process"
	mapOrder        = "the steps at %s come in another order in each run, as in a loop over a map, and that changes the run; loop over slices.Sorted(maps.Keys(m))"
	randomDelay     = "the code has random delays or TTLs that cannot be seeded, as from math/rand/v2 or crypto/rand; use the functions of math/rand, or a fixed value in the test"
	disturbedSeed   = "the code has random delays although math/rand has a fixed seed; a parallel test or a second goroutine draws from it at the same time, or the delays come from math/rand/v2; remove t.Parallel, or use a fixed delay in the test"
	blockedRollback = "the context of a transaction has ended, but its statement at %s goes on, and database/sql waits for it with a mutex; pass that context to every statement and to Step or Call, and end each sleep of the fake driver with it"
	contendedMutex  = "a goroutine waits for a sync.Mutex at %s, which is held during a command, a step or a sleep, and that stops the simulated clock; give each process its own mutex, and if goroutines must share one, replace it by a channel with a buffer of one that is made in the run"
	realNetwork     = "the code uses a real network connection at %s; use the client of run.Process for Redis, and a fake for other services"
	notSimulated    = "the code waits at %s for something that is not simulated, such as a channel from outside of the run"
	endlessLoop     = "the code loops at %s without a step or a sleep"
	busyLoop        = "the processes take thousands of steps at one instant; a loop that waits for another process needs a sleep"
	foreignContext  = "Step at %s cannot tell its process; pass a context that is derived from that of run.Process"
	setupClient     = "a process writes with the client of run.Redis at %s, whose commands are no steps; use the client of run.Process"
	copiedClient    = "the command at %s is no step, because client.WithTimeout drops the hooks of a client; use context.WithTimeout"
	unknownCommand  = "the embedded Redis does not support %s"
	leaksGoroutines = "more than %d runs have left goroutines behind, which fills the memory; end them when the context of their process ends"
	blockedTest     = "the test is blocked for ever at %s; the processes run only during run.Wait"
	noSchedule      = "%q is no schedule: it has steps like A, A2, Ac, B, t and f"
	notEnabled      = "the schedule does not fit this test: its step %d, %s, is not possible there, as expected after a change of the code"
)

// These describe a run.
const (
	processPanics = "process %s panics at %s: %s"
	testPanics    = "the test panics at %s: %s"
	notEnded      = "process %s has not ended after %s of simulated time; it is at %s"
	testFailed    = "t has failed in this run: there is a data race, or an assertion got t instead of run"
	longRun       = "the run was ended after %d steps; if it would end by itself, let the code poll less often"
	outerTest     = "the run was ended through t or runtime.Goexit; pass run instead of t to assertions"
	lostOneWrite  = "failover: Redis loses its last write"
	lostWrites    = "failover: Redis loses its last %d writes"
	unknownLine   = "an unknown line"
)
