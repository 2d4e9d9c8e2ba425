package sync

import (
	std "sync"

	"redislocklab/simulations/bubble"
)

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
