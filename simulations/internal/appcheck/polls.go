package appcheck

import (
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/schedule"
	"redislocklab/simulations/internal/sim"
	"redislocklab/simulations/trace"
)

// A process can wake up any number of times. A pause can end at each of its first wake-ups. After these, it does not
// end while the process only polls: it repeats its steps, and they have the same outcome as before.
const (
	singleWakeUps = 10
	maxWakeUps    = 200
)

// outlasting is what an execution knows about the wake-ups during its last pause.
type outlasting struct {
	wakeUpsIn    int  // since the pause has begun
	progressed   bool // since the last of them, a process has ended, or has taken a step that is no poll
	amidPolls    bool // a pause that has begun with "w" was prolonged after a poll, and the polling has not ended in it
	skipsWakeUps bool // the run lacks a choice because of singleWakeUps or maxWakeUps
}

// poll counts the instants at which a process has taken the same step.
type poll struct {
	instants int
	last     time.Duration
	outcome  fingerprint // of the last time
	repeats  bool        // the time before had the same outcome
}

// pollName omits the values of a command, which can differ in each attempt.
func pollName(step *sim.Step) string {
	if step.IsCommand {
		return step.Point + step.FirstArg
	}
	return step.SortKey
}

// countPoll is called before a step, and returns its pollName.
func (p *process) countPoll(step *sim.Step) string {
	name := pollName(step)
	if before := p.polls[name]; before.instants == 0 || before.last != step.Since {
		before.instants, before.last = before.instants+1, step.Since
		p.polls[name] = before
	}
	return name
}

// noteOutcome is called after a step, whose events begin at that index of the trace.
func (x *execution) noteOutcome(p *process, name string, from int) {
	events := x.recorder.trace[min(from, len(x.recorder.trace)):]
	var outcome fingerprint
	for _, e := range events {
		if e.Actor == p.Name && (e.Kind == trace.Carried || e.Kind == trace.Stepped) {
			outcome = mixCommand(outcome, e.Command)
		}
	}
	step := p.polls[name]
	step.outcome, step.repeats = outcome, step.outcome == outcome
	p.polls[name] = step
	x.progressed = x.progressed || !step.repeats || step.instants <= 2 || !p.InCall()
	x.noteEndOfPolls()
}

// mixCommand adds the reply and the arguments, except those of an attempt to lock, which can have a new token each time.
func mixCommand(f fingerprint, c trace.Command) fingerprint {
	f = mix(f, c.Reply)
	isNX := func(arg string) bool { return strings.EqualFold(arg, "nx") }
	if strings.HasPrefix(c.Name, "eval") || strings.HasSuffix(c.Name, "nx") || slices.ContainsFunc(c.Args, isNX) {
		return f
	}
	for _, arg := range c.Args {
		f = mix(f, arg)
	}
	for _, inner := range c.Transaction {
		f = mixCommand(f, inner)
	}
	return f
}

// isPolling reports whether the process has taken its next step at two instants before.
func (p *process) isPolling() bool {
	steps := p.SchedulableSteps()
	return len(steps) > 0 && p.polls[pollName(steps[0])].instants >= 2
}

// pollsInVain is isPolling, if the step has had the same outcome the last two times.
func (p *process) pollsInVain() bool {
	return p.isPolling() && p.polls[pollName(p.SchedulableSteps()[0])].repeats
}

// noteEndOfPolls is called after a step or a wake-up.
func (x *execution) noteEndOfPolls() {
	goesOn := func(p *process) bool { return p.isOnTime() && !p.isPolling() }
	if x.amidPolls && slices.ContainsFunc(x.processes, (*process).isPaused) {
		x.amidPolls = !x.progressed && !slices.ContainsFunc(x.processes, goesOn)
	}
}

// mayProlong reports whether a pause can last for another wake-up. After an expiry, only MaxPause asks it to outlast polls.
func (x *execution) mayProlong() bool {
	if x.wakeUpsIn < singleWakeUps {
		return true
	}
	wanted := !x.long || x.bounds.MaxPause != NoMaxPause || x.replays() || x.progressed && x.bounds.Delays > 0
	return wanted && x.wakeUpsIn < maxWakeUps && slices.ContainsFunc(x.processes, (*process).sleeps)
}

// stepWhilePolling returns the only next step if a pause outlasts the polling of other processes; otherwise "".
func (x *execution) stepWhilePolling() string {
	if x.wakeUpsIn <= singleWakeUps || x.wakeUpsIn >= maxWakeUps || x.progressed {
		return ""
	}
	next := slices.IndexFunc(x.processes, (*process).isOnTime)
	switch {
	case x.inPause() && slices.ContainsFunc(x.processes, (*process).sleeps):
		x.skipsWakeUps = true
		return schedule.Wait
	case next >= 0 && x.processes[next].pollsInVain() && slices.ContainsFunc(x.processes, (*process).isPaused):
		return x.processes[next].Name
	}
	return ""
}
