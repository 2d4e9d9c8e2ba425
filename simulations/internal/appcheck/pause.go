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
	Until   PauseEnd // the last in the list of constants, if the pause has outlasted several
	AtStart bool     // the process has not begun: it only starts later
}

// PauseEnd is what a pause waits for.
type PauseEnd int

const (
	UntilWakeUp   PauseEnd = iota // of another process
	UntilDeadline                 // of a context
	UntilExpiry                   // of a key
)

// NoMaxPause is Bounds.MaxPause without the option: a pause lasts until a TTL or a deadline ends, or less than a second.
const NoMaxPause time.Duration = math.MaxInt64

const (
	shortPause  = time.Second - time.Nanosecond
	longestWait = time.Hour // for another process

	// A process that polls can wake up any number of times. A pause can end at each of its first wake-ups. After these,
	// it lasts as long as the polling does.
	singleWakeUps = 10
	maxWakeUps    = 200

	// Pauses of both kinds in one run multiply the runs about as much as this number of preemptions, and count as that.
	bothKinds = 2
)

// pausing is what an execution knows about its pauses.
type pausing struct {
	delays    int  // pauses that have begun with "w"
	long      bool // the last pause has begun with "t" or "d"
	wakeUpsIn int  // steps "w" since the last pause has begun
	polled    bool // the last step of a process was a poll
	outlasted bool // a pause that has begun with "w" was prolonged after a poll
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
	if x.expiries >= x.bounds.Expiries || x.outlasted { // each further poll would repeat all expiries
		return nil
	}
	limit := x.pauseLimit(x.bounds.MaxPause)
	if x.replays() {
		limit = NoMaxPause
	}
	preemptions := preemptionsOf(x.expiries, x.delays)
	all, thatMatter := x.expiryTimes()
	for nth, end := range all {
		if end <= limit && slices.Contains(thatMatter, end) {
			choices = append(choices, x.pauseChoice(schedule.Step(schedule.Tick, nth), preemptions)...)
		}
	}
	for nth, end := range x.deadlineTimes() {
		if end <= limit && (x.replays() || !slices.Contains(thatMatter, end)) {
			choices = append(choices, x.pauseChoice(schedule.Step(schedule.Deadline, nth), preemptions)...)
		}
	}
	return choices
}

// waitChoices returns the step "w", if it is possible.
func (x *execution) waitChoices() []search.Choice {
	maySleep := func(p *process) bool {
		return p.sleeps() || !p.Dead() && !p.canStep() && x.knows(fact{kind: worksInBackground, process: p.Index})
	}
	switch {
	case !slices.ContainsFunc(x.processes, maySleep):
	case x.inPause():
		if x.wakeUpsIn < singleWakeUps || x.mayOutlastPolling() {
			return []search.Choice{choice(schedule.Wait, 0)}
		}
	case x.delays < x.bounds.Delays:
		return x.pauseChoice(schedule.Wait, preemptionsOf(x.delays, x.expiries))
	}
	return nil
}

// mayOutlastPolling reports whether a pause can go on after singleWakeUps. After an expiry, only MaxPause asks for that.
func (x *execution) mayOutlastPolling() bool {
	wanted := !x.long || x.bounds.MaxPause != NoMaxPause || x.replays()
	return wanted && x.wakeUpsIn < maxWakeUps && slices.ContainsFunc(x.processes, (*process).sleeps)
}

// stepWhilePolling returns the only next step if a pause outlasts the polling of other processes; otherwise "".
func (x *execution) stepWhilePolling() string {
	if x.wakeUpsIn <= singleWakeUps || x.wakeUpsIn >= maxWakeUps {
		return ""
	}
	if x.polled && x.inPause() && slices.ContainsFunc(x.processes, (*process).sleeps) {
		return schedule.Wait
	}
	next := slices.IndexFunc(x.processes, (*process).isOnTime)
	if next >= 0 && x.processes[next].isPolling() && slices.ContainsFunc(x.processes, (*process).isPaused) {
		return x.processes[next].Name
	}
	return ""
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
func (x *execution) pauseUntil(end time.Duration, until PauseEnd) {
	x.preemptions += preemptionsOf(x.expiries, x.delays)
	x.expiries++
	x.long, x.wakeUpsIn = true, 0
	limit := x.pauseLimit(x.bounds.MaxPause)
	if limit < end { // in a replay
		limit = NoMaxPause
	}
	end = min(end+time.Millisecond, limit) // a real server still has the key in its last millisecond
	began := x.runtime.Now()
	for x.runtime.Now() < end {
		x.beginPauses()
		x.sleepInPause(end, until)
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
	x.outlasted = x.outlasted || !x.long && x.polled && x.wakeUpsIn > 1
	x.beginPauses()
	began, unfinished, end := x.runtime.Now(), len(x.unfinished()), x.wakeUpLimit()
	for !slices.ContainsFunc(x.processes, (*process).isOnTime) && len(x.unfinished()) == unfinished {
		if x.runtime.Now() >= end { // the others sleep longer, or wait for a paused process
			x.redundant = true
			return
		}
		x.sleepInPause(end, UntilWakeUp)
	}
	x.cancelOutdated(began)
}

// wakeUpLimit returns until when "w" can wait.
func (x *execution) wakeUpLimit() time.Duration {
	end := x.runtime.Now() + min(x.bounds.TimeLimit, longestWait)
	switch {
	case x.replays():
		return end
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
func (x *execution) sleepInPause(then time.Duration, until PauseEnd) {
	x.sleep(then)
	for _, p := range x.processes {
		if p.pause != nil {
			pause, event := &x.pauses[p.pause.nth], &x.recorder.trace[p.pause.event]
			event.Lasts = x.runtime.Now() - event.At
			pause.Length, pause.Until = event.Lasts, max(pause.Until, until)
		}
	}
}
