package appcheck

import (
	"math/rand"
	randv2 "math/rand/v2"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"syscall"

	"redislocklab/simulations/internal/sim"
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
		e.precautions = precautions{seeded: e.seeded || x.usedGenerator, ranked: e.ranked || x.signature.ambiguous}
		if e.precautions == x.precautions || x.failedOuterTest {
			e.steps += len(x.history.steps)
			if x.precautions.seeded && x.usedGenerator {
				e.result.Seeded = true
			}
			return x, nil
		}
	}
}

// Jitter from math/rand must be the same in every run, but the whole test binary shares one generator. So a run gets
// a fixed seed, and has the generator to itself, only after a run of its exploration may have drawn a number. Other
// explorations stay parallel, and between the runs, the seed is random. A draw can only be noticed with a known seed,
// so every exploration replaces the seed that the test binary had.

// generator is the global generator of math/rand.
var generator struct {
	users sync.RWMutex // a run with the fixed seed excludes all other runs

	mu    sync.Mutex
	twin  *rand.Rand // has the same state, unless a number was drawn
	draws int        // how often that was noticed
}

const fixedSeed = 1

// withGenerator calls run, with the fixed seed or with any. It reports whether math/rand was used meanwhile, perhaps
// by a parallel test.
func withGenerator(fixed bool, run func()) (used bool) {
	if fixed {
		generator.users.Lock()
		defer generator.users.Unlock()
		setSeed(fixedSeed)
		defer setSeed(randv2.Int64())
	} else {
		generator.users.RLock()
		defer generator.users.RUnlock()
	}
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
func (x *execution) rank(s *sim.Step) []uint64 {
	rank := []uint64{uint64(sim.MaxProcesses - s.Process.Index)}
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
	_, parent, _ = strings.Cut(stack, " in goroutine ")
	parent, _, _ = strings.Cut(parent, "\n")
	return goroutineIn(stack), parent
}
