package appcheck

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"sync/atomic"
	"testing/synctest"
	"time"

	"github.com/alicebob/miniredis/v2/server"
	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
)

// Run is one run of a Program. Package locktest documents its methods.
type Run struct{ x *execution }

// userTest is what a run keeps for the user's test, apart from its processes.
type userTest struct {
	panicked     atomic.Bool    // the test or one of its processes
	goroutine    string         // that runs the setup and the assertions
	client       *redis.Client  // of Run.Redis; guarded by execution.mu
	commands     *server.Server // knows which commands only read
	afterCommand Observer       // nil: none
	cause        cause.Cause    // of the failure, if the test has named one

	otherSystem atomic.Pointer[string] // the goroutine of inOtherSystem
	sharedAt    atomic.Pointer[string] // the first line at which a process has used the client of another one
}

// process is a function of the user that the runtime runs.
type process struct {
	*faultsim.Process
	x            *execution
	main         func(context.Context, *redis.Client)
	goroutine    atomic.Value // the number of the goroutine that runs main
	onCrash      []func()
	waitingCalls []*call // for their turn
	polls        polls
	delayed      bool // a pause has delayed its next step
	pause        *openPause
	lastStep     atomic.Pointer[lastStep]
}

// Process adds a process, which starts in Wait.
func (r *Run) Process(main func(ctx context.Context, client *redis.Client)) {
	x := r.x
	if main == nil || x.phase.Load() != settingUp || len(x.processes) == faultsim.MaxProcesses {
		x.refuse(i18n.Errorf(wrongCalls))
	}
	p, err := x.runtime.AddProcess()
	if err != nil {
		x.refuse(err)
	}
	p.Clients[0].(*redis.Client).Options().Limiter = hookGuard{x, p}
	x.processes = append(x.processes, &process{Process: p, x: x, main: main, polls: polls{}})
	p.Clients[0].AddHook(subscribeHook{x.processes[p.Index]})
}

// Wait runs the processes. It ends the calling goroutine unless all of them have returned or crashed.
func (r *Run) Wait() {
	x := r.x
	if len(x.processes) == 0 || !x.phase.CompareAndSwap(settingUp, running) {
		x.refuse(i18n.Errorf(wrongCalls))
	}
	x.test.commands = x.server.Server()
	for _, p := range x.processes {
		p.Ready()
		p.StartProgram(p.run)
	}
	x.followPlan()
	if x.failed() || x.diverged || x.redundant {
		x.phase.Store(closing)
		runtime.Goexit()
	}
	if x.plan.probe {
		x.phase.Store(closing)
		x.background.findLeftovers()
		runtime.Goexit()
	}
	x.background.beforeAssertions()
	x.phase.Store(asserting)
}

// Redis returns a client whose commands are no steps.
func (r *Run) Redis() *redis.Client {
	r.x.mu.Lock()
	defer r.x.mu.Unlock()
	if r.x.test.client == nil {
		r.x.test.client = r.x.server.Connect().(*redis.Client)
		r.x.test.client.AddHook(clienthook.Hook(r.x.refuseHiddenWrites))
	}
	return r.x.test.client
}

// Observer is called when Redis has executed a command of a process, and before the next one. It may read the server.
type Observer func(process string, command trace.Command, server *embedded.Server)

// Observe sets the observer of the run. Call it before Wait.
func (r *Run) Observe(o Observer) { r.x.test.afterCommand = o }

// refuseHiddenWrites stops a process that works with the client of Run.Redis, because it would pass without any steps.
func (x *execution) refuseHiddenWrites(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
	for _, cmd := range cmds {
		if x.phase.Load() == running && !x.test.commands.IsReadOnlyCommand(strings.ToUpper(cmd.Name())) {
			x.refuse(i18n.Errorf(setupClient, currentLine()))
		}
	}
	return send(ctx, cmds)
}

// Fail makes the run fail with a message. The caller continues.
func (r *Run) Fail(message string) { r.x.fail(message) }

// SetCause records what explains the run's failure, for Result.Cause. Call it after Wait.
func (r *Run) SetCause(c cause.Cause) { r.x.test.cause = c }

// Failed reports whether the run has failed.
func (r *Run) Failed() bool { return r.x.failed() }

// Disturbances returns how many faults and expiries the run has had. Call it after Wait.
func (r *Run) Disturbances() int { return r.x.history.disturbances() }

// runProgram is the root goroutine of the bubble.
func (x *execution) runProgram(program Program) {
	executions.Store(x.guard.Bubble(), x)
	defer executions.Delete(x.guard.Bubble())
	everExplored.Store(true)

	x.server = embedded.NewOrdered()
	x.runtime = faultsim.New(faultsim.Config{
		Clock: clock{}, Start: time.Now(), Driver: driver{x.recorder}, Observer: x.recorder, Labels: x.recorder.labels, FreezeCrashed: true,
		RecordUnsent: true,
		ResendIsStep: true,

		Rank: x.rank, Caller: x.callerOf,
	}, x.server)

	done := make(chan struct{})
	go func() {
		defer close(done)
		x.test.goroutine = stacktrace.CurrentGoroutine()
		x.protect("", func() { program(&Run{x}) })
	}()
	<-done
	if lacks := x.server.Lacks(); lacks != "" {
		x.refuse(i18n.Errorf(unknownCommand, i18n.Lookup(lacks)))
	}
	phase := x.phase.Swap(closing)
	if phase == settingUp && !x.failed() {
		x.refuse(i18n.Errorf(wrongCalls))
	}
	if phase == asserting {
		x.background.afterAssertions()
	}
	x.completed = true
	if x.test.client != nil {
		_ = x.test.client.Close()
	}
	x.runtime.Close()
}

func (p *process) run(token *faultsim.RunToken) {
	p.goroutine.Store(stacktrace.CurrentGoroutine())
	token.Release()
	defer token.YieldReturn()
	ctx := p.x.withoutNetwork(context.WithValue(p.Context(), processKey{}, p))
	p.x.protect(p.Name, func() { p.main(ctx, p.Clients[0].(*redis.Client)) })
}

// protect calls the code of a process, or of the test if name is "". A panic or an unexpected Goexit fails the run.
func (x *execution) protect(name string, code func()) {
	returned := false
	defer func() {
		reason := recover()
		if reason != nil {
			x.test.panicked.Store(true)
		}
		switch {
		case reason != nil && name != "":
			x.fail(i18n.Sprintf(processPanics, name, currentLine(), fmt.Sprint(reason)))
		case reason != nil:
			x.fail(i18n.Sprintf(testPanics, currentLine(), fmt.Sprint(reason)))
		case !returned && !x.failed():
			x.fail(i18n.Text(outerTest))
		}
	}()
	code()
	returned = true
}

// fail adds a message to the failure of the run, unless the run is being closed or the calling process has crashed:
// then the connections are closed, and all commands fail.
func (x *execution) fail(message string) {
	if p := x.currentProcess(); p != nil && p.Dead() {
		return
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.phase.Load() != closing {
		x.failure += message + "\n"
	}
}

func (x *execution) failed() bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.failure != ""
}

// driver leaves every command and every call of Step to the schedule.
type driver struct{ recorder *recorder }

func (driver) AutoResume(s *faultsim.Step) bool       { return !s.Schedulable || s.Cancelled }
func (driver) ReplyTimeout(redis.Cmder) time.Duration { return 0 }
func (driver) Waits(*faultsim.Process) bool           { return false }

// A process that gets the same reply to the same command again and again waits for another one without a sleep.
const (
	maxRepetitions = 10
	spinDelay      = 100 * time.Millisecond
)

func (d driver) ReplyDelay(p *faultsim.Process, _ time.Duration) time.Duration {
	if d.recorder.repetitions(p.Name) > maxRepetitions {
		return spinDelay
	}
	return 0
}

// clock is the clock of the bubble.
type clock struct{}

func (clock) Scaled(d time.Duration) time.Duration     { return d }
func (clock) After(now, d time.Duration) time.Duration { return now + d }
func (clock) Slack() time.Duration                     { return 0 }
func (clock) Rest() time.Duration                      { return time.Minute }
func (clock) Still(func() faultsim.Activity)           { synctest.Wait() }
func (clock) Touch()                                   {}
