package appcheck

import (
	"runtime/metrics"
	"time"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

// The end of a test can stop goroutines, as "defer close(stop)" does, and so hide them. A probe repeats a run, and looks
// for goroutines in Wait, in place of the assertions. That doubles the work, so only the first runs with each kind of
// ending get a probe, until one of them finds something.

const probesPerEnding = 8

// ending is what can be seen cheaply of the goroutines that a test stops. Parallel tests disturb it.
type ending struct {
	ended  uint64
	cutOff bool
}

// probing is what an exploration knows about its probes.
type probing struct {
	probes          map[ending]int
	hidesGoroutines bool // every run needs a probe
}

// endedGoroutines returns how many goroutines of the test binary have ended so far.
func endedGoroutines() uint64 {
	samples := []metrics.Sample{{Name: "/sched/goroutines-created:goroutines"}, {Name: "/sched/goroutines:goroutines"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64() - samples[1].Value.Uint64()
}

// lookBeforeAssertions adds to a run what its probe finds.
func (e *exploration) lookBeforeAssertions(x *execution) error {
	kind := ending{x.ended, x.cutOff}
	if !x.asserted || !e.hidesGoroutines && !x.inspect && e.probes[kind] >= probesPerEnding {
		return nil
	}
	if e.probes == nil {
		e.probes = map[ending]int{}
	}
	e.probes[kind]++
	probe, err := e.executeOnce(plan{steps: x.taken, followUntil: x.followUntil, inspect: x.inspect, probe: true})
	if err != nil || probe.diverged || probe.failure != "" || len(probe.taken) != len(x.taken) {
		return err
	}
	if probe.missedUntil > x.followUntil && probe.missedUntil != x.missedUntil {
		e.hidesGoroutines = true
	}
	x.missedUntil, x.endsUnseen, x.cutOff, x.followedFor = probe.missedUntil, probe.endsUnseen, probe.cutOff, probe.followedFor
	return nil
}

const assertedLate = "(the assertions have waited %s for a goroutine)"

// excuseDelay lets a run pass whose assertions fail only because they have waited for goroutines, as when a key has
// expired meanwhile: they hold without the delay, and fail after it even if the goroutines do nothing.
func (e *exploration) excuseDelay(x *execution) error {
	delay := x.assertedAt - x.returnedAt
	if x.failure == "" || !x.asserted || delay == 0 {
		return nil
	}
	x.failure += i18n.Sprintf(assertedLate, trace.Seconds(delay)) + "\n"

	steps := x.taken[:x.returnSteps]
	atOnce, err := e.executeOnce(plan{steps: steps})
	if err != nil || atOnce.diverged || atOnce.failure != "" {
		return err
	}
	idle, err := e.executeOnce(plan{steps: steps, control: e.idleFor(delay)})
	if err == nil && !idle.diverged && idle.failure != "" {
		x.failure = ""
		x.cutOffAfter(0)
	}
	return err
}

// idleFor returns a plan.control that lets time pass, in which goroutines have no effect.
func (e *exploration) idleFor(d time.Duration) func(*execution) {
	if e.inspects { // a goroutine needs no step for its effect, so only the keys grow older
		return func(x *execution) { x.server.JumpClock(d) }
	}
	return func(x *execution) {
		for end := x.returnedAt + d; x.runtime.Now() < end; {
			x.sleep(end)
		}
	}
}
