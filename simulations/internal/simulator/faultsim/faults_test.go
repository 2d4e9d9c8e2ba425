package faultsim_test

import (
	"cmp"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/support/golden"
)

// recovery is when a paused process resumes, and a late request arrives.
const recovery = time.Minute

// The golden file is a table of each fault and the events that it must record. In each row, a process subscribes to a
// channel and then sends INCR, which has the fault.
func TestFaults(t *testing.T) {
	table := describeFault(t, faults.Fault{Effect: "no fault"})
	for _, f := range faults.All {
		if f.ID != faults.Failover && f.Where != faults.OnlyCall { // package appcheck injects these
			table += "\n" + describeFault(t, f)
		}
	}
	golden.Require(t, "faults", table)
}

// describeFault returns what a run records before any time passes, and up to the recovery, and what INCR returns.
func describeFault(t *testing.T, f faults.Fault) (row string) {
	synctest.Test(t, func(t *testing.T) {
		r := newRun(t)
		defer r.Close()

		r.inject(t, f.ID)
		row = f.Effect + "\n  at once: " + r.endPhase()

		r.RunClock(recovery)
		if r.process.Paused() {
			r.process.Resume()
		}
		if r.LateRequests() > 0 {
			r.DeliverLate(0)
		}
		row += "  later:   " + r.endPhase() + "  returns: " + cmp.Or(r.returned, "never") + "\n"
		for _, e := range f.Events {
			require.Contains(t, r.events, e.Kind, "%s: the list has an event that is not recorded", f.Effect)
		}
	})
	return row
}

// run is one process and one server. It is also the Driver and the Observer of its runtime.
type run struct {
	*faultsim.Runtime
	faultsim.NoMonitor
	server    *embedded.Server
	process   *faultsim.Process
	automatic bool // commands are sent without a call of Take
	events    []trace.Kind
	phase     int    // the index of the first event of the current phase
	returned  string // what INCR has returned, and when
}

func newRun(t *testing.T) *run {
	r := &run{server: embedded.New()}
	r.Runtime = faultsim.New(faultsim.Config{Clock: bubbleClock{}, Start: time.Now(), Driver: r, Observer: r, Labels: noLabels{}}, r.server)
	process, err := r.AddProcess()
	require.NoError(t, err)
	process.Ready()
	r.process = process
	return r
}

// inject runs the program with the fault, until it ends or waits.
func (r *run) inject(t *testing.T, fault faults.ID) {
	if fault == faults.Pause { // Take does not have it: its driver pauses a process by choosing another one
		r.automatic, r.FaultStep = true, 1
		r.process.PlanFault(fault)
		r.process.StartCall("program", r.program)
		return
	}
	r.process.StartProgram(r.program)
	require.True(t, r.process.Take(0, fault))
}

func (r *run) program(running *faultsim.RunToken) {
	ctx, client := r.process.Context(), r.process.Clients[0]
	client.Subscribe(ctx, "channel") // it ends with the client
	running.Yield("subscribed")      // the runtime records a subscription at the next yield point
	reply, err := client.Incr(ctx, "counter").Result()
	r.returned = fmt.Sprintf("%d, %v, at %v", reply, err, r.Now())
}

// endPhase describes the events since the last call, and the state of Redis.
func (r *run) endPhase() string {
	executions, _ := r.server.Get("counter") // "" if there is no such key
	events, subscribers := r.events[r.phase:], r.server.PubSubNumSub("channel")["channel"]
	r.phase = len(r.events)
	return fmt.Sprintf("%q, executions: %s, subscribers: %d\n", events, cmp.Or(executions, "0"), subscribers)
}

func (r *run) AutoResume(s *faultsim.Step) bool                        { return r.automatic || !s.Schedulable }
func (*run) ReplyTimeout(redis.Cmder) time.Duration                    { return 0 }
func (*run) ReplyDelay(*faultsim.Process, time.Duration) time.Duration { return 0 }
func (*run) Waits(*faultsim.Process) bool                              { return false }

func (r *run) Record(_ *faultsim.Process, e trace.Event)                         { r.events = append(r.events, e.Kind) }
func (r *run) RecordEarlier(_ time.Duration, p *faultsim.Process, e trace.Event) { r.Record(p, e) }
func (r *run) Executed(p *faultsim.Process, e trace.Event)                       { r.Record(p, e) }
func (r *run) ExecutedLate(p *faultsim.Process, e trace.Event)                   { r.Record(p, e) }
func (*run) Sends(*faultsim.Process, trace.Event) func()                         { return func() {} }
func (*run) NameScript(_, _ string)                                              {}
func (*run) Endless()                                                            { panic("steps resume without end") }

type bubbleClock struct{}

func (bubbleClock) Scaled(d time.Duration) time.Duration     { return d }
func (bubbleClock) After(now, d time.Duration) time.Duration { return now + d }
func (bubbleClock) Slack() time.Duration                     { return 0 }
func (bubbleClock) Rest() time.Duration                      { return time.Minute }
func (bubbleClock) Still(func() faultsim.Activity)           { synctest.Wait() }
func (bubbleClock) Touch()                                   {}

type noLabels struct{}

func (noLabels) Register(*faultsim.Process, redis.Cmder)  {}
func (noLabels) SortKey(redis.Cmder) string               { return "" }
func (noLabels) Argument(value string) string             { return value }
func (noLabels) Reply(_ redis.Cmder, value string) string { return value }
