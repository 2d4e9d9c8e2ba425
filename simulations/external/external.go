// Package external judges a lock that is a program in another language, with its own Redis client. The program
// connects to a socket of the lab, and gets its calls, such as "try 10000", from a list in Redis. During a call, the
// lab sends each command of the program through the simulated client, so that it stops at the same points as a
// command of a lock in Go. Start with Program.
//
//   - program.go starts and ends the processes, and watch.go limits their time.
//   - holder.go makes the calls, and offers.go the optional ones.
//   - try.go refuses programs whose calls cannot be judged.
//   - simulation.go and real_time.go wait for their results.
//   - server.go answers the connections of a program, with own_commands.go, transaction.go, databases.go, subscribe.go
//     and protocol.go.
//   - execute.go makes the commands steps of a run, unless guard.go rejects them.
//   - upstream.go gives each connection a link (link.go) to the server, whose replies reply.go reads.
//   - scripts.go and held_locks.go keep what outlives a run.
//   - history.go and isolation.go keep runs independent.
//   - own_clock.go notices timestamps, shifted_clock.go replaces them, and check_clock.go finds out whether they matter.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package external

import (
	"os"
	"sync"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/bubble"
	"redislocklab/simulations/internal/frames"
	"redislocklab/simulations/locks"
)

// Program is a command that starts a lock, such as "python3 adapter.py", or a value of commands.Java. Each simulated
// process has a process of its own, which later runs use again.
type Program struct {
	command string
	folder  string // in which it starts
	runner  string // the folder of the compiled LabRunner.java

	start   chan struct{} // asks for a new process
	started chan *process

	inRealTime map[int]*process // of the current run in real time, or of the last one

	isolation isolation
	clock     ownClock

	findOffersOnce sync.Once
	offers         offers

	mu   sync.Mutex
	idle map[int][]*process // by the number of the simulated process
}

// New returns a program that starts in the folder. Close it.
func New(command, folder string) *Program {
	p := &Program{command: command, folder: folder, start: make(chan struct{}), started: make(chan *process),
		idle: map[int][]*process{}, inRealTime: map[int]*process{}}
	go p.startProcesses()
	return p
}

// startProcesses starts processes outside of the bubbles that ask for them. It ends them after Close.
func (p *Program) startProcesses() {
	var all []*process
	for range p.start {
		one := p.startProcess()
		all = append(all, one)
		p.started <- one
	}
	for _, one := range all {
		one.kill()
	}
	if p.runner != "" {
		_ = os.RemoveAll(p.runner)
	}
	close(p.started)
}

// Close ends all processes.
func (p *Program) Close() {
	close(p.start)
	<-p.started
}

// Subject returns the lock of the program.
func (p *Program) Subject() locks.Subject {
	s := p.subjectOf(0)
	s.As = p.subjectOf
	return s
}

// subjectOf returns the lock of one simulated process.
func (p *Program) subjectOf(number int) locks.Subject {
	return locks.Subject{Name: p.command, New: func(client redis.UniversalClient, name string) locks.Locker {
		h := new(holder)
		if !bubble.AtEnd(func() { p.release(number, h.process) }) { // a sample
			return p.findOffers(client).locker(h)
		}
		frames.AwaitProgram(func() { h.process = p.acquireFor(number, name) })
		h.execute = (&simulation{server: newUpstream(client, name), process: h.process}).execute
		if p.clock.use().harmless {
			h.process.shifted.set(reproducible)
		}
		h.create(name)
		return h.offers.simulated().locker(h)
	}}
}

// findOffers returns the optional calls of the program that also work in the simulation.
func (p *Program) findOffers(client redis.UniversalClient) offers {
	p.findOffersOnce.Do(func() {
		one := p.acquire(0)
		p.offers = newRealTimeHolder(client, one, "any").offers.simulated()
		p.release(0, one)
	})
	return p.offers
}

// acquire returns a process that is not used in another run.
func (p *Program) acquire(number int) *process {
	p.mu.Lock()
	defer p.mu.Unlock()
	if idle := p.idle[number]; len(idle) > 0 {
		p.idle[number] = idle[:len(idle)-1]
		return idle[len(idle)-1]
	}
	p.start <- struct{}{}
	return <-p.started
}

// Restart ends the processes, except those that a run uses. Later runs start new ones.
func (p *Program) Restart() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, idle := range p.idle {
		for _, one := range idle {
			one.kill()
		}
	}
	clear(p.idle)
}

// release ends the call that a run has left behind, and keeps the process for the next run.
func (p *Program) release(number int, one *process) {
	if one == nil || !one.finishRun() {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.idle[number] = append(p.idle[number], one)
}
