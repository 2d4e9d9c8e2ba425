package faultsim

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/bubble"
)

// Process is one simulated client process with its own connections.
type Process struct {
	Name    string                  // "A"
	Index   int                     // in Runtime.Processes
	Clients []redis.UniversalClient // one for each server

	// Unanswered is set when a command gets an error or no reply. The driver may reset it.
	Unanswered bool

	rt      *Runtime
	ready   atomic.Bool     // see Ready
	ctx     context.Context // see Context
	cancel  context.CancelFunc
	paused  bool
	dead    atomic.Bool
	refused atomic.Int32 // commands since the end of the run

	calls            chan func() // to runCalls
	call             call        // the current one, or the last one
	network          network
	pauseBefore      string       // see PauseBefore
	executing        atomic.Int32 // commands of the process that are in Redis now
	plannedFault     faults.ID    // of a command that is in Redis, perhaps blocked
	pipelining       bool         // a pipeline is being executed
	watching         bool         // between WATCH and EXEC or UNWATCH
	watches          []watch      // since then, without those whose keys have been written
	disconnectedFrom string       // the arguments of the last command, if the connection broke before its reply

	lastCommandSince time.Duration // when the process was ready to send the command that it has sent last
	lastReturn       atomic.Int64  // when a command last returned, unless it was one that blocks
	awaited          atomic.Int32  // see AwaitedReplies
	startsLate       bool          // see StartsLate

	distinct      map[string]bool // see PlanAtDistinctCommand; nil: no such fault is planned
	distinctFault faults.ID

	history           []observation
	messagesRead      []int  // how many of each server's are in history
	subscriptionsRead []int  // how many of each server's are in the trace
	requestedScript   string // SHA-1 of a script whose text a server has asked for
}

// call is a function that the process runs. It runs one at a time.
type call struct {
	name  string    // "": it has returned
	steps int       // schedulable steps that were resumed since it began
	fault faults.ID // injected at step Runtime.FaultStep of this call, or of the next one if none runs
}

// Return is the yield point at which the code under test has returned to its caller.
const Return = "return"

// AddProcess adds a process, and connects it to all servers. There can be MaxProcesses.
func (rt *Runtime) AddProcess() (*Process, error) {
	index := len(rt.Processes)
	p := &Process{Name: string(rune('A' + index)), Index: index, rt: rt}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	for _, n := range rt.servers {
		client := n.Connect()
		if err := client.Ping(p.ctx).Err(); err != nil {
			return nil, err
		}
		client.AddHook(p.hook(n))
		p.Clients = append(p.Clients, client)
	}
	p.messagesRead, p.subscriptionsRead = make([]int, len(p.Clients)), make([]int, len(p.Clients))
	rt.Processes = append(rt.Processes, p)
	return p, nil
}

// Ready ends the setup of the process. Until then, its commands are no steps.
func (p *Process) Ready() { p.ready.Store(true) }

// Context ends when the process does.
func (p *Process) Context() context.Context { return p.ctx }

// StartCall runs a call in a goroutine of the process. A process makes one call at a time: while another one
// runs, the call is only recorded. After a crash nothing happens.
func (p *Process) StartCall(name string, run func(*RunToken)) {
	if p.Dead() {
		return
	}
	if p.InCall() {
		p.Record(trace.Event{Kind: trace.Busy, Call: p.call.name})
		return
	}
	t := p.NewRunToken()
	p.rt.mu.Lock()
	p.call.name, p.call.steps, p.rt.running = name, 0, t
	p.rt.mu.Unlock()
	if p.calls == nil {
		p.calls = make(chan func())
		go p.runCalls()
	}
	p.calls <- func() {
		defer func() {
			p.rt.mu.Lock()
			p.call.name, p.call.fault = "", faults.None
			p.rt.mu.Unlock()
			t.Release()
		}()
		run(t)
	}
	p.rt.RunUntilBlocked()
}

// runCalls runs all calls of the process in one goroutine, because the code may depend on the identity of its goroutine.
func (p *Process) runCalls() {
	defer bubble.Catch()
	for {
		select {
		case call := <-p.calls:
			call()
		case <-p.ctx.Done():
			return
		}
	}
}

// InCall reports whether a call of the process has not returned yet.
func (p *Process) InCall() bool {
	p.rt.mu.Lock()
	defer p.rt.mu.Unlock()
	return p.call.name != ""
}

// StepsTaken counts the schedulable steps of the current call, or of the last one.
func (p *Process) StepsTaken() int { return p.call.steps }

// Paused reports whether the process is between Stop and Resume.
func (p *Process) Paused() bool { return p.paused }

// Pipelining reports whether the next command has been sent already, in a pipeline. No fault can come before it.
func (p *Process) Pipelining() bool { return p.pipelining }

// Exposed reports whether the process waits in Redis, or watches keys for a transaction.
func (p *Process) Exposed() bool { return p.watching || p.executing.Load() > 0 }

// Record reports an event to the observer, and adds it to the history of the process.
func (p *Process) Record(e trace.Event) {
	p.AddToHistory(p.rt.Now(), e.Node, string(e.Kind)+e.Call+e.Error)
	p.rt.Observer.Record(p, e)
}
