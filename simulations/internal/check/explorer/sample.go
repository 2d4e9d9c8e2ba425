package explorer

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// Sampled is the result of Sample.
type Sampled struct {
	verdict.Report     // Broken, or Stopped: no run has violated a promise. It is never Holds.
	Steps          int // the length of the longest of the first runs; priorities change within so many steps
	bounds         Bounds
}

// MaxDepth is the greatest depth of a violation that the scheduler looks for; see runPCT.
const MaxDepth = 4

// Sample executes random schedules for as long as goOn, which gets the number of runs so far, returns
// true. It is for bounds with too many interleavings. The nth run always has the same schedule.
func Sample(t *testing.T, subject locks.Subject, bounds Bounds, goOn func(runs int) bool) Sampled {
	t.Helper()
	s := Sampled{Report: verdict.Report{Verdict: verdict.Stopped}, bounds: bounds.withDefaults(t, subject), Steps: 1}
	lock := preflight.Check(t, subject)
	if lock.Said != nil {
		s.Report = *lock.Said
		return s
	}
	subject = lock.Adapt(subject)
	for s.Runs == 0 || goOn(s.Runs) {
		runs := s.runBatch(t, subject, lock)
		for _, run := range runs {
			if run.Verdict == verdict.NotJudged {
				s.Report = run
				return s
			}
		}
		violating := slices.DeleteFunc(slices.Clone(runs), func(r verdict.Report) bool { return r.Verdict != verdict.Broken })
		if len(violating) > 0 {
			shortest := slices.MinFunc(violating, func(r, other verdict.Report) int { return len(r.Schedule) - len(other.Schedule) })
			if shortest.Schedule != "" {
				shortest = replayViolation(t, subject, s.bounds, shortest.Schedule)
			}
			shortest.Runs = s.Runs + len(runs)
			s.Report = shortest
			return s
		}
		s.Runs += len(runs)
		if s.Steps == 1 { // the first runs only measure the length
			s.Runs = 0
			for _, run := range runs {
				s.Steps = max(s.Steps, len(schedule.Split(run.Schedule)))
			}
		}
	}
	return s
}

// runBatch executes the next runs, on all cores.
func (s *Sampled) runBatch(t *testing.T, subject locks.Subject, lock preflight.Result) []verdict.Report {
	runs := make([]verdict.Report, batchSize)
	complete := search.InParallel(workerCount(subject), batchSize, func(i int) {
		random := rand.New(rand.NewPCG(uint64(s.Runs+i), uint64(s.Steps)))
		problem := embedded.Run(t, subject, s.bounds.Actors, s.bounds.Check, func(w *world.World) {
			x := newExecution(w, lock, s.bounds)
			x.runPCT(random, 1+i%MaxDepth, s.Steps)
			runs[i] = verdict.Of(w)
			runs[i].Schedule = x.schedule
			if runs[i].Verdict == verdict.Broken && slices.Contains(s.bounds.Ignore, runs[i].Violation.Invariant) {
				runs[i].Verdict = verdict.Stopped
			}
		})
		if problem != nil {
			runs[i] = verdict.OfProblem(problem)
		}
	})
	if !complete {
		t.FailNow()
	}
	return runs
}

// runPCT executes a random schedule until no step is enabled, or a promise breaks. It implements
// probabilistic concurrency testing: Burckhardt, Kothari, Musuvathi and Nagarakatte, "A Randomized
// Scheduler with Probabilistic Guarantees of Finding Bugs", ASPLOS 2010. Each process and the clock have
// a random priority, and the highest that has an enabled step executes it. At depth-1 random moments,
// within so many steps, the one whose turn it is gets the lowest priority. A violation has depth d if d-1 such
// changes are enough to find it.
func (x *execution) runPCT(random *rand.Rand, depth, steps int) {
	priority := random.Perm(x.bounds.Actors + 1) // the last is that of the clock
	lowered, faulty := map[int]int{}, map[int]bool{}
	for i := 1; i < depth; i++ {
		lowered[random.IntN(steps)] = -i
	}
	for range random.IntN(x.bounds.Faults + 1) {
		faulty[random.IntN(steps)] = true
	}
	for nth := 0; x.Broken() == nil; nth++ {
		enabled := x.enabled()
		if len(enabled) == 0 {
			x.CheckEnd(ttl)
			break
		}
		next := x.highest(enabled, priority)
		if lowest, change := lowered[nth]; change {
			priority[next] = lowest
			next = x.highest(enabled, priority)
		}
		own := slices.DeleteFunc(enabled, func(step string) bool { return x.processOf(step) != next })
		if faults := slices.DeleteFunc(slices.Clone(own), isPlain); faulty[nth] && len(faults) > 0 {
			own = faults
		} else {
			own = slices.DeleteFunc(own, schedule.HasFault)
		}
		x.step(own[random.IntN(len(own))])
	}
}

func isPlain(step string) bool { return !schedule.HasFault(step) }

// processOf returns the index of the process that executes a step; that of the clock follows the last. A late
// request has the priority of the clock.
func (x *execution) processOf(step string) int {
	if !ofProcess(step) {
		return x.bounds.Actors
	}
	return int(step[0] - 'A')
}

// highest returns the process that has the highest priority of those with an enabled step.
func (x *execution) highest(enabled []string, priority []int) int {
	return x.processOf(slices.MaxFunc(enabled, func(step, other string) int {
		return priority[x.processOf(step)] - priority[x.processOf(other)]
	}))
}

// DetectionProbability returns a lower bound of the probability that these runs would have found a violation of that
// depth with so many faults, if each process had one step at a time. Each run finds it with
// 1 / (processes * steps^(depth-1)).
func (s Sampled) DetectionProbability(depth, faults int) float64 {
	steps := float64(s.Steps)
	each := 1 / float64(s.bounds.Actors+1) / math.Pow(steps, float64(depth-1)) /
		float64(s.bounds.Faults+1) / math.Pow(steps*float64(len(schedule.FaultLetters)), float64(faults))
	return 1 - math.Pow(1-each, float64(s.Runs/MaxDepth))
}
