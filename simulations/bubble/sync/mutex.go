// Package sync replaces the standard library's sync for locks that run in a synctest bubble. The
// clock of a bubble stops while a goroutine waits for a sync.Mutex. Here, a waiter blocks on a channel
// instead, and the clock advances. The mutexes are slower, and fair; otherwise they behave the same.
// Start with Mutex in this file. std.go has the names that need no replacement.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package sync

import (
	std "sync"

	"redislocklab/simulations/bubble"
)

// Mutex is sync.Mutex. Waiters acquire it in the order of their calls, so that a run is reproducible.
// Two bubbles cannot use one at the same time.
type Mutex struct {
	state std.Mutex // protects the fields below, and is never held while waiting
	held  bool
	queue []chan struct{} // one for each waiter, who makes it in its own bubble
}

func (m *Mutex) Lock() {
	m.state.Lock()
	if !m.held {
		m.held = true
		m.state.Unlock()
		return
	}
	acquired := make(chan struct{})
	m.queue = append(m.queue, acquired)
	m.state.Unlock()
	bubble.Wait(acquired)
}

func (m *Mutex) TryLock() bool {
	m.state.Lock()
	defer m.state.Unlock()
	if m.held {
		return false
	}
	m.held = true
	return true
}

func (m *Mutex) Unlock() {
	m.state.Lock()
	defer m.state.Unlock()
	switch {
	case !m.held:
		panic("sync: unlock of unlocked mutex")
	case len(m.queue) == 0:
		m.held = false
	default: // it stays held: the next waiter has it now
		close(m.queue[0])
		m.queue = m.queue[1:]
	}
}
