package faultsim

import (
	"runtime"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/clienthook"
)

// Dead reports whether the process has crashed, or the run has ended.
func (p *Process) Dead() bool { return p.dead.Load() }

// end ends the process. Its goroutines stop at their next yield point.
func (p *Process) end() {
	if p.dead.Swap(true) {
		return
	}
	p.rt.Observer.Ended(p)
	if !p.rt.FreezeCrashed {
		p.cancel()
	}
}

// unwind is the panic with which a frozen goroutine leaves its yield point when the run has ended.
type unwind struct{}

// exitIfDead does not return if the process of the calling goroutine has ended.
func (p *Process) exitIfDead() {
	if !p.Dead() {
		return
	}
	p.rt.goroutineEnded.Store(true)
	if !p.rt.FreezeCrashed {
		runtime.Goexit()
	}
	<-p.ctx.Done()
	panic(unwind{})
}

// unwinds reports whether a recovered value is unwind. Any other panic continues.
func unwinds(recovered any) bool {
	if _, is := recovered.(unwind); recovered == nil || is {
		return is
	}
	panic(recovered)
}

// exitAfterEnd is deferred at yield points that cannot return an error.
func exitAfterEnd() {
	if unwinds(recover()) {
		runtime.Goexit()
	}
}

// maxRefused ends a goroutine that repeats a failed command for ever.
const maxRefused = 50

// failAfterEnd is deferred by a command. It returns an error instead of ending the goroutine, because another
// goroutine may wait for the result, and would leak.
func (p *Process) failAfterEnd(cmds []redis.Cmder, err *error) {
	if !unwinds(recover()) {
		return
	}
	if p.refused.Add(1) > maxRefused {
		runtime.Goexit()
	}
	*err = clienthook.Fail(cmds, redis.ErrClosed)
}

// closeConnections makes the servers send no more messages to the process. On a slow network a request may
// still be in flight, and must arrive: then the connections stay open.
func (p *Process) closeConnections() {
	if p.network.delay > 0 {
		return
	}
	for _, client := range p.Clients {
		_ = client.Close()
	}
}

func (rt *Runtime) endProcesses() {
	for _, p := range rt.Processes {
		p.end()
	}
}

// GoroutineEnded reports whether a goroutine of a process was stopped before the end of its code.
func (rt *Runtime) GoroutineEnded() bool { return rt.goroutineEnded.Load() }

// Close ends the processes and the servers. Goroutines that sleep get some time to notice it.
func (rt *Runtime) Close() {
	rt.endProcesses()
	if rt.FreezeCrashed { // a goroutine that yields or sleeps may hold a mutex that another one needs when the context ends
		rt.RunClock(rt.Clock.Rest())
	}
	for _, p := range rt.Processes {
		p.cancel()
		if rt.FreezeCrashed { // one process at a time runs its deferred calls, which may share memory
			rt.RunUntilBlocked()
		}
	}
	rt.RunClock(rt.Clock.Rest())
	close(rt.closed)
	for _, p := range rt.Processes {
		for _, client := range p.Clients {
			_ = client.Close()
		}
	}
	for _, n := range rt.servers {
		n.Close()
	}
}
