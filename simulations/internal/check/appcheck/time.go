package appcheck

import (
	"context"
	"maps"
	"slices"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/support/i18n"
)

const maxRunSteps = 10_000 // a process that polls fast would take minutes to reach the time limit

// timekeeper lets time pass in a run, and knows when its TTLs and deadlines end.
type timekeeper struct {
	x         *execution
	slept     time.Duration // the time that has passed without pauses
	overdue   []string      // the processes that had not ended at the time limit, or after maxRunSteps
	deadlines []deadline
	setupKeys map[time.Duration][]string // expiringKeys before the first step
}

// sleepWhileIdle lets time pass while every process that has not ended sleeps or waits. The run fails at the time limit.
func (t *timekeeper) sleepWhileIdle() {
	x, stillAsleep := t.x, false
	for !x.failed() && !x.lateCalls.due() && !x.hasStep() && len(x.unfinished()) > 0 {
		tooManySteps := len(x.history.steps) >= maxRunSteps
		if tooManySteps {
			x.fail(i18n.Sprintf(longRun, maxRunSteps))
		}
		if tooManySteps || t.slept >= x.bounds.TimeLimit {
			t.failUnfinished()
			return
		}
		if !stillAsleep {
			x.signature.update(x)
		}
		unfinished := len(x.unfinished())
		t.idleUntil(x.runtime.Now() + min(x.lateCalls.idleLimit()-t.slept, time.Hour))
		// A retry that its deadline has cancelled doesn't count as a wake-up, because a select attempts it at random.
		stillAsleep = x.background.lastUnsent == x.runtime.Now() && !x.hasStep() && len(x.unfinished()) == unfinished
		if !stillAsleep {
			x.signature.noteWakeUp(x.runtime.Now())
		}
	}
}

func (t *timekeeper) failUnfinished() {
	for _, p := range t.x.unfinished() {
		t.overdue = append(t.overdue, p.Name)
		t.x.fail(i18n.Sprintf(notEnded, p.Name, trace.Seconds(t.slept), sourceLine(p.stack())))
	}
}

// exceededLimit reports whether a process had not ended at Bounds.TimeLimit.
func (t *timekeeper) exceededLimit() bool {
	return len(t.overdue) > 0 && t.slept >= t.x.bounds.TimeLimit
}

// idleUntil is sleep while no process has a step, so that the time counts against the time limit.
func (t *timekeeper) idleUntil(then time.Duration) {
	before := t.x.runtime.Now()
	t.sleep(then)
	t.slept += t.x.runtime.Now() - before
	t.cancelOutdated(before) // a retry that is due together with its deadline is never sent
}

// cancelOutdated ends a delay. Timers have fired since it began, but a paused process would only run now. Its client
// would not send a new command whose context has ended.
func (t *timekeeper) cancelOutdated(began time.Duration) {
	for _, step := range t.x.runtime.PendingSteps() {
		if step.Since > began && step.Context != nil && step.Context.Err() != nil && !step.Reserved {
			step.Cancelled = true
		}
	}
	t.x.runtime.RunUntilBlocked()
}

// sleep lets time pass until then, until a key expires, or until a goroutine reaches a yield point.
func (t *timekeeper) sleep(then time.Duration) {
	x, ends := t.x, t.expiringKeys()
	for end := range ends {
		then = min(then, end)
	}
	x.runtime.Sleep(then)
	x.history.timePassed()
	x.background.noteWork()
	for _, key := range ends[x.runtime.Now()] {
		x.pollFilter.noteChange()
		x.recorder.Record(nil, trace.Event{Kind: trace.KeyExpired, Call: x.recorder.labels.Argument(key)})
	}
}

// expiringKeys returns the keys with a TTL, by the time at which it ends.
func (t *timekeeper) expiringKeys() map[time.Duration][]string {
	ends := map[time.Duration][]string{}
	for _, key := range t.x.server.Keys() {
		if ttl := t.x.server.TTL(key); ttl > 0 {
			end := t.x.runtime.Now() + ttl
			ends[end] = append(ends[end], key)
		}
	}
	return ends
}

// expiryTimes returns when keys expire, in order. Any of them can be a lock, so a pause can last until each that matters.
func (t *timekeeper) expiryTimes() (all, thatMatter []time.Duration) {
	keys := t.expiringKeys()
	all = slices.Sorted(maps.Keys(keys))
	for _, end := range all {
		setByProcess := func(key string) bool { return !slices.Contains(t.setupKeys[end], key) }
		if t.x.knowledge.has(fact{kind: keyIsTouched, at: end}) || slices.ContainsFunc(keys[end], setByProcess) {
			thatMatter = append(thatMatter, end)
		}
	}
	return all, thatMatter
}

// watchSetupKeys is called before the first step. Only the server knows which keys a script uses.
func (t *timekeeper) watchSetupKeys() {
	t.setupKeys = t.expiringKeys()
	if len(t.setupKeys) > 0 {
		t.x.server.Observe(t.noteTouchedKeys)
	}
}

// seeAllKeys are the commands that can depend on a key without naming it.
var seeAllKeys = []string{"KEYS", "SCAN", "DBSIZE", "RANDOMKEY", "SORT", "SORT_RO"}

func (t *timekeeper) noteTouchedKeys(command string, args []string) {
	if t.x.phase.Load() != running {
		return
	}
	touches := func(key string) bool { return slices.Contains(seeAllKeys, command) || slices.Contains(args, key) }
	for end, keys := range t.setupKeys {
		if slices.ContainsFunc(keys, touches) {
			t.x.knowledge.note(fact{kind: keyIsTouched, at: end})
		}
	}
}

// deadline is that of a context which a step of the run has had.
type deadline struct {
	process *faultsim.Process
	ctx     context.Context
	at      time.Duration
}

func (d deadline) endsWith(other deadline) bool { return d.ctx.Done() == other.ctx.Done() }

// noteDeadlines keeps the contexts of the pending steps that have a deadline. It is called before every step.
func (t *timekeeper) noteDeadlines() {
	t.deadlines = slices.DeleteFunc(t.deadlines, func(d deadline) bool { return d.ctx.Err() != nil || d.process.Dead() })
	for _, step := range t.x.runtime.PendingSteps() {
		at, has := t.deadlineOf(step)
		d := deadline{step.Process, step.CallerContext(), at}
		if has && !slices.ContainsFunc(t.deadlines, d.endsWith) {
			t.deadlines = append(t.deadlines, d)
		}
	}
}

// deadlineOf returns when the context of a step ends, if that is still to come.
func (t *timekeeper) deadlineOf(step *faultsim.Step) (at time.Duration, has bool) {
	ctx := step.CallerContext()
	if ctx == nil || ctx.Err() != nil {
		return 0, false
	}
	end, has := ctx.Deadline()
	return end.Sub(t.x.runtime.Start), has && end.After(time.Now())
}

// deadlineTimes returns when contexts end, in order.
func (t *timekeeper) deadlineTimes() (times []time.Duration) {
	for _, d := range t.deadlines {
		times = append(times, d.at)
	}
	slices.Sort(times)
	return slices.Compact(times)
}
