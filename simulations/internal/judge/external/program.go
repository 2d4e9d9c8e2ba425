package external

import (
	"io"
	"maps"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/support/i18n"
)

// process is a running program. The goroutines and channels here are outside of all bubbles, so that the program runs
// in real time.
type process struct {
	listener net.Listener
	running  io.Closer // ends the program
	output   output
	slowness time.Duration // see slownessOf

	calls    chan string             // to the program
	results  chan string             // of the calls
	requests chan *request           // commands for Redis, during a call
	failed   chan childreport.Ending // why the program cannot go on

	inRun        atomic.Bool
	inCall       atomic.Bool
	call         atomic.Pointer[string] // the current call, or the last one
	awaitsResult atomic.Bool            // of the current call
	inRealTime   atomic.Bool            // the run allows commands between two calls
	hasSent      atomic.Bool            // a command to Redis; see CheckTry
	disconnected atomic.Bool            // in this run: its client may send a command again after its call, and waits for the next one
	outage       atomic.Pointer[outage] // nil unless the last request of the call was lost
	progress     atomic.Int64           // calls, and commands with their replies

	killed  chan struct{} // closed by kill
	killing sync.Once

	mu      sync.Mutex
	pending map[*request]bool // which the lab executes

	locks   heldLocks
	scripts scripts
	history history
	shifted shiftedClock

	// All processes of a program share these.
	isolation *isolation
	clock     *ownClock

	databases   databases
	server      *upstream     // of the run in real time; nil: there is none
	subscribers []*connection // which have sent a subscription

	stopServing func() // in real time; nil otherwise
}

func newProcess() *process {
	return &process{
		calls: make(chan string, 1), results: make(chan string), requests: make(chan *request), failed: make(chan childreport.Ending, 2),
		killed:  make(chan struct{}),
		pending: map[*request]bool{}, isolation: new(isolation), clock: new(ownClock), slowness: 1,
	}
}

// startProcess starts a program, which connects to a socket of its own.
func (source *Program) startProcess() *process {
	p := newProcess()
	p.isolation, p.clock = &source.isolation, &source.clock
	p.slowness = slownessOf(source.command)
	p.clock.tick()
	go p.watch() // also while Java compiles
	command, environment, err := source.forJava()
	if err == nil {
		p.listener, err = net.Listen("tcp", "127.0.0.1:0")
	}
	if err != nil {
		p.fail(err.Error())
		return p
	}
	go p.accept()
	address := p.listener.Addr().String()
	host, port, _ := net.SplitHostPort(address)
	program := &exec.Cmd{
		Dir:    source.folder,
		Env:    slices.Concat(os.Environ(), environment, []string{"REDIS_URL=redis://" + address + "/0", "REDIS_HOST=" + host, "REDIS_PORT=" + port}),
		Stdout: &p.output, Stderr: &p.output,
		WaitDelay: time.Second, // for processes that it has started, which keep the output open
	}
	p.running, err = start(program, command)
	if err != nil {
		p.fail(i18n.Sprintf("the program does not start: %s", err))
		return p
	}
	go func() {
		_ = program.Wait()
		p.fail(i18n.Sprintf("the program has ended (%s)", program.ProcessState))
	}()
	return p
}

// begin passes a call to the program.
func (p *process) begin(call string) {
	p.progress.Add(1)
	p.history.beginCall(call)
	p.call.Store(&call)
	p.outage.Store(nil)
	p.inRun.Store(true)
	p.inCall.Store(true)
	p.awaitsResult.Store(true)
	p.calls <- call
}

// end ends a call after its result.
func (p *process) end(result string) {
	situation, sent := p.history.endCall(result, p.inRealTime.Load())
	p.isolation.compare(situation, sent, p.history.failuresInAllRuns())
	p.inCall.Store(false)
}

// refuseIfFailed refuses the lock if the program has failed before the result that it has just returned.
func (p *process) refuseIfFailed() {
	select {
	case refusal := <-p.failed:
		p.refuse(refusal)
	default:
	}
}

// execute lets the lab execute a request of the program.
func (p *process) execute(r *request, run func() reply) {
	if !p.history.admit(r) {
		r.answer <- runIsOver
		return
	}
	r.commands = p.shifted.toServer(r.commands, p.clock)
	p.mu.Lock()
	p.pending[r] = true
	p.mu.Unlock()
	answer := run() // this does not return if the simulated process is killed
	p.mu.Lock()
	delete(p.pending, r)
	p.mu.Unlock()
	p.progress.Add(1)
	p.shifted.toProgram(answer.values)
	if answer.err != "" && !answer.arrived {
		p.outage.Store(&outage{newestConnection: lastID.Load()})
	} else {
		p.outage.Store(nil)
	}
	lostScript := redis.HasErrorPrefix(answer.first, "NOSCRIPT") && p.scripts.areForgotten()
	if answer.err != "" || answer.disconnect || refusesWrite(answer.first) || lostScript {
		p.history.commandFailed()
	}
	r.answer <- answer
}

// runIsOver is the reply to commands of a call that the lab has abandoned.
var runIsOver = reply{err: "ERR the run is over"}

// maxAfterRun is how many commands an abandoned call may send. Then the program probably tries again for ever.
const maxAfterRun = 20

// finishCall ends a call that the lab has abandoned, because its run is over: until the program returns, its commands
// get the replies of answer. It returns false if no other run can use the process: that does not help, or the client may
// still resend a command of this run.
func (p *process) finishCall(answer func(*request) reply) bool {
	p.inRun.Store(false)
	p.inRealTime.Store(false)
	p.shifted.set(nil)
	p.scripts.setForgotten(false)
	if p.stopServing != nil {
		p.stopServing()
		p.stopServing = nil
	}
	if p.disconnected.Load() {
		p.kill()
		return false
	}
	p.mu.Lock()
	pending := slices.Collect(maps.Keys(p.pending))
	clear(p.pending)
	p.mu.Unlock()
	for _, r := range pending {
		select {
		case r.answer <- answer(r):
		default: // in real time, the command has just got its reply
		}
	}
	for sent := 0; p.inCall.Load(); sent++ {
		if sent > maxAfterRun {
			p.kill()
			return false
		}
		select {
		case r := <-p.requests:
			r.answer <- answer(r)
		case <-p.results:
			p.inCall.Store(false)
		case <-p.failed:
			p.kill()
			return false
		case <-time.After(p.slowness * callPatience):
			p.kill()
			return false
		}
	}
	return true
}

func (p *process) isKilled() bool {
	select {
	case <-p.killed:
		return true
	default:
		return false
	}
}

func (p *process) kill() {
	p.killing.Do(func() { close(p.killed) })
	if p.listener != nil {
		_ = p.listener.Close()
	}
	if p.running != nil {
		_ = p.running.Close()
	}
}

// lastOutput returns the last lines that the program has printed.
func (p *process) lastOutput() string {
	lines := strings.Split(strings.TrimSpace(p.output.String()), "\n")
	return strings.Join(lines[max(0, len(lines)-10):], "\n")
}

// output keeps the end of what a program prints.
type output struct {
	mu   sync.Mutex
	text []byte
}

func (o *output) Write(text []byte) (int, error) {
	const size = 1 << 14
	o.mu.Lock()
	defer o.mu.Unlock()
	o.text = append(o.text, text...)
	o.text = o.text[max(0, len(o.text)-size):]
	return len(text), nil
}

func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return string(o.text)
}
