// Package sync replaces the standard library's sync for locks that run in a synctest bubble. The
// clock of a bubble stops while a goroutine waits for a sync.Mutex. Here, a waiter blocks on a channel
// instead, and the clock advances. The mutexes are slower, and fair; otherwise they behave the same.
// Start with Mutex in this file. std.go has the names that need no replacement.
package sync

import (
	std "sync"

	"redislocklab/simulations/internal/simulator/bubble"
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

// RWMutex is sync.RWMutex: a waiting writer blocks new readers, and these acquire the mutex before the
// next writer does.
type RWMutex struct {
	writer      Mutex     // held by the writer that writes or waits for the readers
	state       std.Mutex // protects the fields below, and is never held while waiting
	writing     bool      // a writer writes or waits for the readers
	readers     int
	readersDone chan struct{}   // closed by the last reader; nil: no writer waits for it
	queue       []chan struct{} // one for each waiting reader
}

func (rw *RWMutex) Lock() {
	rw.writer.Lock()
	rw.state.Lock()
	rw.writing = true
	var readersDone chan struct{}
	if rw.readers > 0 {
		readersDone = make(chan struct{})
		rw.readersDone = readersDone
	}
	rw.state.Unlock()
	if readersDone != nil {
		bubble.Wait(readersDone)
	}
}

func (rw *RWMutex) TryLock() bool {
	if !rw.writer.TryLock() {
		return false
	}
	rw.state.Lock()
	defer rw.state.Unlock()
	if rw.readers > 0 {
		rw.writer.Unlock()
		return false
	}
	rw.writing = true
	return true
}

func (rw *RWMutex) Unlock() {
	rw.state.Lock()
	if !rw.writing || rw.readersDone != nil {
		rw.state.Unlock()
		panic("sync: Unlock of unlocked RWMutex")
	}
	rw.writing = false
	rw.readers = len(rw.queue)
	for _, acquired := range rw.queue {
		close(acquired)
	}
	rw.queue = nil
	rw.state.Unlock()
	rw.writer.Unlock()
}

func (rw *RWMutex) RLock() {
	rw.state.Lock()
	if !rw.writing {
		rw.readers++
		rw.state.Unlock()
		return
	}
	acquired := make(chan struct{})
	rw.queue = append(rw.queue, acquired)
	rw.state.Unlock()
	bubble.Wait(acquired)
}

func (rw *RWMutex) TryRLock() bool {
	rw.state.Lock()
	defer rw.state.Unlock()
	if rw.writing {
		return false
	}
	rw.readers++
	return true
}

func (rw *RWMutex) RUnlock() {
	rw.state.Lock()
	defer rw.state.Unlock()
	if rw.readers == 0 {
		panic("sync: RUnlock of unlocked RWMutex")
	}
	rw.readers--
	if rw.readers == 0 && rw.readersDone != nil {
		close(rw.readersDone)
		rw.readersDone = nil
	}
}

// RLocker returns a Locker that calls RLock and RUnlock.
func (rw *RWMutex) RLocker() Locker { return (*reader)(rw) }

type reader RWMutex

func (r *reader) Lock()   { (*RWMutex)(r).RLock() }
func (r *reader) Unlock() { (*RWMutex)(r).RUnlock() }
