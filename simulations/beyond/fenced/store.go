package fenced

import (
	"errors"
	"fmt"
	"sync"
)

// ErrStale means that the store has accepted a read or a write with a newer fencing token.
var ErrStale = errors.New("store: a newer fencing token has been here")

// Store guards the data of one lock. Once a holder has read or written, the store refuses all
// earlier holders. The zero value is ready to use, and safe for concurrent use.
//
// A Store cannot distinguish two holders with the same token, which Redis can issue after a
// failover. A write on the condition of a version is safe even then; simulations/docs/beyond.md
// has the SQL for both methods.
type Store struct {
	mu     sync.Mutex
	newest int64
}

// Read registers token and calls read, in one atomic step, so that no earlier holder can change
// the data afterwards. It returns ErrStale instead in the same cases as Write. A holder may read
// several times. The function read must not call the store.
func (s *Store) Read(token int64, read func()) error {
	return s.access(token, read)
}

// Write registers token and calls write, in one atomic step. It returns ErrStale instead if a
// newer token is registered, or if token is 0, which a process without the lock has. A holder may
// write several times. The function write must not call the store.
//
// If the write depends on an earlier read, make that read with Read and the same token. Otherwise
// two holders can read the same value and write in the order of their tokens, which loses an update.
func (s *Store) Write(token int64, write func()) error {
	return s.access(token, write)
}

func (s *Store) access(token int64, operation func()) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if token < max(s.newest, 1) {
		return fmt.Errorf("%w: %d came after %d", ErrStale, token, s.newest)
	}
	s.newest = token
	operation()
	return nil
}
