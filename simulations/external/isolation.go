package external

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/locks"
)

// reuse says which processes serve another run.
type reuse int

const (
	reuseAll              reuse = iota
	reuseAfterFewFailures       // fewer than may open a circuit breaker
	reuseClean
	reuseNone
)

// isolation notices that the processes of a program keep state from earlier runs: in the same situation, a call sends
// commands in one run, and none in another.
type isolation struct {
	mu      sync.Mutex
	reuse   reuse
	sends   map[string]bool // by the situation of history.endCall
	differs bool

	tooManyFailures int // a process has stopped sending after so many; 0: unknown

	ownError atomic.Bool // see HadOwnError
}

func (i *isolation) compare(situation string, sent bool, failures int) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if situation == "" || i.reuse == reuseNone {
		return
	}
	if i.sends == nil {
		i.sends = map[string]bool{}
	}
	if before, known := i.sends[situation]; known && before != sent {
		if !i.differs && !sent && i.reuse == reuseAll {
			i.tooManyFailures = failures
		}
		i.differs = true
	}
	i.sends[situation] = sent
}

// allows reports whether a process with this history may serve another run.
func (i *isolation) allows(h *history) bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	switch i.reuse {
	case reuseAfterFewFailures:
		return 2*h.failuresInAllRuns() < i.tooManyFailures // the other half is for the next run
	case reuseClean:
		return h.isClean()
	}
	return i.reuse == reuseAll
}

func (i *isolation) countsFailures() bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.reuse == reuseAfterFewFailures
}

// finishRun ends the call that a run has left behind, and reports whether the process can serve another run. If failures
// shorten the life of a process, an empty server answers the commands of that call.
func (p *process) finishRun() (usable bool) {
	if p.history.hasOwnError() {
		p.isolation.ownError.Store(true)
	}
	if p.inCall.Load() && !p.inRealTime.Load() && p.isolation.countsFailures() {
		locks.WithRedis(func(connect func() redis.UniversalClient) {
			server := newUpstream(connect(), "")
			usable = p.finishCall(func(r *request) reply { return execute(context.Background(), server, r) })
		})
	} else {
		usable = p.finishCall(func(*request) reply {
			p.history.commandFailed()
			return runIsOver
		})
	}
	if usable && !p.isolation.allows(&p.history) {
		p.kill()
		return false
	}
	return usable
}

// KeepsState reports whether a run has depended on an earlier one. Then the results since the last call say nothing about
// the lock: repeat the runs after Isolate.
func (p *Program) KeepsState() bool {
	p.isolation.mu.Lock()
	defer p.isolation.mu.Unlock()
	return p.isolation.differs
}

// HadOwnError reports whether a call has returned an error that no failed command explains, since ForgetOwnError. That may
// be the normal result of the call, or state that KeepsState misses: a circuit breaker may let EVALSHA pass, and reject the
// EVAL that follows NOSCRIPT.
func (p *Program) HadOwnError() bool { return p.isolation.ownError.Load() }

// ForgetOwnError resets HadOwnError.
func (p *Program) ForgetOwnError() { p.isolation.ownError.Store(false) }

// Isolate ends the processes, and makes later runs slower and more independent. Each call goes one step further: a process
// is replaced after some failed commands, then after each run that has not ended in order, and then after every run. The
// last step needs KeepsState or HadOwnError. Isolate returns false if it has changed nothing.
func (p *Program) Isolate() bool {
	i := &p.isolation
	i.mu.Lock()
	stricter := i.reuse < reuseClean || i.differs || i.reuse == reuseClean && p.HadOwnError()
	if stricter {
		i.reuse, i.differs, i.sends = i.reuse+1, false, nil
	}
	if i.reuse == reuseAfterFewFailures && i.tooManyFailures == 0 {
		i.reuse = reuseClean
	}
	i.mu.Unlock()
	if stricter {
		p.Restart()
	}
	return stricter
}
