package appcheck

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
)

// recorder writes the trace of a run. Only the goroutine that the runtime has resumed calls it, except for setResult.
type recorder struct {
	faultsim.NoMonitor
	x      *execution
	labels labels
	trace  trace.Trace
	lines  fingerprint // of the stacks of all events

	origins origins // only in a detailed run

	afterCrash trace.Trace // notes of a process whose crash is not recorded yet
}

func newRecorder(x *execution) *recorder {
	return &recorder{x: x, labels: labels{}, trace: make(trace.Trace, 0, 16)}
}

func (r *recorder) Record(p *faultsim.Process, e trace.Event) {
	r.RecordEarlier(r.x.runtime.Now(), p, e)
}

func (r *recorder) Executed(p *faultsim.Process, e trace.Event) {
	r.Record(p, e)
	if r.x.test.afterCommand != nil && r.x.phase.Load() == running {
		r.x.test.afterCommand(p.Name, e.Command, r.x.server)
	}
}

func (r *recorder) ExecutedLate(p *faultsim.Process, e trace.Event) { r.Executed(p, e) }

func (r *recorder) RecordEarlier(at time.Duration, p *faultsim.Process, e trace.Event) {
	if e.Kind == trace.NotSent {
		r.x.background.lastUnsent = at
	}
	if r.x.phase.Load() != running {
		return
	}
	e.At = at
	if p != nil {
		e.Actor = p.Name
	}
	if faults.EventOf(e.Kind).Result != "" || e.Kind == trace.NotSent { // Redis has not executed the command, so Register may not have seen it
		r.labels.labelLost(p, e.Command)
	}
	if e.Callers != nil && e.Kind != trace.NotSent { // a select may decide at random whether the code tries to send
		r.lines = mix(r.lines, *e.Callers)
	}
	if e.Callers != nil && e.Kind != trace.Sent && r.isDetailed() {
		e.Source = r.origins.lineOf(r.x.processes[p.Index], stacktrace.Callers(e.Callers[:]), isStep(&e))
	}
	r.trace = append(r.trace, e)
	if e.Kind == trace.Crashed {
		r.trace, r.afterCrash = append(r.trace, r.afterCrash...), nil
	}
}

// note records the line of Note. The fakes learn of a crash before the trace does, so their notes wait for it.
func (r *recorder) note(p *faultsim.Process, text string) {
	e := trace.Event{At: r.x.runtime.Now(), Kind: trace.Stepped, Actor: p.Name, Call: text}
	switch {
	case r.x.phase.Load() != running:
	case p.Dead():
		r.afterCrash = append(r.afterCrash, e)
	default:
		r.Record(p, e)
	}
}

// maxDetailed limits the events for which all goroutines are dumped.
const maxDetailed = 200

func (r *recorder) isDetailed() bool { return r.x.plan.detailed && len(r.trace) < maxDetailed }

// Idle looks for new goroutines while the calls that have started them are still on the stack.
func (r *recorder) Idle() {
	if r.isDetailed() && r.x.phase.Load() == running {
		r.origins.add(r.x.processes, r.x.guard.Goroutines())
	}
}

// Sends shows a command as an event of its own only if Redis blocks it.
func (r *recorder) Sends(p *faultsim.Process, e trace.Event) (answered func()) {
	at := len(r.trace)
	r.Record(p, e)
	return func() {
		if len(r.trace) == at+1 && r.trace[at].At == r.x.runtime.Now() {
			r.trace = r.trace[:at]
		}
	}
}

func (r *recorder) NameScript(sha, name string) {
	for i := range r.trace {
		if r.trace[i].Command.Script == sha {
			r.trace[i].Command.Script = name
		}
	}
}

func (r *recorder) Endless() { r.x.refuse(i18n.Errorf(busyLoop)) }

// isStep reports whether the event is that of Step or Call, and not of a command.
func isStep(e *trace.Event) bool { return e.Callers != nil && e.Command.Name == "" }

// setResult sets the result of the last call of Step or Call in a process.
func (r *recorder) setResult(process, result string) {
	r.x.mu.Lock()
	defer r.x.mu.Unlock()
	for i := len(r.trace) - 1; i >= 0 && r.x.phase.Load() == running; i-- {
		if e := &r.trace[i]; e.Actor == process && isStep(e) {
			e.Command.Reply.Text = result
			return
		}
	}
}

// repetitions counts how often the process has sent its last command, and got the same reply, at this instant.
func (r *recorder) repetitions(process string) (n int) {
	var last *trace.Command
	now := r.x.runtime.Now()
	for i := len(r.trace) - 1; i >= 0 && n <= maxRepetitions; i-- {
		e := &r.trace[i]
		if e.Actor != process || e.Kind != trace.Carried {
			continue
		}
		if e.At != now {
			break
		}
		if last == nil {
			last = &e.Command
		}
		if c := e.Command; c.Name == last.Name && c.Reply == last.Reply && slices.Equal(c.Args, last.Args) && c.Transaction == nil {
			n++
		}
	}
	return n
}

// withSources returns the trace with the source line of each step, and the name of each script.
func (r *recorder) withSources() trace.Trace {
	for i := range r.trace {
		e := &r.trace[i]
		switch {
		case e.Callers == nil || e.Source != "":
		case isStep(e):
			e.Source = stepLine(e.Callers[:])
		default:
			e.Source = commandLine(stacktrace.Callers(e.Callers[:]), nil)
		}
	}
	faultsim.NameScripts(r.trace)
	return withoutLateStarts(r.trace)
}

// withoutLateStarts omits the pause of a process that has not begun, if another process is paused midway for all that
// time. That pause already explains why the first one begins late.
func withoutLateStarts(all trace.Trace) (kept trace.Trace) {
	var midway trace.Trace
	begun, isLateStart := map[string]bool{}, map[int]bool{}
	for i, e := range all {
		isPause := e.Kind == trace.Stopped && e.Lasts > 0
		isLateStart[i] = isPause && !begun[e.Actor] && e.Call != trace.ContextCheck
		if isPause && begun[e.Actor] {
			midway = append(midway, e)
		}
		begun[e.Actor] = begun[e.Actor] || !isPause
	}
	for i, e := range all {
		covers := func(other trace.Event) bool { return other.At <= e.At && e.At+e.Lasts <= other.At+other.Lasts }
		if !isLateStart[i] || !slices.ContainsFunc(midway, covers) {
			kept = append(kept, e)
		}
	}
	return kept
}
