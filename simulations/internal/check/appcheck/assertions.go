package appcheck

import (
	"runtime/metrics"
	"slices"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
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

// endedGoroutines returns how many goroutines of the test binary have ended so far. With several threads, it can lag
// behind, because the runtime lets synctest.Wait return before it removes a goroutine from its count.
func endedGoroutines() uint64 {
	samples := []metrics.Sample{{Name: "/sched/goroutines-created:goroutines"}, {Name: "/sched/goroutines:goroutines"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64() - samples[1].Value.Uint64()
}

// lookBeforeAssertions adds to a run what its probe finds.
func (e *exploration) lookBeforeAssertions(x *execution) error {
	b := &x.background
	kind := ending{b.ended, b.cutOff}
	needsProbe := e.hidesGoroutines || x.plan.inspect || e.probes[kind] < probesPerEnding
	if !b.asserted || !needsProbe {
		return nil
	}
	if e.probes == nil {
		e.probes = map[ending]int{}
	}
	e.probes[kind]++
	probe, err := e.executeOnce(plan{steps: x.history.steps, followUntil: x.plan.followUntil, inspect: x.plan.inspect, probe: true})
	if err != nil || probe.diverged || probe.failure != "" || len(probe.history.steps) != len(x.history.steps) {
		return err
	}
	found := probe.background.leftovers
	if found.missedUntil > x.plan.followUntil && found.missedUntil != b.missedUntil {
		e.hidesGoroutines = true
	}
	b.leftovers = found
	return nil
}

const assertedLate = "(the assertions waited %s for a goroutine)"

// excuseDelay lets a run pass whose assertions fail only because they have waited for goroutines, as when a key has
// expired meanwhile: they hold without the delay, and fail after it even if the goroutines do nothing.
func (e *exploration) excuseDelay(x *execution) error {
	delay := x.background.delay()
	if x.failure == "" || !x.background.asserted || delay == 0 {
		return nil
	}
	x.failure += i18n.Sprintf(assertedLate, trace.Seconds(delay)) + "\n"

	atOnce, err := e.executeOnce(plan{steps: x.history.steps[:x.background.returnSteps]})
	if err != nil || atOnce.diverged || atOnce.failure != "" {
		return err
	}
	excused, err := e.failsByWaiting(x)
	if excused {
		x.failure = ""
		x.background.cutOffAfter(0)
	}
	return err
}

// failsByWaiting reports whether the assertions of a run also fail if time passes, and its goroutines take no step.
// These still wake up, and can have an effect before their step. So the assertions must fail just before that, too.
func (e *exploration) failsByWaiting(x *execution) (bool, error) {
	failsAfter := func(sleep, aging time.Duration) (bool, error) {
		idle, err := e.executeOnce(plan{steps: x.history.steps[:x.background.returnSteps], control: idleFor(sleep, aging)})
		return err == nil && !idle.diverged && idle.failure != "", err
	}
	if e.inspects { // a goroutine can wake up unseen, so only the keys grow older
		return failsAfter(0, x.background.delay())
	}
	for _, d := range x.background.eventsAfterReturn() {
		fails, err := failsAfter(d, 0)
		if err != nil {
			return false, err
		}
		if fails {
			return failsAfter(d-time.Nanosecond, time.Nanosecond)
		}
	}
	return false, nil
}

// eventsAfterReturn returns how long after the last process something has happened, in order, up to the assertions.
func (b *background) eventsAfterReturn() []time.Duration {
	delays := []time.Duration{b.delay()}
	for _, event := range b.x.recorder.trace {
		if event.At > b.returnedAt {
			delays = append(delays, event.At-b.returnedAt)
		}
	}
	slices.Sort(delays)
	return slices.Compact(delays)
}

// idleFor returns a plan.control that sleeps without taking a step, and then lets only the keys grow older.
func idleFor(sleep, aging time.Duration) func(*execution) {
	return func(x *execution) {
		for end := x.background.returnedAt + sleep; x.runtime.Now() < end; {
			x.time.sleep(end)
		}
		x.server.JumpClock(aging)
	}
}
