package appcheck

import (
	"math"
	"slices"
	"time"

	"redislocklab/simulations/internal/schedule"
	"redislocklab/simulations/internal/search"
	"redislocklab/simulations/trace"
)

// A pause holds back every process that has a step. Those that sleep wake up in time. There are two kinds: "t" and "d"
// wait until a TTL or a deadline ends, and "w" waits until another process wakes up. While only paused processes have
// a step, "w" prolongs their pause, and is no new one. Otherwise, the shortest sleep of the next holder of a lock would
// let the previous holder finish first.

// Pause is a time in which a process could take a step, and does not.
type Pause struct {
	Process string
	Length  time.Duration
	AtStart bool // the process has not begun: it only starts later
}

// NoMaxPause is Bounds.MaxPause without the option: a pause lasts until a TTL or a deadline ends, or less than a second.
const NoMaxPause time.Duration = math.MaxInt64

const (
	shortPause  = time.Second - time.Nanosecond
	longestWait = 50 * 365 * 24 * time.Hour // keeps the clock from overflowing

	// Pauses of both kinds in one run multiply the runs about as much as this number of preemptions, and count as that.
	bothKinds = 2
)

// pausing is what an execution knows about its pauses.
type pausing struct {
	delays    int           // pauses that have begun with "w"
	long      bool          // the last pause has begun with "t", "d" or "p"
	longUntil time.Duration // how long "w" can prolong that pause without MaxPause, if no TTL or deadline ends later
	holding
	outlasting
	deadlines []deadline
	setupKeys map[time.Duration][]string // expiringKeys before the first step
}

// preemptionsOf returns what a new pause adds to the preemptions of a run, which has had so many pauses of the same
// and of the other kind.
func preemptionsOf(same, other int) int {
	if same == 0 && other > 0 {
		return bothKinds
	}
	return 0
}

// pauseChoice returns the step that begins a pause, unless the run has too many preemptions for it.
func (x *execution) pauseChoice(step string, preemptions int) []search.Choice {
	if x.preemptions+preemptions > x.bounds.Preemptions {
		return nil
	}
	c := choice(step, expiryCost)
	c.Deferred = int32(preemptions)
	return []search.Choice{c}
}

// expiryChoices returns the pauses until a TTL or a deadline ends.
func (x *execution) expiryChoices() (choices []search.Choice) {
	if x.expiries >= x.bounds.Expiries || x.holds() {
		return nil
	}
	limit := x.pauseLimit(x.bounds.MaxPause)
	if x.replays() {
		limit = NoMaxPause
	}
	preemptions := x.preemptionsOfExpiry()
	all, thatMatter := x.expiryTimes()
	for nth, end := range all {
		if end <= limit && slices.Contains(thatMatter, end) {
			choices = append(choices, x.pauseChoice(schedule.Step(schedule.Tick, nth), preemptions)...)
		}
	}
	for nth, end := range x.deadlineTimes() {
		if end <= limit && !x.bounds.ignoresDeadlines && (x.replays() || !slices.Contains(thatMatter, end)) {
			choices = append(choices, x.pauseChoice(schedule.Step(schedule.Deadline, nth), preemptions)...)
		}
	}
	return append(choices, x.holdChoices(thatMatter)...)
}

// preemptionsOfExpiry returns what a pause until a TTL or a deadline ends adds to the preemptions of the run.
func (x *execution) preemptionsOfExpiry() int {
	n := preemptionsOf(x.expiries, x.delays)
	if x.amidPolls { // each further poll repeats all expiries
		n++
	}
	return n
}

// waitChoices returns the step "w", if it is possible.
func (x *execution) waitChoices() []search.Choice {
	maySleep := func(p *process) bool {
		return p.sleeps() || !p.Dead() && !p.canStep() && x.knows(fact{kind: worksInBackground, process: p.Index})
	}
	switch {
	case x.holds() || !slices.ContainsFunc(x.processes, maySleep):
	case x.inPause():
		if x.mayProlong() {
			return []search.Choice{choice(schedule.Wait, 0)}
		}
		x.skipsWakeUps = true
	case x.delays < x.bounds.Delays:
		return x.pauseChoice(schedule.Wait, preemptionsOf(x.delays, x.expiries))
	}
	return nil
}

func (p *process) sleeps() bool   { return !p.Dead() && p.InCall() && !p.canStep() }
func (p *process) isOnTime() bool { return p.canStep() && !p.delayed }
func (p *process) isPaused() bool { return p.canStep() && p.delayed }

// inPause reports whether only paused processes have a step.
func (x *execution) inPause() bool {
	return slices.ContainsFunc(x.processes, (*process).isPaused) && !slices.ContainsFunc(x.processes, (*process).isOnTime)
}

// pauseLimit returns the time at which one of the pending steps has waited for d.
func (x *execution) pauseLimit(d time.Duration) time.Duration {
	since := x.runtime.Now()
	for _, step := range x.runtime.PendingSteps() {
		since = min(since, step.Since)
	}
	return since + min(d, NoMaxPause-since)
}

// pauseUntil holds back all steps until a TTL or a deadline has ended.
func (x *execution) pauseUntil(end time.Duration) { x.pauseAllUntil(x.beginExpiry(end)) }

// beginExpiry counts a pause until a TTL or a deadline ends, and returns when the pause ends.
func (x *execution) beginExpiry(end time.Duration) time.Duration {
	x.preemptions += x.preemptionsOfExpiry()
	x.expiries++
	x.long, x.wakeUpsIn, x.amidPolls = true, 0, false
	x.longUntil = end + max(shortPause, min(end-x.runtime.Now(), longestWait))
	limit := x.pauseLimit(x.bounds.MaxPause)
	if limit < end { // in a replay
		limit = NoMaxPause
	}
	return min(end+time.Millisecond, limit) // a real server still has the key in its last millisecond
}

func (x *execution) pauseAllUntil(end time.Duration) {
	began := x.runtime.Now()
	for x.runtime.Now() < end {
		x.beginPauses()
		x.sleepInPause(end)
	}
	x.cancelOutdated(began)
	for _, p := range x.processes {
		p.delayed = p.canStep() // also if it has woken up at the last moment
	}
}

// pauseUntilWakeUp holds back the pending steps until another process has a step, or has ended.
func (x *execution) pauseUntilWakeUp() {
	x.prolonged++
	if !x.inPause() {
		x.preemptions += preemptionsOf(x.delays, x.expiries)
		x.delays++
		x.long, x.wakeUpsIn = false, 0
	}
	x.wakeUpsIn++
	x.amidPolls = x.amidPolls || !x.long && !x.progressed && x.wakeUpsIn > 1
	x.beginPauses()
	began, unfinished, end := x.runtime.Now(), len(x.unfinished()), x.wakeUpLimit()
	for !slices.ContainsFunc(x.processes, (*process).isOnTime) && len(x.unfinished()) == unfinished {
		if x.runtime.Now() >= end { // the others sleep longer, or wait for a paused process
			x.redundant = true
			return
		}
		x.sleepInPause(end)
	}
	x.cancelOutdated(began)
	x.progressed = len(x.unfinished()) < unfinished
	x.noteEndOfPolls()
}

// wakeUpLimit returns until when "w" can wait.
func (x *execution) wakeUpLimit() time.Duration {
	end := x.runtime.Now() + min(x.bounds.TimeLimit, longestWait)
	switch {
	case x.replays():
		return end
	case x.long && x.bounds.MaxPause == NoMaxPause:
		_, expiries := x.expiryTimes()
		return min(end, slices.Max(slices.Concat(expiries, x.deadlineTimes(), []time.Duration{x.longUntil})))
	case x.long:
		return min(end, x.pauseLimit(x.bounds.MaxPause))
	}
	if _, expiries := x.expiryTimes(); len(expiries) > 0 { // a longer pause begins with "t"
		end = min(end, expiries[0]-time.Millisecond)
	}
	if x.bounds.MaxPause == NoMaxPause {
		return min(end, x.pauseLimit(shortPause))
	}
	return min(end, x.pauseLimit(x.bounds.MaxPause))
}

// openPause is the pause of a process that has not taken a step since: its indexes in execution.pauses and in the trace.
type openPause struct{ nth, event int }

// beginPauses pauses each process that has a step, and adds that to the trace.
func (x *execution) beginPauses() {
	for _, p := range x.processes {
		if !p.isPaused() {
			p.pause = nil
		}
		p.delayed = p.canStep()
		if p.delayed && p.pause == nil {
			p.pause = &openPause{len(x.pauses), len(x.recorder.trace)}
			x.pauses = append(x.pauses, Pause{Process: p.Name, AtStart: !p.Began()})
			x.recorder.Record(p.Process, trace.Event{Kind: trace.Stopped})
		}
	}
}

// sleepInPause is sleep, and adds its time to the pauses.
func (x *execution) sleepInPause(then time.Duration) {
	x.sleep(then)
	for _, p := range x.processes {
		if p.pause != nil {
			pause, event := &x.pauses[p.pause.nth], &x.recorder.trace[p.pause.event]
			event.Lasts = x.runtime.Now() - event.At
			pause.Length = event.Lasts
		}
	}
}
