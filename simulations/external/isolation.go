package external

import "sync"

// reuse says which processes serve another run.
type reuse int

const (
	reuseAll reuse = iota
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
}

func (i *isolation) compare(situation string, sent bool) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if situation == "" || i.reuse == reuseNone {
		return
	}
	if i.sends == nil {
		i.sends = map[string]bool{}
	}
	if before, known := i.sends[situation]; known && before != sent {
		i.differs = true
	}
	i.sends[situation] = sent
}

// allows reports whether a process with this history may serve another run.
func (i *isolation) allows(h *history) bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.reuse == reuseAll || i.reuse == reuseClean && h.isClean()
}

// KeepsState reports whether a run has depended on an earlier one. Then the results since the last call say nothing about
// the lock: repeat the runs after Isolate.
func (p *Program) KeepsState() bool {
	p.isolation.mu.Lock()
	defer p.isolation.mu.Unlock()
	return p.isolation.differs
}

// Isolate ends the processes, and makes later runs slower and more independent: a process is replaced after each run that
// has not ended in order. If KeepsState is true in spite of that, it is replaced after every run. Isolate returns false if
// it has changed nothing.
func (p *Program) Isolate() bool {
	i := &p.isolation
	i.mu.Lock()
	stricter := i.reuse == reuseAll || i.differs
	if stricter {
		i.reuse, i.differs, i.sends = i.reuse+1, false, nil
	}
	i.mu.Unlock()
	if stricter {
		p.Restart()
	}
	return stricter
}
