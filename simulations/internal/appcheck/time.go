package appcheck

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"redislocklab/simulations/trace"
	"redislocklab/simulations/translate"
)

// sleepWhileIdle lets time pass while every process that has not ended sleeps or waits. The run fails at the time limit.
func (x *execution) sleepWhileIdle() {
	for !x.failed() && !slices.ContainsFunc(x.processes, (*process).canStep) {
		unfinished := slices.DeleteFunc(slices.Clone(x.processes), func(p *process) bool { return p.Dead() || !p.InCall() })
		if len(unfinished) == 0 {
			return
		}
		if x.slept >= x.bounds.TimeLimit {
			for _, p := range unfinished {
				x.fail(translate.Text(fmt.Sprintf(notEnded, p.Name, trace.Seconds(x.slept), sourceLine(p.stack()))))
			}
			return
		}
		before := x.runtime.Now()
		x.sleep(before + min(x.bounds.TimeLimit-x.slept, time.Hour))
		x.slept += x.runtime.Now() - before
	}
}

// expire delays all steps until the nth of the expiryTimes has passed.
func (x *execution) expire(nth int) {
	x.expiries++
	began := x.runtime.Now()
	end := x.expiryTimes()[nth] + time.Millisecond // a real server still has the key in its last millisecond
	for x.runtime.Now() < end {
		x.sleep(end)
	}
	// Timers have fired meanwhile, but a paused process would only run now. Its client would not send a new command
	// whose context has ended.
	for _, step := range x.runtime.PendingSteps() {
		if step.Since > began && step.Context != nil && step.Context.Err() != nil {
			step.Cancelled = true
		}
	}
	x.runtime.RunUntilBlocked()
}

// sleep lets time pass until then, until a key expires, or until a goroutine reaches a yield point.
func (x *execution) sleep(then time.Duration) {
	ends := x.expiringKeys()
	for end := range ends {
		then = min(then, end)
	}
	x.runtime.Sleep(then)
	x.last, x.stepsAtOnce = nil, 0
	for _, key := range ends[x.runtime.Now()] {
		x.recorder.Record(nil, trace.Event{Kind: trace.KeyExpired, Call: x.recorder.labels.Argument(key)})
	}
}

// expiryTimes returns when keys expire, in order. Any of them can be a lock, so an expiry can last until each.
func (x *execution) expiryTimes() []time.Duration {
	return slices.Sorted(maps.Keys(x.expiringKeys()))
}

// expiringKeys returns the keys with a TTL, by the time at which it ends.
func (x *execution) expiringKeys() map[time.Duration][]string {
	ends := map[time.Duration][]string{}
	for _, key := range x.server.Keys() {
		if ttl := x.server.TTL(key); ttl > 0 {
			end := x.runtime.Now() + ttl
			ends[end] = append(ends[end], key)
		}
	}
	return ends
}
