package oracle

import (
	"fmt"
	"maps"
	"strconv"
	"time"

	"redislocklab/simulations/internal/model/trace"
)

// Redis is a server as the oracle reads it.
type Redis interface {
	// Look returns what a key holds; nil if there is no such key.
	Look(key string) *Held
}

// Held is what a key holds.
type Held struct {
	Parts map[string]string // the fields of a hash; any other value is under ""
	Ends  time.Time         // when the key expires; zero: never
	Sets  int               // how often its lease was set, if the server counts that
}

// text is the value of the key, for comparison.
func (h Held) text() string {
	if value, whole := h.Parts[""]; whole {
		return value
	}
	return fmt.Sprint(h.Parts)
}

// node is one server, with the key as it was last observed.
type node struct {
	Redis
	start time.Time // of the run

	key        keyState
	latest     keyState           // has been read, but not yet compared with key
	owner      *Holder            // of the key; nil if there is none
	ownerParts map[string]string  // the parts of the key that identify its owner
	owners     map[string]*Holder // of every value that the key has had
	copied     *Holder            // has used the same random value as the owner; nil: none
	data       string             // see Admission
}

// keyState is the key at one moment.
type keyState struct {
	Held
	exists  bool
	expires time.Duration // since the start of the run; 0: never
}

func (n *node) read(key string) keyState {
	held := n.Look(key)
	if held == nil {
		return keyState{}
	}
	state := keyState{Held: *held, exists: true}
	if !held.Ends.IsZero() {
		state.expires = held.Ends.Sub(n.start)
	}
	return state
}

// expiresAfter is when a key expires that gets this TTL now.
func (n *node) expiresAfter(ttl time.Duration) time.Duration { return time.Since(n.start) + ttl }

// keyChange is what happened to the key from one observation to the next.
type keyChange int

const (
	unchanged keyChange = iota
	created
	updated      // by its owner, or to its benefit
	overwritten  // by another process, which owns the key from then on
	leaseChanged // by another process
	expired
	released // deleted by its owner
	deleted  // by another process
)

// changeTo compares the key with the last observation. by is the process whose command was carried
// out in between; nil if there was no command: then a key can only expire.
func (n *node) changeTo(now keyState, by *Holder) keyChange {
	switch {
	case now.exists && by == nil:
		return unchanged
	case now.exists && n.owner == nil:
		return created
	case now.exists && n.owner == by:
		return updated
	case now.exists && n.overwrittenBy(now.Parts):
		return overwritten
	case now.exists && n.key.expires == 0 && now.expires >= n.expiresAfter(n.owner.TTL):
		return updated // it only adds a missing lease
	case now.exists && (now.expires != n.key.expires || now.Sets != n.key.Sets):
		return leaseChanged
	case now.exists || n.owner == nil:
		return unchanged
	case by == nil:
		return expired
	case n.owner == by:
		return released
	}
	return deleted
}

// apply stores the new state of the key. The process whose command created or overwrote the key owns it.
func (n *node) apply(change keyChange, now keyState, by *Holder) {
	n.key = now
	switch change {
	case created, overwritten:
		n.owner, n.ownerParts, n.copied = by, identifyingParts(now.Parts), nil
		if before := n.owners[now.text()]; before != by && trace.MayBeToken(now.text()) {
			n.copied = before
		}
	case updated:
		n.updateParts(now.Parts)
	case expired, released, deleted:
		n.owner = nil
	}
	if n.owner != nil {
		n.owners[now.text()] = n.owner
	}
}

// restore stores the state of the key after a fault of the server. The key may have an older value: then
// the process that owned that value owns it again.
func (n *node) restore(now keyState) {
	switch {
	case !now.exists:
		n.owner = nil
	case now.text() != n.key.text():
		n.owner, n.ownerParts = n.owners[now.text()], identifyingParts(now.Parts)
	}
	n.key = now
}

// identifyingParts are the parts that can identify the owner of a new key: those that are no small
// numbers. Such numbers are counters, which every process may change. If there is nothing else, they
// identify the owner.
func identifyingParts(parts map[string]string) map[string]string {
	identifying := maps.Clone(parts)
	maps.DeleteFunc(identifying, func(_, value string) bool { _, err := strconv.ParseInt(value, 10, 16); return err == nil })
	if len(identifying) == 0 {
		return maps.Clone(parts)
	}
	return identifying
}

// updateParts follows the changes that the owner makes to its parts. Parts that were added later do
// not count: other processes may change them, as the number of waiters.
func (n *node) updateParts(now map[string]string) {
	for part := range n.ownerParts {
		if value, kept := now[part]; kept {
			n.ownerParts[part] = value
		} else {
			delete(n.ownerParts, part)
		}
	}
}

// counted reports whether a small number has grown by one. Where it is the gate of a lock, every process that tries to
// acquire the lock may count, and only the first is in.
func counted(before, after string) bool {
	was, err := strconv.ParseInt(before, 10, 16)
	is, err2 := strconv.ParseInt(after, 10, 16)
	return err == nil && err2 == nil && is == was+1
}

// overwrittenBy reports whether one of the owner's parts is gone, or has another value than before.
func (n *node) overwrittenBy(now map[string]string) bool {
	for part := range n.ownerParts {
		last := n.key.Parts[part]
		current, kept := now[part]
		replaced := current != last && !counted(last, current)
		if !kept || replaced {
			return true
		}
	}
	return false
}
