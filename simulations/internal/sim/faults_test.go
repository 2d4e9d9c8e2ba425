package sim_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/embedded"
	"redislocklab/simulations/internal/sim"
	"redislocklab/simulations/trace"
)

// phase is what a part of a run records, and the state of Redis at its end.
type phase struct {
	events      kinds
	counter     string // how often Redis has executed INCR; "": never
	subscribers int
}

type kinds = []trace.Kind

// outcome is what INCR returns to the process, and when.
type outcome struct {
	reply int64
	err   error
	at    time.Duration
}

// recovery is when a paused process resumes, and a late request arrives.
const recovery = time.Minute

// In each row, a process subscribes to a channel and then sends INCR, which has the fault.
var faults = map[string]struct {
	fault   sim.Fault
	atOnce  phase    // before any time passes
	later   phase    // up to and including the recovery
	returns *outcome // nil: never
}{
	"NoFault": {
		fault:   sim.NoFault,
		atOnce:  phase{kinds{trace.Subscribed, trace.Carried}, "1", 1},
		later:   phase{nil, "1", 1},
		returns: &outcome{reply: 1},
	},
	"Pause": {
		fault:   sim.Pause,
		atOnce:  phase{kinds{trace.Subscribed, trace.Stopped}, "", 1},
		later:   phase{kinds{trace.WentOn, trace.Carried}, "1", 1},
		returns: &outcome{reply: 1, at: recovery},
	},
	"Crash": {
		fault:  sim.Crash,
		atOnce: phase{kinds{trace.Subscribed, trace.Crashed}, "", 0},
		later:  phase{nil, "", 0},
	},
	"CrashAfter": {
		fault:  sim.CrashAfter,
		atOnce: phase{kinds{trace.Subscribed, trace.Carried, trace.Crashed}, "1", 0},
		later:  phase{nil, "1", 0},
	},
	"LoseRequest": {
		fault:   sim.LoseRequest,
		atOnce:  phase{kinds{trace.Subscribed, trace.Lost}, "", 1},
		later:   phase{nil, "", 1},
		returns: &outcome{err: sim.ErrNoReply},
	},
	"LoseReply": {
		fault:   sim.LoseReply,
		atOnce:  phase{kinds{trace.Subscribed, trace.Carried, trace.ReplyLost}, "1", 1},
		later:   phase{nil, "1", 1},
		returns: &outcome{err: sim.ErrNoReply},
	},
	"PauseAfter": {
		fault:   sim.PauseAfter,
		atOnce:  phase{kinds{trace.Subscribed, trace.Carried, trace.Stopped}, "1", 1},
		later:   phase{kinds{trace.WentOn}, "1", 1},
		returns: &outcome{reply: 1, at: recovery},
	},
	"Resend": {
		fault:   sim.Resend,
		atOnce:  phase{kinds{trace.Subscribed, trace.Carried, trace.Resent, trace.Carried}, "2", 1},
		later:   phase{nil, "2", 1},
		returns: &outcome{reply: 2},
	},
	"LateRequest": {
		fault:   sim.LateRequest,
		atOnce:  phase{kinds{trace.Subscribed, trace.Delayed}, "", 1},
		later:   phase{kinds{trace.ArrivedLate, trace.Carried}, "1", 1},
		returns: &outcome{err: sim.ErrNoReply},
	},
	"TimeOut": {
		fault:   sim.TimeOut,
		atOnce:  phase{kinds{trace.Subscribed, trace.Carried, trace.ReplyLost}, "1", 1},
		later:   phase{kinds{trace.TimedOut}, "1", 1},
		returns: &outcome{err: sim.ErrNoReply, at: sim.DefaultReadTimeout},
	},
	"SlowReply": {
		fault:   sim.SlowReply,
		atOnce:  phase{kinds{trace.Subscribed, trace.Carried, trace.ReplyDelayed}, "1", 1},
		later:   phase{kinds{trace.ReplyArrived}, "1", 1},
		returns: &outcome{reply: 1, at: sim.DefaultReadTimeout - time.Second},
	},
	"LateSubscription": {
		fault:   sim.LateSubscription,
		atOnce:  phase{kinds{trace.Subscribed, trace.Carried}, "1", 0},
		later:   phase{kinds{trace.Subscribed}, "1", 1},
		returns: &outcome{reply: 1},
	},
}

func TestFaults(t *testing.T) {
	for name, want := range faults {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r := newRun(t)
				defer r.Close()

				r.inject(t, want.fault)
				require.Equal(t, want.atOnce, r.endPhase(), "at once")

				r.RunClock(recovery)
				if r.process.Paused() {
					r.process.Resume()
				}
				if r.LateRequests() > 0 {
					r.DeliverLate(0)
				}
				require.Equal(t, want.later, r.endPhase(), "later")
				require.Equal(t, want.returns, r.returned)
			})
		})
	}
}

// Go cannot list the constants of a type, so this test reads their declaration.
func TestEveryFaultHasARow(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "faults.go", nil, 0)
	require.NoError(t, err)
	var declared []string
	for _, decl := range file.Decls {
		group, ok := decl.(*ast.GenDecl)
		if !ok || group.Tok != token.CONST {
			continue
		}
		typ, ok := group.Specs[0].(*ast.ValueSpec).Type.(*ast.Ident)
		if !ok || typ.Name != "Fault" {
			continue
		}
		for _, spec := range group.Specs {
			declared = append(declared, spec.(*ast.ValueSpec).Names[0].Name)
		}
	}
	var rows []string
	for name := range faults {
		rows = append(rows, name)
	}
	require.ElementsMatch(t, declared, rows, "each constant of type Fault needs a row in the table faults")
}

// run is one process and one server. It is also the Driver and the Observer of its runtime.
type run struct {
	*sim.Runtime
	sim.NoMonitor
	server    *embedded.Server
	process   *sim.Process
	automatic bool  // commands are sent without a call of Take
	events    kinds // of the current phase
	returned  *outcome
}

func newRun(t *testing.T) *run {
	r := &run{server: embedded.New()}
	r.Runtime = sim.New(sim.Config{Clock: bubbleClock{}, Start: time.Now(), Driver: r, Observer: r, Labels: noLabels{}}, r.server)
	process, err := r.AddProcess()
	require.NoError(t, err)
	process.Ready()
	r.process = process
	return r
}

// inject runs the program with the fault, until it ends or waits.
func (r *run) inject(t *testing.T, fault sim.Fault) {
	if fault == sim.Pause { // Take does not have it: its driver pauses a process by choosing another one
		r.automatic, r.FaultStep = true, 1
		r.process.PlanFault(fault)
		r.process.StartCall("program", r.program)
		return
	}
	r.process.StartProgram(r.program)
	require.True(t, r.process.Take(0, fault))
}

func (r *run) program(running *sim.RunToken) {
	ctx, client := r.process.Context(), r.process.Clients[0]
	client.Subscribe(ctx, "channel") // it ends with the client
	running.Yield("subscribed")      // the runtime records a subscription at the next yield point
	reply, err := client.Incr(ctx, "counter").Result()
	r.returned = &outcome{reply, err, r.Now()}
}

func (r *run) endPhase() phase {
	counter, _ := r.server.Get("counter") // "" if there is no such key
	ended := phase{r.events, counter, r.server.PubSubNumSub("channel")["channel"]}
	r.events = nil
	return ended
}

func (r *run) AutoResume(s *sim.Step) bool                        { return r.automatic || !s.Schedulable }
func (*run) ReplyTimeout(redis.Cmder) time.Duration               { return 0 }
func (*run) ReplyDelay(*sim.Process, time.Duration) time.Duration { return 0 }
func (*run) Waits(*sim.Process) bool                              { return false }

func (r *run) Record(_ *sim.Process, e trace.Event)                         { r.events = append(r.events, e.Kind) }
func (r *run) RecordEarlier(_ time.Duration, p *sim.Process, e trace.Event) { r.Record(p, e) }
func (r *run) Executed(p *sim.Process, e trace.Event)                       { r.Record(p, e) }
func (r *run) ExecutedLate(p *sim.Process, e trace.Event)                   { r.Record(p, e) }
func (*run) Sends(*sim.Process, trace.Event) func()                         { return func() {} }
func (*run) NameScript(_, _ string)                                         {}
func (*run) Endless()                                                       { panic("steps resume without end") }

type bubbleClock struct{}

func (bubbleClock) Scaled(d time.Duration) time.Duration     { return d }
func (bubbleClock) After(now, d time.Duration) time.Duration { return now + d }
func (bubbleClock) Slack() time.Duration                     { return 0 }
func (bubbleClock) Rest() time.Duration                      { return time.Minute }
func (bubbleClock) Still(func() sim.Activity)                { synctest.Wait() }
func (bubbleClock) Touch()                                   {}

type noLabels struct{}

func (noLabels) Register(*sim.Process, redis.Cmder)       {}
func (noLabels) SortKey(redis.Cmder) string               { return "" }
func (noLabels) Argument(value string) string             { return value }
func (noLabels) Reply(_ redis.Cmder, value string) string { return value }
