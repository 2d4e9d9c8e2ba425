package appcheck

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/simulator/faultsim"
)

// A poll is idle if it repeats a command, gets the same reply, and changes nothing in Redis. Until something changes, the
// next such poll offers no choices. That is a heuristic: the time and the memory of the program differ at each poll.
//
// The last poll, after which its process goes on, does offer them. But it shows only afterwards which one is the last. So
// the choices are withheld, and those of the latest polls are given back as soon as something changes.

// pollFilter removes the choices at idle polls.
type pollFilter struct {
	x            *execution
	idle         map[pollOf]bool
	pauseHadPoll bool                     // the pause has had an idle poll, and nothing has changed since
	met          map[string]time.Duration // when each group of processes has first had steps at the same instant
	withheld     map[string][]withheld    // at the latest instant, by the step that was taken instead
}

type pollOf struct {
	process int
	name    string
}

// withheld are the choices of one of the run's transitions.
type withheld struct {
	transition int
	at         time.Duration
	choices    []search.Choice
}

func newPollFilter(x *execution) pollFilter {
	return pollFilter{x: x, idle: map[pollOf]bool{}, met: map[string]time.Duration{}, withheld: map[string][]withheld{}}
}

// filter returns the choices that the next transition offers.
func (f *pollFilter) filter(choices []search.Choice) []search.Choice {
	x := f.x
	step := x.polling.onlyStep()
	if !f.noteMeeting() && step == "" && !x.replays() { // a saved schedule may end among idle polls, and has always gone on with the first choice
		step = f.onlyStep()
	}
	i := slices.IndexFunc(choices, func(c search.Choice) bool { return c.Step == step })
	if i < 0 || len(choices) == 1 {
		return choices
	}
	if isPreemption := choices[i].Deferred > 0; isPreemption && !x.replays() {
		return choices
	}
	now := x.runtime.Now()
	f.forget(step, func(w withheld) bool { return w.at < now })
	f.withheld[step] = append(f.withheld[step], withheld{len(x.transitions), now, choices})
	return choices[i : i+1]
}

// noteMeeting reports whether some processes have steps together for the first time, outside of a pause. Even if they
// only read Redis, their order can matter then.
func (f *pollFilter) noteMeeting() (isFirst bool) {
	group, now := "", f.x.runtime.Now()
	for _, p := range f.x.processes {
		if p.isOnTime() {
			group += p.Name
		}
	}
	if len(group) < 2 || f.x.anyProcess((*process).isPaused) {
		return false
	}
	if _, known := f.met[group]; !known {
		f.met[group] = now
	}
	return f.met[group] == now
}

// forget drops withheld choices for good.
func (f *pollFilter) forget(step string, isOutdated func(withheld) bool) {
	if slices.ContainsFunc(f.withheld[step], isOutdated) {
		f.withheld[step] = slices.DeleteFunc(f.withheld[step], isOutdated)
		f.x.polling.noteSkipped()
	}
}

// onlyStep returns the next idle poll, or the step with which a pause waits for it; "" if anything else is due.
func (f *pollFilter) onlyStep() string {
	x := f.x
	isPause := x.anyProcess((*process).isPaused)
	pauseIsNew, pauseIsOver := isPause && !f.pauseHadPoll, !isPause && f.pauseHadPoll
	hasNews := func(p *process) bool { return p.isOnTime() && !f.expectsIdlePoll(p) }
	if pauseIsNew || pauseIsOver || x.anyProcess(hasNews) {
		return ""
	}
	if next := slices.IndexFunc(x.processes, (*process).isOnTime); next >= 0 {
		return x.processes[next].Name
	}
	return schedule.Wait
}

// expectsIdlePoll reports whether all steps of a process are likely to be idle polls. After one idle poll in a pause,
// any repeated command is, because the pause could have ended before that poll.
func (f *pollFilter) expectsIdlePoll(p *process) bool {
	isNew := func(step *faultsim.Step) bool {
		if f.pauseHadPoll {
			return !p.sentBefore(step)
		}
		return !f.idle[pollOf{p.Index, pollName(step)}]
	}
	return !p.Paused() && !slices.ContainsFunc(p.SchedulableSteps(), isNew)
}

// sentBefore reports whether a step is a command that the process has sent before.
func (p *process) sentBefore(step *faultsim.Step) bool {
	return step.IsCommand && !p.Paused() && p.polls[pollName(step)].instants > 0
}

// observe takes a step, and notes whether it has changed anything.
func (f *pollFilter) observe(step string, take func(step string)) {
	x := f.x
	if step == schedule.Wait {
		take(step)
		switch {
		case x.redundant:
			f.noteEndOfPause()
		case x.polling.progressed:
			f.noteChange()
		}
		return
	}
	poll, isRepeated := f.repeatedCommand(step)
	if !isRepeated {
		take(step)
		f.noteChange()
		return
	}
	data, interactions := x.server.Dump(), x.runtime.Interactions()
	take(step)
	p := x.processes[poll.process]
	changed := x.server.Dump() != data || x.runtime.Interactions() != interactions
	if changed || !p.polls[poll.name].sameOutcome || !p.InCall() {
		f.noteChange()
		return
	}
	f.idle[poll], f.pauseHadPoll = true, x.anyProcess((*process).isPaused)
}

// noteEndOfPause is called when a pause cannot last until another poll. It may end after the last one, or between two of
// its commands. To end just before it would be the same as after the previous one.
func (f *pollFilter) noteEndOfPause() {
	for _, p := range f.x.processes {
		if all := f.withheld[p.Name]; len(all) > 0 {
			first := all[0].transition
			f.forget(p.Name, func(w withheld) bool { return w.transition == first && f.x.transitions[first].TimePassed })
		}
	}
}

// repeatedCommand reports whether a step of the schedule is, without a fault, a command that its process has sent before.
func (f *pollFilter) repeatedCommand(step string) (poll pollOf, found bool) {
	for _, p := range f.x.processes {
		for nth, pending := range p.SchedulableSteps() {
			if step == schedule.Step(p.Name, nth) && p.sentBefore(pending) {
				return pollOf{p.Index, pollName(pending)}, true
			}
		}
	}
	return pollOf{}, false
}

// noteChange gives the latest polls their choices back. It is also called when a key expires, and when the run ends.
func (f *pollFilter) noteChange() {
	for _, all := range f.withheld {
		for _, w := range all {
			f.x.transitions[w.transition].Choices = w.choices
		}
	}
	clear(f.withheld)
	clear(f.idle)
	f.pauseHadPoll = false
}
