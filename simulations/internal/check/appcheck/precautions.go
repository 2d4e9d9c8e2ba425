package appcheck

import (
	"errors"
	"math/rand"
	randv2 "math/rand/v2"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"sync"
	"syscall"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/stacktrace"
)

// precautions make runs repeat. They cost time, so an exploration takes each only after a run that needs it.
type precautions struct {
	seeded bool // see withGenerator
	ranked bool // see rank
}

// execute runs the program, and does so again if the run has lacked a precaution.
func (e *exploration) execute(p plan) (*execution, error) {
	for {
		x, err := e.executeOnce(p)
		if err != nil {
			return nil, err
		}
		e.ranked = e.ranked || x.signature.ambiguous
		if e.precautions == x.precautions || x.failedOuterTest {
			e.steps += len(x.history.steps)
			return x, nil
		}
	}
}

// Jitter from math/rand must be the same in every run, but the whole test binary shares one generator, and nothing
// shows which goroutine has drawn a number. So the seed is fixed only after the same schedule has given two different
// runs, while numbers were drawn. Each run then has the generator to itself, and between the runs, the seed is random.

// errNeedsSeed ends a search, which then begins again with the fixed seed.
var errNeedsSeed = errors.New("the runs need a fixed seed")

// jitterProbes is how often a schedule is repeated to find a second run. Even a coin shows both sides in as many tosses.
const jitterProbes = 20

// checkDraws is called when a schedule has given two different runs. It returns errNeedsSeed if numbers are drawn in it.
func (e *exploration) checkDraws(steps []string) error {
	if e.seeded {
		return nil
	}
	x, err := e.executeOnce(plan{steps: steps, watchDraws: true})
	if err == nil && x.usedGenerator {
		return errNeedsSeed
	}
	return err
}

// checkOwnDraws is checkDraws for a difference that the search can live with, so it gives way to another test.
func (e *exploration) checkOwnDraws(steps []string) error {
	if e.seeded || e.hasNeighbour() {
		return nil
	}
	return e.checkDraws(steps)
}

// drawsBetweenRuns reports whether numbers are drawn while no exploration has a run. A seed would then repeat the numbers
// of that goroutine, and would not make the runs equal.
func drawsBetweenRuns() bool {
	generator.users.Lock()
	defer generator.users.Unlock()
	return drawsNumbers(func() { time.Sleep(20 * time.Millisecond) })
}

// checkSeed returns errNeedsSeed if numbers are drawn in a run, and its schedule also gives another run.
func (e *exploration) checkSeed(x *execution) error {
	if x.failedOuterTest { // each repetition would report that again
		return nil
	}
	if !x.plan.watchDraws {
		if err := e.checkDraws(x.plan.steps); !errors.Is(err, errNeedsSeed) {
			return err
		}
	} else if !x.usedGenerator {
		return nil
	}
	for range jitterProbes {
		again, err := e.executeOnce(plan{steps: x.plan.steps, followUntil: x.plan.followUntil})
		if err != nil {
			return err
		}
		if !isSameRun(x, again) && !e.hasNeighbour() {
			return errNeedsSeed
		}
	}
	return nil
}

// isSameRun compares the values of two runs, too. The labels have replaced the tokens.
func isSameRun(a, b *execution) bool {
	sameValues := func(a, b trace.Event) bool {
		return a.Command.Reply == b.Command.Reply && slices.Equal(a.Command.Args, b.Command.Args)
	}
	return a.signature.fingerprint == b.signature.fingerprint && a.failed() == b.failed() &&
		slices.EqualFunc(a.recorder.trace, b.recorder.trace, sameValues)
}

// generator is the global generator of math/rand.
var generator struct {
	users sync.RWMutex // a run with the fixed seed excludes all other runs

	mu    sync.Mutex
	twin  *rand.Rand // has the same state, unless a number was drawn
	draws int        // how often that was noticed
}

const fixedSeed = 1

// withGenerator calls run, with the fixed seed or with any.
func withGenerator(fixed bool, run func()) {
	if fixed {
		generator.users.Lock()
		defer generator.users.Unlock()
		setSeed(fixedSeed)
		defer setSeed(randv2.Int64())
		rand.Uint64() // saved schedules rely on the sequence from its second number on
	} else {
		generator.users.RLock()
		defer generator.users.RUnlock()
	}
	run()
}

// drawsNumbers calls run, and reports whether math/rand was used meanwhile, perhaps by another test. A draw can only
// be noticed with a known seed, so this replaces the seed that the test binary had by a random one.
func drawsNumbers(run func()) bool {
	before := countDraws()
	run()
	return countDraws() != before
}

// countDraws returns a number that grows if math/rand was used since the last call.
func countDraws() int {
	generator.mu.Lock()
	defer generator.mu.Unlock()
	if generator.twin == nil || generator.twin.Uint64() != rand.Uint64() {
		generator.draws++
		setSeed(randv2.Int64())
	}
	return generator.draws
}

// setSeed enables rand.Seed only for this call: code that seeds with the time would get equal tokens from a simulated
// clock. Package os would add each access to the log of go test. The caller excludes all other calls.
func setSeed(seed int64) {
	const variable = "GODEBUG"
	settings, wasSet := syscall.Getenv(variable)
	_ = syscall.Setenv(variable, settings+",randseednop=0")
	//lint:ignore SA1019 the code under test uses the global generator
	rand.Seed(seed)
	generator.twin = rand.New(rand.NewSource(seed))
	if wasSet {
		_ = syscall.Setenv(variable, settings)
	} else {
		_ = syscall.Unsetenv(variable)
	}
}

// rank orders the steps that look the same and arrive together, so that "A2" is the same goroutine in every run. The
// goroutine of the step calls it. Its code counts first, and then the age of its parent and its own age, as far as
// their numbers show it. That takes time, so it begins when a run has had such steps.
func (x *execution) rank(s *faultsim.Step) []uint64 {
	rank := []uint64{uint64(faultsim.MaxProcesses - s.Process.Index)}
	if !x.precautions.ranked || !s.Schedulable {
		return rank
	}
	var callers [64]uintptr
	for _, caller := range callers[:runtime.Callers(0, callers[:])] {
		rank = append(rank, uint64(caller))
	}
	own, parent := goroutineAndParent()
	for _, text := range []string{parent, own} {
		number, _ := strconv.ParseUint(text, 10, 64)
		rank = append(rank, number)
	}
	return rank
}

// goroutineAndParent returns the numbers of the calling goroutine, and of the one that has started it.
func goroutineAndParent() (own, parent string) {
	stack := string(debug.Stack())
	return stacktrace.GoroutineIn(stack), parentIn(stack)
}
