package appcheck

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
)

// A process can wake up any number of times. A pause can end at each of its first wake-ups. After these, it does not
// end while the process only polls: it repeats its steps, and they have the same outcome as before. That also holds
// for a Step or a Call, whose effect is unknown. Commands that change nothing are skipped earlier, by pollFilter.
const (
	singleWakeUps = 10
	maxWakeUps    = 200
)

// pollTracker follows the wake-ups of the other processes during the last pause, and decides at which it can end.
type pollTracker struct {
	x          *execution
	wakeUps    int  // since the pause has begun
	progressed bool // since the last of them, a process has ended, or has taken a step that is no poll
	amidPolls  bool // a delay was prolonged after a poll, and the polling has not ended in it
	skipped    bool // the run lacks a choice because of singleWakeUps, maxWakeUps or pollFilter
}

func (pl *pollTracker) restartCount() { pl.wakeUps = 0 }

func (pl *pollTracker) beginExpiry() { pl.wakeUps, pl.amidPolls = 0, false }

// awaitWakeUp is called before a pause waits for a wake-up.
func (pl *pollTracker) awaitWakeUp(inExpiry bool) {
	pl.wakeUps++
	onlyPolled := pl.wakeUps > 1 && !pl.progressed
	if onlyPolled && !inExpiry {
		pl.amidPolls = true
	}
}

// noteWakeUp is called when another process has a step, or has ended.
func (pl *pollTracker) noteWakeUp(hasEnded bool) {
	pl.progressed = hasEnded
	pl.noteEndOfPolls()
}

func (pl *pollTracker) noteWakeUpInHold() { pl.wakeUps, pl.progressed = pl.wakeUps+1, false }

// noteOutcome is called after a step, whose events begin at that index of the trace.
func (pl *pollTracker) noteOutcome(p *process, name string, from int) {
	all := pl.x.recorder.trace
	step := p.polls.setOutcome(name, outcomeOf(p.Name, all[min(from, len(all)):]))
	wasPoll := step.sameOutcome && step.instants > 2 && p.InCall()
	if !wasPoll {
		pl.progressed = true
	}
	pl.noteEndOfPolls()
}

// noteEndOfPolls is called after a step or a wake-up.
func (pl *pollTracker) noteEndOfPolls() {
	goesOn := func(p *process) bool { return p.isOnTime() && !p.isPolling() }
	if pl.amidPolls && pl.x.anyProcess((*process).isPaused) {
		pl.amidPolls = !pl.progressed && !pl.x.anyProcess(goesOn)
	}
}

// allowsWakeUp reports whether a pause can last for another wake-up.
func (pl *pollTracker) allowsWakeUp(mayOutlastPolls bool) bool {
	outlasts := mayOutlastPolls && pl.wakeUps < maxWakeUps && pl.x.anyProcess((*process).sleeps)
	return pl.wakeUps < singleWakeUps || outlasts
}

// allowsWakeUpInHold is allowsWakeUp for a hold, which outlasts no polls.
func (pl *pollTracker) allowsWakeUpInHold() bool {
	onlyPolls := pl.wakeUps >= singleWakeUps && !pl.progressed
	return !onlyPolls && pl.wakeUps < maxWakeUps
}

func (pl *pollTracker) noteSkipped() { pl.skipped = true }

// onlyStep returns the only next step if a pause outlasts the polling of other processes; otherwise "".
func (pl *pollTracker) onlyStep() string {
	x := pl.x
	if pl.wakeUps <= singleWakeUps || pl.wakeUps >= maxWakeUps || pl.progressed {
		return ""
	}
	next := slices.IndexFunc(x.processes, (*process).isOnTime)
	switch {
	case x.pauses.inPause() && x.anyProcess((*process).sleeps):
		return schedule.Wait
	case next >= 0 && x.processes[next].pollsInVain() && x.anyProcess((*process).isPaused):
		return x.processes[next].Name
	}
	return ""
}

// polls has the steps that a process has taken, by their pollName.
type polls map[string]poll

// poll counts the instants at which a process has taken the same step.
type poll struct {
	instants    int
	last        time.Duration
	outcome     fingerprint // of the last time
	sameOutcome bool        // the time before had the same outcome
}

// pollName omits the values of a command, which can differ in each attempt.
func pollName(step *faultsim.Step) string {
	if step.IsCommand {
		return step.Point + step.FirstArg
	}
	return step.SortKey
}

// count is called before a step, and returns its pollName.
func (ps polls) count(step *faultsim.Step) string {
	name := pollName(step)
	if before := ps[name]; before.instants == 0 || before.last != step.Since {
		before.instants, before.last = before.instants+1, step.Since
		ps[name] = before
	}
	return name
}

func (ps polls) setOutcome(name string, outcome fingerprint) poll {
	step := ps[name]
	step.outcome, step.sameOutcome = outcome, step.outcome == outcome
	ps[name] = step
	return step
}

// outcomeOf returns the fingerprint of what a process has sent and received in these events.
func outcomeOf(process string, events trace.Trace) (outcome fingerprint) {
	for _, e := range events {
		if e.Actor == process && (e.Kind == trace.Carried || e.Kind == trace.Stepped) {
			outcome = mixCommand(outcome, e.Command)
		}
	}
	return outcome
}

// mixCommand adds the reply and the arguments, except the values of a script or of an attempt to lock, which can have a new
// token each time.
func mixCommand(f fingerprint, c trace.Command) fingerprint {
	f = mix(f, c.Reply)
	isNX := func(arg string) bool { return strings.EqualFold(arg, "nx") }
	args := c.Args
	if strings.HasPrefix(c.Name, "eval") && len(args) >= 2 {
		keys, _ := strconv.Atoi(args[1])
		args = args[2:min(len(args), 2+max(keys, 0))]
	} else if strings.HasSuffix(c.Name, "nx") || slices.ContainsFunc(args, isNX) {
		return f
	}
	for _, arg := range args {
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
	return p.isPolling() && p.polls[pollName(p.SchedulableSteps()[0])].sameOutcome
}
